package read

import (
	"fmt"
	"maps"
	"slices"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// endFields returns the names that are given, or else the usual ones.
func (f Fields) endFields() trace.EndFields {
	e := trace.UsualEndFields()
	e.IsNamed = f.Sender != "" || f.Receiver != ""
	if f.Sender != "" {
		e.Senders = []string{trace.LastPathElement(f.Sender)}
	}
	if f.Receiver != "" {
		e.Receivers = []string{trace.LastPathElement(f.Receiver)}
	}
	return e
}

// isEndField reports whether a field of a log names the sender or the receiver.
func isEndField(e trace.EndFields, f field) bool {
	return !f.Value.HasMembers() && (matchesEndName(f.Name, e.Senders) || matchesEndName(f.Name, e.Receivers))
}

// removeEndFields returns a record without the sender and receiver fields that the user has named,
// which [trace.MessageLabel] would not know.
func removeEndFields(e trace.EndFields, record value.Value) value.Value {
	if !e.IsNamed {
		return record
	}
	rest := value.Value{Kind: value.Record}
	for i, key := range record.Keys {
		if !isEndField(e, field{Var: trace.Var{Name: key.Text, Value: record.Items[i]}}) {
			rest.Keys = append(rest.Keys, key)
			rest.Items = append(rest.Items, record.Items[i])
		}
	}
	return rest
}

// hasField reports whether a value has a record with a field, down to a depth.
func hasField(v value.Value, name string, depth int) bool {
	has := func(inner value.Value) bool { return depth > 0 && hasField(inner, name, depth-1) }
	return trace.NestedField(v, name).Kind != value.None || slices.ContainsFunc(v.Items, has) || slices.ContainsFunc(v.Keys, has)
}

// setEndFields stores the sender and receiver fields that the user has named. It returns an error if the trace is
// not a log, and none of its records has such a field.
func (r *ParsedTrace) setEndFields(f Fields) error {
	r.NamedEnds = f.endFields()
	for _, given := range []struct{ flag, name string }{{"sender", f.Sender}, {"receiver", f.Receiver}} {
		has := func(s trace.State) bool {
			return slices.ContainsFunc(s.Vars, func(v trace.Var) bool { return hasField(v.Value, trace.LastPathElement(given.name), maxFieldDepth) })
		}
		if given.name != "" && !r.Log && !slices.ContainsFunc(r.States, has) {
			return fmt.Errorf("no record of this file has the field %s for --%s: name a field of its messages", given.name, given.flag)
		}
	}
	return nil
}

// pairEvidence counts how the lines of a log use two fields that name processes.
type pairEvidence struct {
	lines, foreign int                      // lines written by one of the two processes, and by a third process
	events         [2]map[string]bool       // the events in the lines of the first process, and of the second
	byEvent        int                      // positive if the names of events suggest that the first field is the sender
	routes         map[trace.FieldPair]bool // the pairs of values so far
	opens          [2]bool                  // whether the first or the second process wrote the first line of some route
}

func (e *pairEvidence) add(route trace.FieldPair, process, event string) {
	side := slices.Index([]string{route.First, route.Second}, process)
	if side < 0 {
		e.foreign++
		return
	}
	e.lines++
	e.events[side][event] = true
	sends := event == ">" || sendingEvent.MatchString(event)
	receives := event == "<" || receivingEvent.MatchString(event)
	sign := 1 - 2*side // 1 for the first field, -1 for the second
	e.byEvent += sign * trace.Vote(sends, receives)
	e.opens[side] = e.opens[side] || !e.routes[route]
	e.routes[route] = true
}

// looksLikeSenderAndReceiver reports whether the two fields behave like the ends of a message. Both named processes
// must write such lines, each with different events, and other processes must hardly write any.
func (e *pairEvidence) looksLikeSenderAndReceiver() bool {
	for event := range e.events[0] {
		if event != "" && e.events[1][event] {
			return false
		}
	}
	return len(e.events[0]) > 0 && len(e.events[1]) > 0 && 10*e.foreign <= e.lines
}

// guessEndFields returns the fields of a log that behave most like the ends of messages, if any do.
func (finder *messageFinder) guessEndFields(lines []logLine) (best trace.FieldPair, isDirected bool) {
	all := map[trace.FieldPair]*pairEvidence{}
	for _, l := range lines {
		fields := finder.layout.fieldsForLine(l)
		records := []value.Value{{Kind: value.Record}}
		for _, f := range fields.otherFields(l.object) {
			records[0].Keys = append(records[0].Keys, value.Of(value.Text, f.Name))
			records[0].Items = append(records[0].Items, f.Value)
			records = append(records, f.Value)
			if f.Value.Kind == value.Sequence {
				records = append(records, f.Value.Items...)
			}
		}
		for _, record := range records {
			for _, pair := range trace.ProcessFieldPairs(record, func(name string) bool { return finder.processes[name] }) {
				if all[pair] == nil && len(all) < maxFieldPairs {
					all[pair] = &pairEvidence{events: [2]map[string]bool{{}, {}}, routes: map[trace.FieldPair]bool{}}
				}
				if e := all[pair]; e != nil {
					route := trace.FieldPair{
						First:  trace.NestedField(record, pair.First).Name(),
						Second: trace.NestedField(record, pair.Second).Name(),
					}
					e.add(route, l.process, fieldText(l, fields.Event))
				}
			}
		}
	}
	most := 0
	for _, pair := range slices.SortedFunc(maps.Keys(all), trace.CompareFieldPairs) {
		e := all[pair]
		isTold := e.byEvent != 0 || pair.SenderVoteByName() != 0
		if !e.looksLikeSenderAndReceiver() || e.lines <= most {
			continue
		}
		if isTold || !trace.IsNumber(lines[0].process) { // counters look like numbered processes
			best, isDirected = pair.WithSenderFirst(e.byEvent, pair.SenderVoteByName(), trace.Vote(e.opens[0], e.opens[1]))
			most = e.lines
		}
	}
	return best, isDirected
}

// maxFieldPairs is the number of pairs of fields of a log that are considered as the ends of messages.
const maxFieldPairs = 256

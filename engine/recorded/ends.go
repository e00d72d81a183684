package recorded

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"

	"interleave/engine/value"
)

// endNames are the names of the fields that have the sender and the receiver of a message.
type endNames struct {
	senders, receivers []string
	isNamed            bool // they are not the usual ones
}

// ends returns the names that are given, or else the usual ones.
func (f Fields) ends() endNames {
	e := endNames{senderFields, receiverFields, f.Sender != "" || f.Receiver != ""}
	if f.Sender != "" {
		e.senders = []string{lastName(f.Sender)}
	}
	if f.Receiver != "" {
		e.receivers = []string{lastName(f.Receiver)}
	}
	return e
}

// has reports whether a field of a log is an end.
func (e endNames) has(f field) bool {
	return !f.Value.HasMembers() && (namesEnd(f.Name, e.senders) || namesEnd(f.Name, e.receivers))
}

// without returns a record without the ends that [labelOf] would not know.
func (e endNames) without(record value.Value) value.Value {
	if !e.isNamed {
		return record
	}
	rest := value.Value{Kind: value.Record}
	for i, key := range record.Keys {
		if !e.has(field{Var: Var{key.Text, record.Items[i]}}) {
			rest.Keys, rest.Items = append(rest.Keys, key), append(rest.Items, record.Items[i])
		}
	}
	return rest
}

// hasField reports whether a value has a record with a field, down to a depth.
func hasField(v value.Value, name string, depth int) bool {
	has := func(inner value.Value) bool { return depth > 0 && hasField(inner, name, depth-1) }
	return at(v, name).Kind != value.None || slices.ContainsFunc(v.Items, has) || slices.ContainsFunc(v.Keys, has)
}

// nameEnds gives a trace the ends that the user has named. It is an error if no value has them.
func (t *Trace) nameEnds(f Fields) error {
	t.ends = f.ends()
	for _, given := range []struct{ flag, name string }{{"sender", f.Sender}, {"receiver", f.Receiver}} {
		has := func(s State) bool {
			return slices.ContainsFunc(s.Vars, func(v Var) bool { return hasField(v.Value, lastName(given.name), deepField) })
		}
		if given.name != "" && !t.Log && !slices.ContainsFunc(t.States, has) {
			return fmt.Errorf("no record of this file has the field %s for --%s: name a field of its messages", given.name, given.flag)
		}
	}
	return nil
}

// endNames returns the ends that the user has named, or else the usual ones.
func (t *Trace) endNames() endNames {
	if t.ends.isNamed {
		return t.ends
	}
	return Fields{}.ends()
}

// fieldPair is two fields of one record.
type fieldPair struct{ first, second string }

// processPairs returns the pairs of fields of a record that name two different processes.
func processPairs(record value.Value, isProcess func(string) bool) (pairs []fieldPair) {
	const maxFields = 8
	var fields []string
	for i, key := range record.Keys {
		if item := record.Items[i]; record.Kind == value.Record && !item.HasMembers() && isProcess(item.Name()) && len(fields) < maxFields {
			fields = append(fields, key.Text)
		}
	}
	slices.Sort(fields)
	for i, first := range fields {
		for _, second := range fields[i+1:] {
			if at(record, first).Name() != at(record, second).Name() {
				pairs = append(pairs, fieldPair{first, second})
			}
		}
	}
	return pairs
}

var (
	senderHint   = regexp.MustCompile(`(?i)^(?:s|f)$|^(?:snd|send|src|fr|orig|tx)`)
	receiverHint = regexp.MustCompile(`(?i)^(?:r|d|t)$|^(?:rcv|recv|rec[ei]|rcpt|dst|dest|to|tgt|targ|rx)`)
)

// hint returns a positive number if the names suggest that the first field is the sender, and a
// negative one for the second.
func (p fieldPair) hint() int {
	return vote(senderHint.MatchString(p.first), senderHint.MatchString(p.second)) + vote(receiverHint.MatchString(p.second), receiverHint.MatchString(p.first))
}

func vote(pro, contra bool) int {
	switch {
	case pro == contra:
		return 0
	case pro:
		return 1
	}
	return -1
}

// directed returns the pair with the sender first, by the first vote that is not 0.
func (p fieldPair) directed(votes ...int) (_ fieldPair, ok bool) {
	n := cmp.Or(votes...)
	if n < 0 {
		p.first, p.second = p.second, p.first
	}
	return p, n != 0
}

func comparePairs(a, b fieldPair) int {
	return cmp.Or(cmp.Compare(a.first, b.first), cmp.Compare(a.second, b.second))
}

// pairEvidence is what the lines of a log say about two fields that name processes.
type pairEvidence struct {
	lines, foreign int                // of one of the two processes, and of a third one
	events         [2]map[string]bool // of the lines of the first process, and of the second
	byEvent        int                // votes of the events that the first one sends
	routes         map[fieldPair]bool // the pairs of values so far
	opens          [2]bool            // the first line of some route is of that process
}

func (e *pairEvidence) add(route fieldPair, process, event string) {
	side := slices.Index([]string{route.first, route.second}, process)
	if side < 0 {
		e.foreign++
		return
	}
	e.lines++
	e.events[side][event] = true
	e.byEvent += (1 - 2*side) * vote(event == ">" || sendingEvent.MatchString(event), event == "<" || receivingEvent.MatchString(event))
	e.opens[side], e.routes[route] = e.opens[side] || !e.routes[route], true
}

// areEnds reports whether both processes write such lines, with different events, and hardly anybody else.
func (e *pairEvidence) areEnds() bool {
	for event := range e.events[0] {
		if event != "" && e.events[1][event] {
			return false
		}
	}
	return len(e.events[0]) > 0 && len(e.events[1]) > 0 && 10*e.foreign <= e.lines
}

// guessEnds returns the fields of a log that behave most like the ends of messages, if any do.
func (r *messageFinder) guessEnds(lines []logLine) (best fieldPair, isDirected bool) {
	all := map[fieldPair]*pairEvidence{}
	for _, l := range lines {
		fields := r.layout.fieldsOf(l)
		records := []value.Value{{Kind: value.Record}}
		for _, f := range fields.rest(l.object) {
			records[0].Keys, records[0].Items = append(records[0].Keys, value.Of(value.Text, f.Name)), append(records[0].Items, f.Value)
			if records = append(records, f.Value); f.Value.Kind == value.Sequence {
				records = append(records, f.Value.Items...)
			}
		}
		for _, record := range records {
			for _, pair := range processPairs(record, func(name string) bool { return r.processes[name] }) {
				if all[pair] == nil && len(all) < maxCandidates {
					all[pair] = &pairEvidence{events: [2]map[string]bool{{}, {}}, routes: map[fieldPair]bool{}}
				}
				if e := all[pair]; e != nil {
					e.add(fieldPair{at(record, pair.first).Name(), at(record, pair.second).Name()}, l.process, plainAt(l, fields.Event))
				}
			}
		}
	}
	most := 0
	for _, pair := range slices.SortedFunc(maps.Keys(all), comparePairs) {
		e := all[pair]
		isTold := e.byEvent != 0 || pair.hint() != 0
		if e.areEnds() && e.lines > most && (isTold || !isNumber(lines[0].process)) { // counters look like numbered processes
			best, isDirected = pair.directed(e.byEvent, pair.hint(), vote(e.opens[0], e.opens[1]))
			most = e.lines
		}
	}
	return best, isDirected
}

// guessEnds adds to the usual ends two fields that name processes in all messages of a variable.
// A field that is a third one beside the sender and a usual receiver says what a message is about,
// such as a transaction, and is the receiver of no message.
func (c *cast) guessEnds() {
	subjects := map[string]bool{}
	for i, v := range c.trace.States[0].Vars {
		if !networkName.MatchString(v.Name) && !queueName.MatchString(v.Name) {
			continue
		}
		counts, records, areKnown := map[fieldPair]int{}, 0, false
		c.trace.eachValue(i, func(now value.Value) {
			eachMember(now, 3, func(record value.Value) {
				_, hasSender := fieldOf(record, c.ends.senders)
				_, hasReceiver := fieldOf(record, c.ends.receivers)
				if _, ok := fieldOf(record, receiverFields); ok {
					c.noteSubjects(record, subjects)
				}
				if records, areKnown = records+1, areKnown || hasSender && hasReceiver; !areKnown {
					for _, pair := range processPairs(record, c.has) {
						counts[pair]++
					}
				}
			})
		})
		for _, pair := range slices.SortedFunc(maps.Keys(counts), comparePairs) {
			if areKnown || 2*counts[pair] <= records {
				continue
			}
			if pair, ok := pair.directed(c.voteOnSender(v.Name, pair)); ok {
				c.ends.senders, c.ends.receivers = append(slices.Clip(c.ends.senders), pair.first), append(slices.Clip(c.ends.receivers), pair.second)
				break
			}
		}
	}
	c.ends.receivers = slices.DeleteFunc(slices.Clone(c.ends.receivers), func(name string) bool { return subjects[name] && !hasName(c.ends.senders, name) })
}

// noteSubjects notes the fields of an addressed message that name a process of another kind than
// its receiver, if a further field is left for its sender.
func (c *cast) noteSubjects(record value.Value, subjects map[string]bool) {
	to, _ := fieldOf(record, receiverFields)
	var others []int
	for i, key := range record.Keys {
		if item := record.Items[i]; !item.HasMembers() && c.has(item.Name()) && !hasName(receiverFields, key.Text) {
			others = append(others, i)
		}
	}
	for _, i := range others {
		name := record.Items[i].Name()
		if len(others) > 1 && !to.HasMembers() && !slices.ContainsFunc(c.trace.keys, func(keys []string) bool { return slices.Contains(keys, name) && slices.Contains(keys, to.Name()) }) {
			subjects[record.Keys[i].Text] = true
		}
	}
}

// voteOnSender is like [fieldPair.hint], for the records of a variable. Both names must be hints, or
// else one field must always have the process that adds a record.
func (c *cast) voteOnSender(variable string, pair fieldPair) int {
	if hint := pair.hint(); hint*hint > 1 {
		return hint
	}
	_, hasKnownEnd := fieldOf(recordOf([]Var{{Name: pair.first}, {Name: pair.second}}), slices.Concat(c.ends.senders, c.ends.receivers))
	if hasKnownEnd || isNumber(c.names[0]) || c.trace.sampled { // the other field may be a leader or a term
		return 0
	}
	var adds [2]bool
	for i := 1; i < len(c.trace.States); i++ {
		changes := c.trace.changes(i-1, i)
		n := slices.IndexFunc(changes, func(change change) bool { return change.name == variable })
		if n < 0 {
			continue
		}
		var before, after []value.Value
		eachMember(changes[n].before, 3, func(record value.Value) { before = append(before, record) })
		eachMember(changes[n].after, 3, func(record value.Value) { after = append(after, record) })
		actor := c.acting(slices.Delete(changes, n, n+1), c.trace.States[i].Action)
		for _, record := range value.Subtract(after, before) {
			adds[0], adds[1] = adds[0] || at(record, pair.first).Name() == actor, adds[1] || at(record, pair.second).Name() == actor
		}
	}
	return vote(adds[0], adds[1])
}

package recorded

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"

	"interleave/engine/value"
)

// endFieldNames holds the names of the fields that have the sender and the receiver of a message.
type endFieldNames struct {
	senders, receivers []string
	isNamed            bool // the user has named them
}

// endFields returns the names that are given, or else the usual ones.
func (f Fields) endFields() endFieldNames {
	e := usualEndFields()
	e.isNamed = f.Sender != "" || f.Receiver != ""
	if f.Sender != "" {
		e.senders = []string{lastPathElement(f.Sender)}
	}
	if f.Receiver != "" {
		e.receivers = []string{lastPathElement(f.Receiver)}
	}
	return e
}

// isEndField reports whether a field of a log names the sender or the receiver.
func (e endFieldNames) isEndField(f field) bool {
	return !f.Value.HasMembers() && (matchesEndName(f.Name, e.senders) || matchesEndName(f.Name, e.receivers))
}

// removeEndFields returns a record without the sender and receiver fields that the user has named,
// which [messageLabel] would not know.
func (e endFieldNames) removeEndFields(record value.Value) value.Value {
	if !e.isNamed {
		return record
	}
	rest := value.Value{Kind: value.Record}
	for i, key := range record.Keys {
		if !e.isEndField(field{Var: Var{key.Text, record.Items[i]}}) {
			rest.Keys = append(rest.Keys, key)
			rest.Items = append(rest.Items, record.Items[i])
		}
	}
	return rest
}

// hasField reports whether a value has a record with a field, down to a depth.
func hasField(v value.Value, name string, depth int) bool {
	has := func(inner value.Value) bool { return depth > 0 && hasField(inner, name, depth-1) }
	return nestedField(v, name).Kind != value.None || slices.ContainsFunc(v.Items, has) || slices.ContainsFunc(v.Keys, has)
}

// setEndFields stores the sender and receiver fields that the user has named. It returns an error if the trace is
// not a log, and none of its records has such a field.
func (t *Trace) setEndFields(f Fields) error {
	t.ends = f.endFields()
	for _, given := range []struct{ flag, name string }{{"sender", f.Sender}, {"receiver", f.Receiver}} {
		has := func(s State) bool {
			return slices.ContainsFunc(s.Vars, func(v Var) bool { return hasField(v.Value, lastPathElement(given.name), maxFieldDepth) })
		}
		if given.name != "" && !t.Log && !slices.ContainsFunc(t.States, has) {
			return fmt.Errorf("no record of this file has the field %s for --%s: name a field of its messages", given.name, given.flag)
		}
	}
	return nil
}

// endFields returns the ends that the user has named, or else the usual ones.
func (t *stateTrace) endFields() endFieldNames {
	if t.ends.isNamed {
		return t.ends
	}
	return usualEndFields()
}

// fieldPair is two fields of one record.
type fieldPair struct{ first, second string }

// fieldPairsNamingProcesses returns the pairs of fields of a record that name two different
// processes.
func fieldPairsNamingProcesses(record value.Value, isProcess func(string) bool) (pairs []fieldPair) {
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
			if nestedField(record, first).Name() != nestedField(record, second).Name() {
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

// senderVoteByName returns a positive number if the names suggest that the first field is the
// sender, and a negative one for the second.
func (p fieldPair) senderVoteByName() int {
	bySender := voteForOrAgainst(senderHint.MatchString(p.first), senderHint.MatchString(p.second))
	byReceiver := voteForOrAgainst(receiverHint.MatchString(p.second), receiverHint.MatchString(p.first))
	return bySender + byReceiver
}

// voteForOrAgainst returns 1 if only pro is true, -1 if only contra is, and otherwise 0.
func voteForOrAgainst(pro, contra bool) int {
	switch {
	case pro == contra:
		return 0
	case pro:
		return 1
	}
	return -1
}

// withSenderFirst returns the pair with the sender first. The first vote that is not 0 decides, and a negative vote
// swaps the fields. ok is false if all votes are 0.
func (p fieldPair) withSenderFirst(votes ...int) (_ fieldPair, ok bool) {
	n := cmp.Or(votes...)
	if n < 0 {
		p.first, p.second = p.second, p.first
	}
	return p, n != 0
}

func comparePairs(a, b fieldPair) int {
	return cmp.Or(cmp.Compare(a.first, b.first), cmp.Compare(a.second, b.second))
}

// maxFieldPairs is the number of pairs of fields of a log that are considered as the ends of messages.
const maxFieldPairs = 256

// pairEvidence counts how the lines of a log use two fields that name processes.
type pairEvidence struct {
	lines, foreign int                // lines written by one of the two processes, and by a third process
	events         [2]map[string]bool // the events in the lines of the first process, and of the second
	byEvent        int                // positive if the names of events suggest that the first field is the sender
	routes         map[fieldPair]bool // the pairs of values so far
	opens          [2]bool            // whether the first or the second process wrote the first line of some route
}

func (e *pairEvidence) add(route fieldPair, process, event string) {
	side := slices.Index([]string{route.first, route.second}, process)
	if side < 0 {
		e.foreign++
		return
	}
	e.lines++
	e.events[side][event] = true
	sends := event == ">" || sendingEvent.MatchString(event)
	receives := event == "<" || receivingEvent.MatchString(event)
	sign := 1 - 2*side // 1 for the first field, -1 for the second
	e.byEvent += sign * voteForOrAgainst(sends, receives)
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
func (r *messageFinder) guessEndFields(lines []logLine) (best fieldPair, isDirected bool) {
	all := map[fieldPair]*pairEvidence{}
	for _, l := range lines {
		fields := r.layout.fieldsForLine(l)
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
			for _, pair := range fieldPairsNamingProcesses(record, func(name string) bool { return r.processes[name] }) {
				if all[pair] == nil && len(all) < maxFieldPairs {
					all[pair] = &pairEvidence{events: [2]map[string]bool{{}, {}}, routes: map[fieldPair]bool{}}
				}
				if e := all[pair]; e != nil {
					route := fieldPair{nestedField(record, pair.first).Name(), nestedField(record, pair.second).Name()}
					e.add(route, l.process, fieldText(l, fields.Event))
				}
			}
		}
	}
	most := 0
	for _, pair := range slices.SortedFunc(maps.Keys(all), comparePairs) {
		e := all[pair]
		isTold := e.byEvent != 0 || pair.senderVoteByName() != 0
		if !e.looksLikeSenderAndReceiver() || e.lines <= most {
			continue
		}
		if isTold || !isNumber(lines[0].process) { // counters look like numbered processes
			best, isDirected = pair.withSenderFirst(e.byEvent, pair.senderVoteByName(), voteForOrAgainst(e.opens[0], e.opens[1]))
			most = e.lines
		}
	}
	return best, isDirected
}

// guessEndFields looks for sender and receiver fields with unusual names, and adds them to c.ends. They are two
// fields that name processes in most messages of a variable. If a message already has a sender and a usual receiver
// field, a third such field says what the message is about, such as a transaction. That field is never taken for a
// receiver.
func (c *processLayout) guessEndFields() {
	subjects := map[string]bool{}
	for i, v := range c.trace.States[0].Vars {
		if !hasNetworkName(v.Name) && !hasQueueName(v.Name) {
			continue
		}
		counts := map[fieldPair]int{}
		records := 0
		areKnown := false
		c.trace.eachValue(i, func(now value.Value) {
			visitRecords(now, 3, func(record value.Value) {
				_, hasSender := findMessageField(record, c.ends.senders)
				_, hasReceiver := findMessageField(record, c.ends.receivers)
				if _, ok := findMessageField(record, receiverFields); ok {
					c.noteNonReceiverFields(record, subjects)
				}
				records++
				areKnown = areKnown || hasSender && hasReceiver
				if !areKnown {
					for _, pair := range fieldPairsNamingProcesses(record, c.has) {
						counts[pair]++
					}
				}
			})
		})
		for _, pair := range slices.SortedFunc(maps.Keys(counts), comparePairs) {
			if areKnown || 2*counts[pair] <= records {
				continue
			}
			if pair, ok := pair.withSenderFirst(c.voteOnSender(v.Name, pair)); ok {
				c.ends.senders = append(slices.Clip(c.ends.senders), pair.first)
				c.ends.receivers = append(slices.Clip(c.ends.receivers), pair.second)
				break
			}
		}
	}
	isSubject := func(name string) bool { return subjects[name] && !containsFold(c.ends.senders, name) }
	c.ends.receivers = slices.DeleteFunc(slices.Clone(c.ends.receivers), isSubject)
}

// noteNonReceiverFields adds to subjects the fields of a message that cannot be its receiver, because they name
// another kind of process than its receiver field does. It does so only if a further field is left to name the
// sender.
func (c *processLayout) noteNonReceiverFields(record value.Value, subjects map[string]bool) {
	to, _ := findMessageField(record, receiverFields)
	var others []int
	for i, key := range record.Keys {
		if item := record.Items[i]; !item.HasMembers() && c.has(item.Name()) && !containsFold(receiverFields, key.Text) {
			others = append(others, i)
		}
	}
	for _, i := range others {
		name := record.Items[i].Name()
		hasBoth := func(keys []string) bool { return slices.Contains(keys, name) && slices.Contains(keys, to.Name()) }
		if len(others) > 1 && !to.HasMembers() && !slices.ContainsFunc(c.trace.keys, hasBoth) {
			subjects[record.Keys[i].Text] = true
		}
	}
}

// voteOnSender is like [fieldPair.senderVoteByName], for the records of a variable. The names decide only if both
// point the same way. Otherwise the sender is the only one of the two fields that names the process which adds a
// record.
func (c *processLayout) voteOnSender(variable string, pair fieldPair) int {
	if hint := pair.senderVoteByName(); hint*hint > 1 {
		return hint
	}
	bothFields := recordFromVars([]Var{{Name: pair.first}, {Name: pair.second}})
	_, hasKnownEnd := findMessageField(bothFields, slices.Concat(c.ends.senders, c.ends.receivers))
	if hasKnownEnd || isNumber(c.names[0]) || c.trace.sampled { // the other field may be a leader or a term
		return 0
	}
	var adds [2]bool
	for i := 1; i < len(c.trace.States); i++ {
		changes := c.trace.changesBetween(i-1, i)
		n := slices.IndexFunc(changes, func(change change) bool { return change.name == variable })
		if n < 0 {
			continue
		}
		var before, after []value.Value
		visitRecords(changes[n].before, 3, func(record value.Value) { before = append(before, record) })
		visitRecords(changes[n].after, 3, func(record value.Value) { after = append(after, record) })
		actor := c.actingProcess(slices.Delete(changes, n, n+1), c.trace.States[i].Action)
		for _, record := range value.Subtract(after, before) {
			adds[0] = adds[0] || nestedField(record, pair.first).Name() == actor
			adds[1] = adds[1] || nestedField(record, pair.second).Name() == actor
		}
	}
	return voteForOrAgainst(adds[0], adds[1])
}

// usualEndFields returns the names that count unless the user gives others.
func usualEndFields() endFieldNames {
	return endFieldNames{senders: senderFields, receivers: receiverFields}
}

package recorded

import (
	"interleave/engine"
	"interleave/engine/value"
)

// Names that specifications give the ends of a message.
var (
	senders   = []string{"from", "src", "source", "sender", "msource", "mfrom"}
	receivers = []string{"to", "dst", "dest", "destination", "receiver", "mdest", "mto"}
)

// sent are the messages of a step: records with a receiver that have entered a set or a
// sequence. Without a sender in the record, the acting process has sent it.
func (l lanes) sent(changes []change, acting string) []engine.Message {
	var all []engine.Message
	for _, c := range changes {
		for _, m := range entered(c.before, c.after) {
			to := l.end(m.record, receivers)
			from := l.end(m.record, senders)
			if to == "" && l.has(m.within) { // the mailbox of a process
				to = m.within
			}
			if from == "" && acting != shared {
				from = acting
			}
			if from != "" && to != "" && from != to {
				all = append(all, engine.Message{From: from, To: to, Text: m.record.String()})
			}
		}
	}
	return all
}

// logged are the messages that a process sends in a log: a field of it becomes a record with both
// ends, of which it is the sender.
func (l lanes) logged(changes []change, acting string) []engine.Message {
	var all []engine.Message
	for _, c := range changes {
		record := partOf(c.after, acting)
		if record.Kind != value.Record || record.Equal(partOf(c.before, acting)) {
			continue
		}
		if to := l.end(record, receivers); to != "" && to != acting && l.end(record, senders) == acting {
			all = append(all, engine.Message{From: acting, To: to, Text: record.String()})
		}
	}
	return all
}

// end is the process that a record names under one of the names.
func (l lanes) end(record value.Value, names []string) string {
	for _, name := range names {
		if v, ok := record.Part(name); ok && l.has(v.Name()) {
			return v.Name()
		}
	}
	return ""
}

type message struct {
	record value.Value
	within string // key of the part that it has entered
}

// entered are the records that a value has and did not have, one or two levels deep.
func entered(before, after value.Value) []message {
	if after.Kind == value.Set || after.Kind == value.Sequence {
		return fresh(before, after, "")
	}
	var all []message
	for _, part := range changedParts(before, after) {
		key, was, is := part.name, part.before, part.after
		if is.Kind == value.Set || is.Kind == value.Sequence {
			all = append(all, fresh(was, is, key)...)
		}
	}
	return all
}

func fresh(before, after value.Value, within string) []message {
	var all []message
	for _, item := range value.Subtract(after.Items, before.Items) {
		if item.Kind == value.Record {
			all = append(all, message{item, within})
		}
	}
	return all
}

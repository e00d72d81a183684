package infer

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// stateStep is a step from one state to the next, with unpacked variables.
type stateStep struct {
	action  trace.Action
	changes []trace.Change
	before  func() []trace.Var
}

// RecordStep reports who takes a step, and which messages it sends, receives or discards.
func (n *naming) RecordStep(actor string, transits []engine.Transit, r *engine.Recorder) {
	r.Actor(n.ProcessKey(actor))
	for _, t := range transits {
		t.From, t.To = n.ProcessKey(t.From), n.ProcessKey(t.To)
		r.Transit(t)
		if t.Phase == engine.Sent && t.From != "" && t.To != "" && t.From != t.To {
			r.Message(t.From, t.To, t.Text) // for programs that read only Effects.Messages
		}
	}
}

func newTransit(l Message, phase engine.Phase) engine.Transit {
	message := engine.Message{From: l.From, To: l.to, Text: l.Body.String()}
	return engine.Transit{Message: message, Phase: phase, Label: cmp.Or(l.labelFromVariable(), trace.MessageLabel(l.Body))}
}

// findActor returns the process that takes a step. The best evidence is PlusCal's pc, then an
// argument whose own variables change, then the messages.
func (lay *Topology) findActor(m stateStep, came, went []Message) string {
	if atLabel := lay.findActorByPC(m); atLabel != "" {
		return atLabel
	}
	own := lay.WithoutChannelChanges(m.changes)
	changed := lay.ChangedProcesses(own)
	for _, arg := range m.action.ArgumentsAndPicks() {
		if slices.Contains(changed, arg) {
			return arg
		}
	}
	sender := commonSenderOrReceiver(came, func(l Message) string { return l.From })
	receiver := commonSenderOrReceiver(went, func(l Message) string { return l.to })
	switch {
	case slices.Equal(changed, []string{receiver}) && !faultName.MatchString(m.action.Name):
		return receiver
	case receiver != "" && isReceiving(m.action.Name) && lay.isReceiverCertain(went[0], changed, m.action):
		return receiver
	case sender != "" && !faultName.MatchString(m.action.Name):
		return sender
	}
	return lay.ActingProcess(own, m.action)
}

func isReceiving(action string) bool {
	return receivingName.MatchString(action) && !losingName.MatchString(action)
}

// isReceiverCertain reports whether the receiver of a message that leaves the network is known well
// enough to be blamed for the step. changed are the processes whose own values change.
func (lay *Topology) isReceiverCertain(l Message, changed []string, a trace.Action) bool {
	switch {
	case len(lay.processesInFields(l.Body, lay.Trace.EndFields().Receivers)) > 0, slices.Contains(changed, l.to):
		return true
	case len(changed) > 0:
		return false
	}
	// If no field names the receiver, the message was removed from the receiver's own collection.
	return !lay.hasGuessedReceiver(l) || slices.Contains(a.ArgumentsAndPicks(), l.to)
}

// hasGuessedReceiver reports whether the receiver of a message is in a field that neither has a usual
// name nor was given.
func (lay *Topology) hasGuessedReceiver(l Message) bool {
	return len(lay.processesInFields(l.Body, lay.ends.Receivers)) > 0 && len(lay.processesInFields(l.Body, lay.Trace.EndFields().Receivers)) == 0
}

// findActorByPC returns the only process whose pc moves, or else the only one whose pc has the name
// of the action. It is empty if there is none.
func (lay *Topology) findActorByPC(m stateStep) string {
	if lay.keyVariable != "pc" {
		return ""
	}
	found := lay.ChangedProcesses(slices.DeleteFunc(slices.Clone(m.changes), func(c trace.Change) bool { return c.Name != "pc" }))
	if len(found) == 0 {
		vars := m.before()
		for i, label := range lay.SplitByProcess(vars[slices.IndexFunc(vars, func(v trace.Var) bool { return v.Name == "pc" })].Value) {
			if label.Text == m.action.Name {
				found = append(found, lay.Names[i])
			}
		}
	}
	if len(found) != 1 {
		return ""
	}
	return found[0]
}

// commonSenderOrReceiver returns the result of end, which selects the sender or the receiver, if it
// is the same for all messages. Otherwise it returns "".
func commonSenderOrReceiver(letters []Message, end func(Message) string) string {
	if len(letters) == 0 || slices.ContainsFunc(letters, func(l Message) bool { return end(l) != end(letters[0]) }) {
		return ""
	}
	return end(letters[0])
}

// addedAndRemovedMessages returns the messages that a step adds to a channel, and those that it
// takes out.
func (lay *Topology) addedAndRemovedMessages(ch *Channel, change trace.Change) (came, went []Message) {
	came, went = lay.addedAndRemovedEntries(ch, change)
	return removeNonMessages(came), removeNonMessages(went)
}

// addedAndRemovedEntries is like addedAndRemovedMessages, but keeps the entries of a bag (a map from
// message to count) whose count is zero or negative. Such entries mark used-up or lost messages.
func (lay *Topology) addedAndRemovedEntries(ch *Channel, change trace.Change) (came, went []Message) {
	before, wasChannel := lay.entriesInChannel(ch, change.Before)
	after, isChannel := lay.entriesInChannel(ch, change.After)
	if !wasChannel || !isChannel {
		return nil, nil
	}
	return SubtractMessages(after, before), SubtractMessages(before, after)
}

// SubtractMessages returns the messages in letters that are not in others. It counts copies: three copies minus one copy
// leave two.
func SubtractMessages(letters, others []Message) []Message {
	if len(others) == 0 {
		return letters
	}
	ids := make([]value.Value, len(others))
	for i, l := range others {
		ids[i] = l.identityValue()
	}
	index := value.NewIndex(ids)
	copies := make([]int, len(others))
	for i, l := range others {
		copies[index.Find(ids[i], -1)] += l.Copies
	}
	var rest []Message
	for _, l := range letters {
		if at := index.Find(l.identityValue(), -1); at >= 0 {
			common := min(l.Copies, copies[at])
			l.Copies -= common
			copies[at] -= common
		}
		if l.Copies > 0 {
			rest = append(rest, l)
		}
	}
	return rest
}

// identityValue returns the message and its ends as one value, which is equal whatever the order of
// its fields.
func (m Message) identityValue() value.Value {
	return value.List(value.Sequence, value.Of(value.Text, m.From+m.mark), value.Of(value.Text, m.to), m.comparable)
}

package recorded

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/value"
)

// stateStep is a step from one state to the next, with unpacked variables.
type stateStep struct {
	action  Action
	changes []change
	before  func() []Var
}

// recordStep reports who takes a step, and which messages it sends, receives or discards.
func (n *naming) recordStep(actor string, transits []engine.Transit, r *engine.Recorder) {
	r.Actor(n.processKey(actor))
	for _, t := range transits {
		t.From, t.To = n.processKey(t.From), n.processKey(t.To)
		r.Transit(t)
		if t.Phase == engine.Sent && t.From != "" && t.To != "" && t.From != t.To {
			r.Message(t.From, t.To, t.Text) // for programs that read only Effects.Messages
		}
	}
}

func newTransit(l channelMessage, phase engine.Phase) engine.Transit {
	message := engine.Message{From: l.from, To: l.to, Text: l.body.String()}
	return engine.Transit{Message: message, Phase: phase, Label: cmp.Or(l.labelFromVariable(), messageLabel(l.body))}
}

// findActor returns the process that takes a step. The best evidence is PlusCal's pc, then an
// argument whose own variables change, then the messages.
func (c *processLayout) findActor(m stateStep, came, went []channelMessage) string {
	if atLabel := c.findActorByPC(m); atLabel != "" {
		return atLabel
	}
	own := c.withoutChannelChanges(m.changes)
	changed := c.changedProcesses(own)
	for _, arg := range m.action.argumentsAndPicks() {
		if slices.Contains(changed, arg) {
			return arg
		}
	}
	sender := commonSenderOrReceiver(came, func(l channelMessage) string { return l.from })
	receiver := commonSenderOrReceiver(went, func(l channelMessage) string { return l.to })
	switch {
	case slices.Equal(changed, []string{receiver}) && !faultName.MatchString(m.action.Name):
		return receiver
	case receiver != "" && isReceiving(m.action.Name) && c.isReceiverCertain(went[0], changed, m.action):
		return receiver
	case sender != "" && !faultName.MatchString(m.action.Name):
		return sender
	}
	return c.actingProcess(own, m.action)
}

func isReceiving(action string) bool {
	return receivingName.MatchString(action) && !losingName.MatchString(action)
}

// isReceiverCertain reports whether the receiver of a message that leaves the network is known well
// enough to be blamed for the step. changed are the processes whose own values change.
func (c *processLayout) isReceiverCertain(l channelMessage, changed []string, a Action) bool {
	switch {
	case len(c.processesInFields(l.body, c.trace.endFields().receivers)) > 0, slices.Contains(changed, l.to):
		return true
	case len(changed) > 0:
		return false
	}
	// If no field names the receiver, the message was removed from the receiver's own collection.
	return !c.hasGuessedReceiver(l) || slices.Contains(a.argumentsAndPicks(), l.to)
}

// hasGuessedReceiver reports whether the receiver of a message is in a field that neither has a usual
// name nor was given.
func (c *processLayout) hasGuessedReceiver(l channelMessage) bool {
	return len(c.processesInFields(l.body, c.ends.receivers)) > 0 && len(c.processesInFields(l.body, c.trace.endFields().receivers)) == 0
}

// findActorByPC returns the only process whose pc moves, or else the only one whose pc has the name
// of the action. It is empty if there is none.
func (c *processLayout) findActorByPC(m stateStep) string {
	if c.keyVariable != "pc" {
		return ""
	}
	found := c.changedProcesses(slices.DeleteFunc(slices.Clone(m.changes), func(c change) bool { return c.name != "pc" }))
	if len(found) == 0 {
		vars := m.before()
		for i, label := range c.splitByProcess(vars[slices.IndexFunc(vars, func(v Var) bool { return v.Name == "pc" })].Value) {
			if label.Text == m.action.Name {
				found = append(found, c.names[i])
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
func commonSenderOrReceiver(letters []channelMessage, end func(channelMessage) string) string {
	if len(letters) == 0 || slices.ContainsFunc(letters, func(l channelMessage) bool { return end(l) != end(letters[0]) }) {
		return ""
	}
	return end(letters[0])
}

// addedAndRemovedMessages returns the messages that a step adds to a channel, and those that it
// takes out.
func (c *processLayout) addedAndRemovedMessages(ch *channel, change change) (came, went []channelMessage) {
	came, went = c.addedAndRemovedEntries(ch, change)
	return removeNonMessages(came), removeNonMessages(went)
}

// addedAndRemovedEntries is like addedAndRemovedMessages, but keeps the entries of a bag (a map from
// message to count) whose count is zero or negative. Such entries mark used-up or lost messages.
func (c *processLayout) addedAndRemovedEntries(ch *channel, change change) (came, went []channelMessage) {
	before, wasChannel := c.entriesInChannel(ch, change.before)
	after, isChannel := c.entriesInChannel(ch, change.after)
	if !wasChannel || !isChannel {
		return nil, nil
	}
	return subtractMessages(after, before), subtractMessages(before, after)
}

// subtractMessages returns letters without the messages in others. It counts copies: three copies minus one copy
// leave two.
func subtractMessages(letters, others []channelMessage) []channelMessage {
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
		copies[index.Find(ids[i], -1)] += l.copies
	}
	var rest []channelMessage
	for _, l := range letters {
		if at := index.Find(l.identityValue(), -1); at >= 0 {
			common := min(l.copies, copies[at])
			l.copies -= common
			copies[at] -= common
		}
		if l.copies > 0 {
			rest = append(rest, l)
		}
	}
	return rest
}

// identityValue returns the message and its ends as one value, which is equal whatever the order of
// its fields.
func (l channelMessage) identityValue() value.Value {
	return value.List(value.Sequence, value.Of(value.Text, l.from+l.mark), value.Of(value.Text, l.to), l.comparable)
}

package infer

import (
	"slices"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// MessagesByHolder returns the messages in a value of a channel, by the process that shows them. The key "" has those
// of no process.
func (lay *Topology) MessagesByHolder(ch *Channel, v value.Value) map[string][]Message {
	letters, _ := lay.messagesInChannel(ch, v)
	return ch.groupByHolder(letters)
}

// MessagesAroundStep is like MessagesByHolder, for the values before and after a step. A message that the step marks
// as lost has that mark in was. ok is false if a value does not have the shape of the channel.
func (lay *Topology) MessagesAroundStep(ch *Channel, before, after value.Value) (was, is map[string][]Message, ok bool) {
	old, wasChannel := lay.messagesInChannel(ch, before)
	now, isChannel := lay.messagesInChannel(ch, after)
	if !wasChannel || !isChannel {
		return nil, nil, false
	}
	lost := lay.newlyLostMessages(ch, trace.Change{Before: before, After: after})
	old = SubtractMessages(old, lost)
	for _, l := range lost {
		l.mark = lostMark
		old = append(old, l)
	}
	return ch.groupByHolder(old), ch.groupByHolder(now), true
}

// ChangedHolders returns the holder of each message that a step adds to a channel, removes, or marks as lost.
func (lay *Topology) ChangedHolders(ch *Channel, changed trace.Change) (holders []string) {
	came, went := lay.addedAndRemovedMessages(ch, changed)
	for _, l := range slices.Concat(came, went, lay.newlyLostMessages(ch, changed)) {
		holders = append(holders, ch.holdingProcess(l))
	}
	return holders
}

// ChangedEntries returns the entries that a step adds to a channel, those that it removes, and all that the channel has
// afterwards. Entries are messages, and the marks that a bag has for lost or used-up messages.
func (lay *Topology) ChangedEntries(ch *Channel, changed trace.Change) (came, went, present []Message) {
	came, went = withoutRepeatedEntries(lay.addedAndRemovedEntries(ch, changed))
	present, _ = lay.entriesInChannel(ch, changed.After)
	return came, went, present
}

// DescribeChannelChange names a message that is added to a channel or removed from it, such as one that waits in its
// sender's buffer. It returns "" for any other change.
func (lay *Topology) DescribeChannelChange(changed trace.Change) string {
	ch := lay.Channels[changed.Name]
	if ch == nil {
		return ""
	}
	came, went := lay.addedAndRemovedMessages(ch, changed)
	switch {
	case len(came) > 0:
		return describeWithEnds(came[0]) + " added to " + changed.Name
	case len(went) > 0:
		return describeWithEnds(went[0]) + " removed from " + changed.Name
	}
	return ""
}

// withoutRepeatedEntries drops the "no copy left" entries of a bag that only repeat another change. For example,
// removing the last copy of a message also adds an entry with the count 0, and only the removal is kept.
func withoutRepeatedEntries(came, went []Message) (added, removed []Message) {
	withoutRepeats := func(entries, others []Message, mark string) []Message {
		var kept, marked []Message
		for _, l := range entries {
			if l.mark != mark {
				kept = append(kept, l)
			} else {
				l.mark = ""
				marked = append(marked, l)
			}
		}
		for _, l := range SubtractMessages(marked, others) {
			l.mark = mark
			kept = append(kept, l)
		}
		return kept
	}
	return withoutRepeats(came, went, spentMark), withoutRepeats(went, came, spentMark)
}

// describeWithEnds returns words such as "Vote from s1 to s2".
func describeWithEnds(l Message) string {
	words := trace.ShortenText(trace.MessageLabel(l.Body), trace.MaxSummary)
	if l.From != "" {
		words += " from " + l.From
	}
	if l.to != "" {
		words += " to " + l.to
	}
	return words
}

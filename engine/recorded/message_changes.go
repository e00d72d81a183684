package recorded

import (
	"slices"

	"interleave/engine/value"
)

// messagesByHolder returns the messages in a value of a channel, by the process that shows them. The key "" has those
// of no process.
func (c *processLayout) messagesByHolder(ch *channel, v value.Value) map[string][]channelMessage {
	letters, _ := c.messagesInChannel(ch, v)
	return ch.groupByHolder(letters)
}

// messagesAroundStep is like messagesByHolder, for the values before and after a step. A message that the step marks
// as lost has that mark in was. ok is false if a value does not have the shape of the channel.
func (c *processLayout) messagesAroundStep(ch *channel, before, after value.Value) (was, is map[string][]channelMessage, ok bool) {
	old, wasChannel := c.messagesInChannel(ch, before)
	now, isChannel := c.messagesInChannel(ch, after)
	if !wasChannel || !isChannel {
		return nil, nil, false
	}
	lost := c.newlyLostMessages(ch, change{before: before, after: after})
	old = subtractMessages(old, lost)
	for _, l := range lost {
		l.mark = lostMark
		old = append(old, l)
	}
	return ch.groupByHolder(old), ch.groupByHolder(now), true
}

// changedHolders returns the holder of each message that a step adds to a channel, removes, or marks as lost.
func (c *processLayout) changedHolders(ch *channel, changed change) (holders []string) {
	came, went := c.addedAndRemovedMessages(ch, changed)
	for _, l := range slices.Concat(came, went, c.newlyLostMessages(ch, changed)) {
		holders = append(holders, ch.holdingProcess(l))
	}
	return holders
}

// changedEntries returns the entries that a step adds to a channel, those that it removes, and all that the channel has
// afterwards. Entries are messages, and the marks that a bag has for lost or used-up messages.
func (c *processLayout) changedEntries(ch *channel, changed change) (came, went, present []channelMessage) {
	came, went = withoutRepeatedEntries(c.addedAndRemovedEntries(ch, changed))
	present, _ = c.entriesInChannel(ch, changed.after)
	return came, went, present
}

// describeChannelChange names a message that is added to a channel or removed from it, such as one that waits in its
// sender's buffer. It returns "" for any other change.
func (c *processLayout) describeChannelChange(changed change) string {
	ch := c.channels[changed.name]
	if ch == nil {
		return ""
	}
	came, went := c.addedAndRemovedMessages(ch, changed)
	switch {
	case len(came) > 0:
		return describeWithEnds(came[0]) + " added to " + changed.name
	case len(went) > 0:
		return describeWithEnds(went[0]) + " removed from " + changed.name
	}
	return ""
}

package recorded

import "slices"

// removeArchives removes the channels that only record past messages, and reports whether there were
// any. An archive is shared, never shrinks, and stands beside a network that does.
func (c *processLayout) removeArchives() bool {
	count := len(c.channels)
	for name, ch := range c.channels {
		mayBeArchive := ch.keys == 0 && ch.keepsAll && ch.role == inNetwork && !ch.isChosen
		if mayBeArchive && count > 1 && !c.trace.sampled && c.recordsNetwork(name) {
			delete(c.channels, name)
		}
	}
	return len(c.channels) < count
}

// recordsNetwork reports whether a channel grows as messages enter or leave a network, and gains no
// other message with a receiver.
func (c *processLayout) recordsNetwork(variable string) bool {
	records := false
	for i := 1; i < len(c.trace.States); i++ {
		changes := c.trace.changesBetween(i-1, i)
		action := c.trace.States[i].Action
		var added, sent, taken []channelMessage
		for _, change := range changes {
			if change.name == variable {
				added, _ = c.addedAndRemovedMessages(c.channels[variable], change)
			} else if c.mayBeShrinkingNetwork(change.name) {
				came, went := c.addedAndRemovedMessages(c.channels[change.name], change)
				sent = append(sent, came...)
				taken = append(taken, went...)
			}
		}
		unexplained := subtractMessages(added, slices.Concat(sent, taken))
		if slices.ContainsFunc(unexplained, func(l channelMessage) bool { return l.to != "" }) {
			return false
		}
		actor := c.actingProcess(c.withoutChannelChanges(changes), action)
		// If the actor is the sender, the step may just move the message from its buffer to the network.
		isHandled := func(l channelMessage) bool { return l.from != actor || isReceiving(action.Name) }
		notMoved := subtractMessages(added, taken)
		recordsReceipt := slices.ContainsFunc(subtractMessages(added, notMoved), isHandled)
		recordsSending := len(notMoved) > 0 && len(sent) > 0
		records = records || recordsReceipt || recordsSending
	}
	return records
}

// mayBeShrinkingNetwork reports whether a variable may be a network from which messages are removed. It ignores
// the channel's role, because a network whose messages move on to an archive is first mistaken for a buffer.
func (c *processLayout) mayBeShrinkingNetwork(variable string) bool {
	ch := c.channels[variable]
	return ch != nil && !ch.keepsAll && !ch.isStore && !bufferName.MatchString(variable)
}

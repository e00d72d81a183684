package infer

import "slices"

// removeArchives removes the channels that only record past messages, and reports whether there were
// any. An archive is shared, never shrinks, and stands beside a network that does.
func (lay *Topology) removeArchives() bool {
	count := len(lay.Channels)
	for name, ch := range lay.Channels {
		mayBeArchive := ch.keys == 0 && ch.keepsAll && ch.role == inNetwork && !ch.isChosen
		if mayBeArchive && count > 1 && !lay.Trace.IsSample && lay.recordsNetwork(name) {
			delete(lay.Channels, name)
		}
	}
	return len(lay.Channels) < count
}

// recordsNetwork reports whether a channel grows as messages enter or leave a network, and gains no
// other message with a receiver.
func (lay *Topology) recordsNetwork(variable string) bool {
	records := false
	for i := 1; i < len(lay.Trace.States); i++ {
		changes := lay.Trace.ChangesBetween(i-1, i)
		action := lay.Trace.States[i].Action
		var added, sent, taken []Message
		for _, change := range changes {
			if change.Name == variable {
				added, _ = lay.addedAndRemovedMessages(lay.Channels[variable], change)
			} else if lay.mayBeShrinkingNetwork(change.Name) {
				came, went := lay.addedAndRemovedMessages(lay.Channels[change.Name], change)
				sent = append(sent, came...)
				taken = append(taken, went...)
			}
		}
		unexplained := SubtractMessages(added, slices.Concat(sent, taken))
		if slices.ContainsFunc(unexplained, func(l Message) bool { return l.to != "" }) {
			return false
		}
		actor := lay.ActingProcess(lay.WithoutChannelChanges(changes), action)
		// If the actor is the sender, the step may just move the message from its buffer to the network.
		isHandled := func(l Message) bool { return l.From != actor || isReceiving(action.Name) }
		notMoved := SubtractMessages(added, taken)
		recordsReceipt := slices.ContainsFunc(SubtractMessages(added, notMoved), isHandled)
		recordsSending := len(notMoved) > 0 && len(sent) > 0
		records = records || recordsReceipt || recordsSending
	}
	return records
}

// mayBeShrinkingNetwork reports whether a variable may be a network from which messages are removed. It ignores
// the channel's role, because a network whose messages move on to an archive is first mistaken for a buffer.
func (lay *Topology) mayBeShrinkingNetwork(variable string) bool {
	ch := lay.Channels[variable]
	return ch != nil && !ch.keepsAll && !ch.isStore && !bufferName.MatchString(variable)
}

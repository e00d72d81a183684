package recorded

import "slices"

// channelSigns holds the evidence that a variable is a channel, from its name and its values.
type channelSigns struct {
	isNamed     bool // its name suggests messages
	isMailbox   bool // its name suggests messages, and does not contain "queue"
	isChosen    bool // by the reader, or by a field given with --sender or --receiver
	hasReceiver bool // some message has a receiver field that names a process
	hasSender   bool
	hasEntries  bool
	changes     bool
}

// fillers records who adds members to a per-process collection. Other processes fill an inbox, whereas a
// process itself fills its set of counted votes or its work queue.
type fillers struct {
	owner, other bool
	unknown      bool // the step seems to be taken by someone who has no variables
	fromNetwork  bool // a new member was in another channel before
}

// removeUnprovenChannels removes the per-process channels for which the trace has no evidence that they hold
// messages. It reports whether it removed any.
func (c *processLayout) removeUnprovenChannels() bool {
	doubtful := map[*channel]*fillers{}
	hasSharedNetwork := false
	for _, ch := range c.channels {
		hasSharedNetwork = hasSharedNetwork || ch.keys == 0 && ch.role == inNetwork
		hasEvidence := ch.isChosen || ch.hasReceiver || ch.isStore
		needsEvidence := ch.keys > 0 && (ch.role == inNetwork || ch.role == wasRead)
		if needsEvidence && !hasEvidence {
			doubtful[ch] = &fillers{}
		}
	}
	for i := 1; i < len(c.trace.States) && len(doubtful) > 0 && !c.trace.sampled; i++ {
		c.observeFillers(i, doubtful)
	}
	count := len(c.channels)
	for name, ch := range c.channels {
		if f := doubtful[ch]; f != nil && !c.isProven(ch, *f, hasSharedNetwork) {
			delete(c.channels, name)
		}
	}
	return len(c.channels) < count
}

func (c *processLayout) isProven(ch *channel, f fillers, hasSharedNetwork bool) bool {
	switch {
	case ch.role == wasRead:
		return f.fromNetwork || c.trace.sampled || !hasSharedNetwork
	case c.trace.sampled: // it has no steps to look at
		return !hasSharedNetwork || ch.keys == 2
	case f.other:
		return true
	case f.owner:
		return false
	case !ch.keepsAll:
		return true
	}
	mayBeTheNetwork := ch.hasSender && !hasSharedNetwork
	return ch.isNamed && (f.unknown || mayBeTheNetwork)
}

// observeFillers notes who adds to the doubtful channels in the step that leads to a state.
func (c *processLayout) observeFillers(state int, doubtful map[*channel]*fillers) {
	changes := c.trace.changesBetween(state-1, state)
	came := map[*channel][]channelMessage{}
	takers := map[string]bool{}
	for _, change := range changes {
		switch ch := c.channels[change.name]; {
		case doubtful[ch] != nil:
			came[ch], _ = c.addedAndRemovedMessages(ch, change)
		case ch != nil && ch.role == inNetwork:
			_, went := c.addedAndRemovedMessages(ch, change)
			for _, l := range went {
				takers[l.to] = l.to != ""
			}
		}
	}
	own := c.withoutChannelChanges(changes)
	actor := c.actingProcess(own, c.trace.States[state].Action)
	changed := c.changedProcesses(own)
	if len(changed) == 1 { // in Count(sender, receiver), the first argument is not the actor
		actor = changed[0]
	}
	isSending := sendingWord.MatchString(spaceWords(c.trace.States[state].Action.Name))
	for ch, letters := range came {
		f := doubtful[ch]
		if ch.role == wasRead && !f.fromNetwork {
			find := c.newNetworkLookup(c.trace.varsAt(state - 1))
			f.fromNetwork = slices.ContainsFunc(letters, func(l channelMessage) bool { _, ok := find(l); return ok })
		}
		for _, l := range letters {
			isSentByOther := isSending || l.from != "" && c.isSilentProcess(l.from)
			changesOnlyShared := l.from == "" && len(changed) == 0 && len(own) > 0
			switch {
			case takers[l.to]:
				f.owner = true
			case l.to == actor && (isSentByOther || changesOnlyShared):
				f.unknown = true // the argument names the receiver, as in Notify(n)
			case l.to == actor:
				f.owner = f.owner || l.from != "" || len(changed) > 0 || !ch.isMailbox
			case actor == noProcess:
				f.unknown = f.unknown || len(own) > 0
			case l.from == "" || l.from == actor:
				f.other = true
			case ch.isNamed && ch.keys == 1:
				f.other = true
			}
		}
	}
}

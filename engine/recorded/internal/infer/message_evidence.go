package infer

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
func (lay *Topology) removeUnprovenChannels() bool {
	doubtful := map[*Channel]*fillers{}
	hasSharedNetwork := false
	for _, ch := range lay.Channels {
		hasSharedNetwork = hasSharedNetwork || ch.keys == 0 && ch.role == inNetwork
		hasEvidence := ch.isChosen || ch.hasReceiver || ch.isStore
		needsEvidence := ch.keys > 0 && (ch.role == inNetwork || ch.role == wasRead)
		if needsEvidence && !hasEvidence {
			doubtful[ch] = &fillers{}
		}
	}
	for i := 1; i < len(lay.Trace.States) && len(doubtful) > 0 && !lay.Trace.IsSample; i++ {
		lay.observeFillers(i, doubtful)
	}
	count := len(lay.Channels)
	for name, ch := range lay.Channels {
		if f := doubtful[ch]; f != nil && !lay.isProven(ch, *f, hasSharedNetwork) {
			delete(lay.Channels, name)
		}
	}
	return len(lay.Channels) < count
}

func (lay *Topology) isProven(ch *Channel, f fillers, hasSharedNetwork bool) bool {
	switch {
	case ch.role == wasRead:
		return f.fromNetwork || lay.Trace.IsSample || !hasSharedNetwork
	case lay.Trace.IsSample: // it has no steps to look at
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
func (lay *Topology) observeFillers(state int, doubtful map[*Channel]*fillers) {
	changes := lay.Trace.ChangesBetween(state-1, state)
	came := map[*Channel][]Message{}
	takers := map[string]bool{}
	for _, change := range changes {
		switch ch := lay.Channels[change.Name]; {
		case doubtful[ch] != nil:
			came[ch], _ = lay.addedAndRemovedMessages(ch, change)
		case ch != nil && ch.role == inNetwork:
			_, went := lay.addedAndRemovedMessages(ch, change)
			for _, l := range went {
				takers[l.to] = l.to != ""
			}
		}
	}
	own := lay.WithoutChannelChanges(changes)
	actor := lay.ActingProcess(own, lay.Trace.States[state].Action)
	changed := lay.ChangedProcesses(own)
	if len(changed) == 1 { // in Count(sender, receiver), the first argument is not the actor
		actor = changed[0]
	}
	isSending := sendingWord.MatchString(spaceWords(lay.Trace.States[state].Action.Name))
	for ch, letters := range came {
		f := doubtful[ch]
		if ch.role == wasRead && !f.fromNetwork {
			find := lay.newNetworkLookup(lay.Trace.VarsAt(state - 1))
			f.fromNetwork = slices.ContainsFunc(letters, func(l Message) bool { _, ok := find(l); return ok })
		}
		for _, l := range letters {
			isSentByOther := isSending || l.From != "" && lay.IsSilentProcess(l.From)
			changesOnlyShared := l.From == "" && len(changed) == 0 && len(own) > 0
			switch {
			case takers[l.to]:
				f.owner = true
			case l.to == actor && (isSentByOther || changesOnlyShared):
				f.unknown = true // the argument names the receiver, as in Notify(n)
			case l.to == actor:
				f.owner = f.owner || l.From != "" || len(changed) > 0 || !ch.isMailbox
			case actor == NoProcess:
				f.unknown = f.unknown || len(own) > 0
			case l.From == "" || l.From == actor:
				f.other = true
			case ch.isNamed && ch.keys == 1:
				f.other = true
			}
		}
	}
}

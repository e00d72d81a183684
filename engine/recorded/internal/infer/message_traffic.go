package infer

import (
	"cmp"
	"regexp"
	"slices"
	"sync"

	"interleave/engine"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// Names of actions that tell what becomes of a message.
var (
	receivingName   = regexp.MustCompile(`(?i)rec(ei)?v|rcv|handle|deliver|take|consume|process`)
	receivingWord   = regexp.MustCompile(`\b(?:receives?|recv|rcv|handle|deliver|consume|on)\b`) // of [spaceWords]
	sendingWord     = regexp.MustCompile(`\b(?:send|notify|tell|post|dispatch)\b`)
	faultName       = regexp.MustCompile(`(?i:drop|lost|loss|discard|duplicat|restart|crash|reset|partition|disconnect)|\blose|_lose|Lose`)
	discardingName  = regexp.MustCompile(`(?i)discard|stale|ignore`)
	duplicatingName = regexp.MustCompile(`(?i)duplicat`)
	lossCounter     = regexp.MustCompile(`(?i)^(?:n|num|msgs?|messages?)?_?(?:drop|dropped|lost|loss|lose)(?:s|es)?_?(?:count|ctr|counter|msgs|messages)?$`)
	// losingName matches names that begin with Drop or Lose, so that "DropReceivedMessage" is not a receipt.
	losingName = regexp.MustCompile(`^(?:MC)?(?:[Dd]rop|[Ll]ose)(?:[^a-z]|$)`)
)

// maxCopies is the number of equal messages that one step is shown to send or take.
const maxCopies = 8

// channelTraffic holds the messages that one step adds to the channels and removes from them.
type channelTraffic struct {
	came, went []Message // added to and removed from the network
	lost, read []Message // added to a variable that records lost or received messages
	queued     []Message // added to their sender's buffer
}

func (lay *Topology) collectChannelTraffic(changes []trace.Change, before func() []trace.Var) channelTraffic {
	var t channelTraffic
	for _, change := range changes {
		ch := lay.Channels[change.Name]
		if ch == nil {
			continue
		}
		switch in, out := lay.addedAndRemovedMessages(ch, change); ch.role {
		case inNetwork:
			t.came = append(t.came, in...)
			t.went = append(t.went, out...)
			t.lost = append(t.lost, lay.newlyLostMessages(ch, change)...)
		case inBuffer:
			t.queued = append(t.queued, in...)
		case wasLost:
			t.lost = append(t.lost, in...)
		case wasRead:
			if ch.isStore { // a vote for itself may never have been sent
				wasSent := lay.newNetworkLookup(before())
				in = slices.DeleteFunc(in, func(l Message) bool { _, ok := wasSent(l); return !ok })
			}
			t.read = append(t.read, in...)
		}
	}
	// A message that only moves to another channel has neither come nor gone.
	came := SubtractMessages(t.came, t.went)
	t.went = SubtractMessages(t.went, t.came)
	t.came = came
	return t
}

// faultFromCounter returns "Drop" or "Duplicate" if a step changes a counter of that fault, or else "".
// Specifications use such counters to bound their faults, and often have a single action for all faults.
func (lay *Topology) faultFromCounter(changes []trace.Change) string {
	for _, outer := range changes {
		parts := []trace.Change{outer}
		if outer.After.Kind == value.Record && !lay.IsPerProcess[outer.Name] {
			parts = trace.ChangedParts(outer.Before, outer.After)
		}
		for _, part := range parts {
			if part.After.Kind != value.Number || part.After.Text == "0" {
				continue
			}
			switch {
			case duplicatingName.MatchString(part.Name):
				return "Duplicate"
			case lossCounter.MatchString(part.Name):
				return "Drop"
			}
		}
	}
	return ""
}

// newlyLostMessages returns the messages that a step marks as lost in a bag.
func (lay *Topology) newlyLostMessages(ch *Channel, change trace.Change) []Message {
	if !ch.marksLosses {
		return nil
	}
	came, _ := lay.addedAndRemovedEntries(ch, change)
	var lost []Message
	for _, l := range came {
		if l.mark == lostMark {
			l.mark = ""
			lost = append(lost, l)
		}
	}
	return lost
}

// InterpretStep returns the process that takes a step, or NoProcess, and what happens to messages
// in it. changes and the variables before the step must be unpacked.
func (lay *Topology) InterpretStep(action trace.Action, changes []trace.Change, before func() []trace.Var) (actor string, transits []engine.Transit) {
	m := stateStep{action, changes, before}
	t := lay.collectChannelTraffic(m.changes, m.before)
	m.action.Name = cmp.Or(lay.faultFromCounter(m.changes), m.action.Name)
	wasSent := func(Message) (Message, bool) { return Message{}, false }
	if len(t.lost)+len(t.read) > 0 || duplicatingName.MatchString(m.action.Name) {
		wasSent = lay.newNetworkLookup(m.before())
	}
	for _, l := range SubtractMessages(t.lost, t.came) {
		if _, ok := wasSent(l); !ok { // it is lost as it is sent
			t.came = append(t.came, l)
		}
	}
	actor = lay.findActor(m, slices.Concat(t.came, t.queued), slices.Concat(t.went, t.read))
	add := func(l Message, phase engine.Phase, id string) {
		transit := newTransit(l, phase)
		transit.ID = id
		transits = append(transits, slices.Repeat([]engine.Transit{transit}, min(l.Copies, maxCopies))...)
	}
	senders := map[string]bool{}
	for _, l := range t.came {
		senders[l.From] = true
	}
	noted := slices.Concat(t.lost, t.read)
	receipts := sync.OnceValue(func() receiptEvidence { return lay.newReceiptEvidence(m, actor) })
	for _, l := range slices.Concat(SubtractMessages(t.went, withNetworkReceivers(noted, wasSent)), lay.messagesReadInPlace(m, actor, t)) {
		id := l.id()
		phase := phaseOfRemovedMessage(l, actor, m.action.Name)
		takers := receipts().receiversOf(l, phase == engine.Received)
		if len(takers) == 0 && phase == engine.Discarded && receipts().isHandled(l, senders) {
			phase = engine.Received
		}
		if len(takers) == 0 {
			add(l, phase, id)
		}
		for _, l.to = range takers {
			add(l, engine.Received, id)
		}
	}
	for _, l := range t.came {
		id := l.id()
		phase := engine.Sent
		if _, ok := wasSent(l); ok && duplicatingName.MatchString(m.action.Name) {
			phase = engine.Duplicated
		} else if l.From == "" && actor != NoProcess && actor != l.to {
			l.From = actor
		}
		add(l, phase, id)
	}
	for i, l := range noted {
		id := l.id()
		phase := engine.Received
		if sent, ok := wasSent(l); ok {
			id = sent.id()
		}
		if i < len(t.lost) {
			phase = engine.Lost
		}
		add(l, phase, id)
	}
	return actor, transits
}

// withNetworkReceivers returns a copy of the messages, each with the receiver that it had in the network. For a
// broadcast, that is "".
func withNetworkReceivers(letters []Message, wasSent func(Message) (Message, bool)) []Message {
	letters = slices.Clone(letters)
	for i, l := range letters {
		if sent, ok := wasSent(l); ok {
			letters[i].to = sent.to
		}
	}
	return letters
}

// phaseOfRemovedMessage returns what has become of a message that an action takes from the network.
func phaseOfRemovedMessage(l Message, actor, action string) engine.Phase {
	isFault := losingName.MatchString(action) || (faultName.MatchString(action) && !receivingName.MatchString(action))
	isForActor := actor != NoProcess && (l.to == actor || l.to == "")
	switch {
	case isFault && !discardingName.MatchString(action):
		return engine.Lost
	case !isFault && isForActor:
		return engine.Received
	}
	return engine.Discarded
}

// MessagesInFlight returns the messages in the network of a state.
func (lay *Topology) MessagesInFlight(vars []trace.Var) (all []engine.Transit) {
	for _, v := range vars {
		if ch := lay.Channels[v.Name]; ch != nil && ch.role == inNetwork {
			letters, _ := lay.messagesInChannel(ch, v.Value)
			for _, l := range letters {
				t := newTransit(l, engine.Sent)
				t.From = lay.ProcessKey(t.From)
				t.To = lay.ProcessKey(t.To)
				t.ID = l.id()
				all = append(all, slices.Repeat([]engine.Transit{t}, min(l.Copies, maxCopies))...)
			}
		}
	}
	return all
}

// newNetworkLookup returns a function that finds a message in the network of a state, also as a
// broadcast.
func (lay *Topology) newNetworkLookup(vars []trace.Var) func(Message) (Message, bool) {
	var all []Message
	var ids []value.Value
	for _, v := range vars {
		if ch := lay.Channels[v.Name]; ch != nil && ch.role == inNetwork {
			letters, _ := lay.messagesInChannel(ch, v.Value)
			for _, l := range letters {
				all = append(all, l)
				ids = append(ids, l.identityValue())
			}
		}
	}
	index := value.NewIndex(ids)
	return func(l Message) (Message, bool) {
		for _, l.to = range []string{l.to, ""} {
			if at := index.Find(l.identityValue(), -1); at >= 0 {
				return all[at], true
			}
		}
		return Message{}, false
	}
}

// KnownTransits returns the transits whose sender and receiver are both processes.
func (lay *Topology) KnownTransits(transits []engine.Transit) (known []engine.Transit) {
	for _, t := range transits {
		if lay.Has(t.From) && lay.Has(t.To) {
			known = append(known, t)
		}
	}
	return known
}

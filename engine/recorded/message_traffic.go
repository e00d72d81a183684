package recorded

import (
	"cmp"
	"regexp"
	"slices"
	"sync"

	"interleave/engine"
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
	came, went []channelMessage // added to and removed from the network
	lost, read []channelMessage // added to a variable that records lost or received messages
	queued     []channelMessage // added to their sender's buffer
}

func (c *processLayout) collectChannelTraffic(changes []change, before func() []Var) channelTraffic {
	var t channelTraffic
	for _, change := range changes {
		ch := c.channels[change.name]
		if ch == nil {
			continue
		}
		switch in, out := c.addedAndRemovedMessages(ch, change); ch.role {
		case inNetwork:
			t.came = append(t.came, in...)
			t.went = append(t.went, out...)
			t.lost = append(t.lost, c.newlyLostMessages(ch, change)...)
		case inBuffer:
			t.queued = append(t.queued, in...)
		case wasLost:
			t.lost = append(t.lost, in...)
		case wasRead:
			if ch.isStore { // a vote for itself may never have been sent
				wasSent := c.newNetworkLookup(before())
				in = slices.DeleteFunc(in, func(l channelMessage) bool { _, ok := wasSent(l); return !ok })
			}
			t.read = append(t.read, in...)
		}
	}
	// A message that only moves to another channel has neither come nor gone.
	came := subtractMessages(t.came, t.went)
	t.went = subtractMessages(t.went, t.came)
	t.came = came
	return t
}

// faultFromCounter returns "Drop" or "Duplicate" if a step changes a counter of that fault, or else "".
// Specifications use such counters to bound their faults, and often have a single action for all faults.
func (c *processLayout) faultFromCounter(changes []change) string {
	for _, outer := range changes {
		parts := []change{outer}
		if outer.after.Kind == value.Record && !c.isPerProcess[outer.name] {
			parts = changedParts(outer.before, outer.after)
		}
		for _, part := range parts {
			if part.after.Kind != value.Number || part.after.Text == "0" {
				continue
			}
			switch {
			case duplicatingName.MatchString(part.name):
				return "Duplicate"
			case lossCounter.MatchString(part.name):
				return "Drop"
			}
		}
	}
	return ""
}

// newlyLostMessages returns the messages that a step marks as lost in a bag.
func (c *processLayout) newlyLostMessages(ch *channel, change change) []channelMessage {
	if !ch.marksLosses {
		return nil
	}
	came, _ := c.addedAndRemovedEntries(ch, change)
	var lost []channelMessage
	for _, l := range came {
		if l.mark == lostMark {
			l.mark = ""
			lost = append(lost, l)
		}
	}
	return lost
}

// interpretStep returns the process that takes a step, or noProcess, and what happens to messages
// in it. changes and the variables before the step must be unpacked.
func (c *processLayout) interpretStep(action Action, changes []change, before func() []Var) (actor string, transits []engine.Transit) {
	m := stateStep{action, changes, before}
	t := c.collectChannelTraffic(m.changes, m.before)
	m.action.Name = cmp.Or(c.faultFromCounter(m.changes), m.action.Name)
	wasSent := func(channelMessage) (channelMessage, bool) { return channelMessage{}, false }
	if len(t.lost)+len(t.read) > 0 || duplicatingName.MatchString(m.action.Name) {
		wasSent = c.newNetworkLookup(m.before())
	}
	for _, l := range subtractMessages(t.lost, t.came) {
		if _, ok := wasSent(l); !ok { // it is lost as it is sent
			t.came = append(t.came, l)
		}
	}
	actor = c.findActor(m, slices.Concat(t.came, t.queued), slices.Concat(t.went, t.read))
	add := func(l channelMessage, phase engine.Phase, id string) {
		transit := newTransit(l, phase)
		transit.ID = id
		transits = append(transits, slices.Repeat([]engine.Transit{transit}, min(l.copies, maxCopies))...)
	}
	senders := map[string]bool{}
	for _, l := range t.came {
		senders[l.from] = true
	}
	noted := slices.Concat(t.lost, t.read)
	receipts := sync.OnceValue(func() receiptEvidence { return c.newReceiptEvidence(m, actor) })
	for _, l := range slices.Concat(subtractMessages(t.went, withNetworkReceivers(noted, wasSent)), c.messagesReadInPlace(m, actor, t)) {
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
		} else if l.from == "" && actor != noProcess && actor != l.to {
			l.from = actor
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
func withNetworkReceivers(letters []channelMessage, wasSent func(channelMessage) (channelMessage, bool)) []channelMessage {
	letters = slices.Clone(letters)
	for i, l := range letters {
		if sent, ok := wasSent(l); ok {
			letters[i].to = sent.to
		}
	}
	return letters
}

// phaseOfRemovedMessage returns what has become of a message that an action takes from the network.
func phaseOfRemovedMessage(l channelMessage, actor, action string) engine.Phase {
	isFault := losingName.MatchString(action) || (faultName.MatchString(action) && !receivingName.MatchString(action))
	isForActor := actor != noProcess && (l.to == actor || l.to == "")
	switch {
	case isFault && !discardingName.MatchString(action):
		return engine.Lost
	case !isFault && isForActor:
		return engine.Received
	}
	return engine.Discarded
}

// messagesInFlight returns the messages in the network of a state.
func (c *processLayout) messagesInFlight(vars []Var) (all []engine.Transit) {
	for _, v := range vars {
		if ch := c.channels[v.Name]; ch != nil && ch.role == inNetwork {
			letters, _ := c.messagesInChannel(ch, v.Value)
			for _, l := range letters {
				t := newTransit(l, engine.Sent)
				t.From = c.processKey(t.From)
				t.To = c.processKey(t.To)
				t.ID = l.id()
				all = append(all, slices.Repeat([]engine.Transit{t}, min(l.copies, maxCopies))...)
			}
		}
	}
	return all
}

// newNetworkLookup returns a function that finds a message in the network of a state, also as a
// broadcast.
func (c *processLayout) newNetworkLookup(vars []Var) func(channelMessage) (channelMessage, bool) {
	var all []channelMessage
	var ids []value.Value
	for _, v := range vars {
		if ch := c.channels[v.Name]; ch != nil && ch.role == inNetwork {
			letters, _ := c.messagesInChannel(ch, v.Value)
			for _, l := range letters {
				all = append(all, l)
				ids = append(ids, l.identityValue())
			}
		}
	}
	index := value.NewIndex(ids)
	return func(l channelMessage) (channelMessage, bool) {
		for _, l.to = range []string{l.to, ""} {
			if at := index.Find(l.identityValue(), -1); at >= 0 {
				return all[at], true
			}
		}
		return channelMessage{}, false
	}
}

// knownTransits returns the transits whose sender and receiver are both processes.
func (c *processLayout) knownTransits(transits []engine.Transit) (known []engine.Transit) {
	for _, t := range transits {
		if c.has(t.From) && c.has(t.To) {
			known = append(known, t)
		}
	}
	return known
}

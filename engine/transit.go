package engine

import (
	"cmp"
	"fmt"
	"slices"
)

// Phase says what a step does with a message.
type Phase int8

// The phases of a message.
const (
	Sent       Phase = iota // it enters the network
	Received                // its receiver takes or reads it
	Discarded               // it leaves the network, and nobody is known to have received it
	Lost                    // a fault removes it from the network
	Duplicated              // the network makes a copy of it
	Delivered               // it is sent and received in one step, as with [Recorder.Message]
)

var phaseNames = [...]string{"sent", "received", "discarded", "lost", "duplicated", "delivered"}

// String returns the name of the phase in lower case.
func (p Phase) String() string {
	if p < 0 || int(p) >= len(phaseNames) {
		return fmt.Sprintf("phase %d", p)
	}
	return phaseNames[p]
}

// Arrives reports whether the receiver has the message after this phase.
func (p Phase) Arrives() bool { return p == Received || p == Delivered }

// Vanishes reports whether the message leaves the network without arriving.
func (p Phase) Vanishes() bool { return p == Lost || p == Discarded }

// Transit is a message that enters or leaves a network. From or To is empty if it is not known.
type Transit struct {
	Message
	Phase Phase
	Label string // a short name for arrows, such as its type; empty: Text
	ID    string // identifies the message in all its phases, and its copies; if empty, Message does

	position int32  // the number of Effects.Messages that were recorded before it
	start    int32  // the step that sent it, or 0 if no step of the run did
	copy     copyID // the copy that it adds to or removes from the network; zero if none
}

// copyID identifies one copy of a message by the transit that has added it to the network.
type copyID struct{ step, index int32 }

// Transit records that a message enters or leaves a network. A model calls it once with [Sent], and
// later with [Received], [Lost] or [Discarded]. [Duplicated] adds a copy, which must later be
// removed by a call of its own. Equal copies are removed in the order in which they were sent.
func (r *Recorder) Transit(t Transit) {
	if r != nil {
		t.position = int32(len(r.effects.Messages))
		r.effects.Transits = append(r.effects.Transits, t)
	}
}

// Actor records which component takes the step. It is for an event that several components can take.
func (r *Recorder) Actor(component string) {
	if r != nil {
		r.effects.Actor = component
	}
}

// linkTransitsToSends notes in each [Transit] which step sent its message, from the step numbered
// first onwards. It does not modify earlier steps, which other traces may share.
func (t Trace) linkTransitsToSends(first int) {
	if !slices.ContainsFunc(t.Steps[first:], func(s Step) bool { return len(s.Effects.Transits) > 0 }) {
		return
	}
	net := network{}
	for _, transit := range t.initialTransits() {
		net.applyTransit(transit, transit.copy)
	}
	for n := range t.Steps {
		transits := t.Steps[n].Effects.Transits
		for i := range transits {
			paired := net.applyTransit(transits[i], copyID{int32(n), int32(i)})
			if n >= first {
				transits[i] = paired
			}
		}
	}
}

// initialTransits returns the messages that are in flight in the first state of the system.
func (t Trace) initialTransits() []Transit {
	m, ok := t.Machine.(interface{ messagesInFlight(State) []Transit })
	if !ok {
		return nil
	}
	first := 0
	if Before(t.Machine) {
		first = slices.IndexFunc(t.Steps, func(s Step) bool { return s.Event >= 0 && s.Happened() })
		if first < 0 {
			return nil
		}
	}
	all := slices.Clone(m.messagesInFlight(t.Steps[first].State))
	for i := range all {
		all[i].Phase = Sent
		all[i].Label = cmp.Or(all[i].Label, all[i].Text)
		all[i].copy = copyID{index: int32(i + 1)}
	}
	return all
}

func (c *compiled[S]) messagesInFlight(state State) []Transit {
	if c.model.InFlight == nil {
		return nil
	}
	s := state.(S)
	defer repanicWithName(func() string { return "the messages in flight" })
	return c.model.InFlight(&s)
}

// A network holds the copies of each message that are in flight.
type network map[Message]*messageCopies

type messageCopies struct {
	waiting []sentCopy // the oldest first
	last    sentCopy   // the latest one sent, for a message that is read more than once
}

type sentCopy struct {
	copy  copyID
	start int32
	from  string
}

// applyTransit adds t's message to net if it is sent or duplicated, and removes its oldest copy if
// it is received, lost or discarded. It returns t with that copy, the sending step and the sender
// filled in. The position at is t's step in the run, and its index there.
func (net network) applyTransit(t Transit, at copyID) Transit {
	if t.Phase == Delivered {
		t.start = at.step
		return t
	}
	id := t.Message
	if t.ID != "" {
		id = Message{Text: t.ID}
	}
	c := net[id]
	if c == nil {
		c = &messageCopies{}
		net[id] = c
	}
	s := sentCopy{start: c.last.start, from: c.last.from}
	switch {
	case t.Phase == Sent:
		s = sentCopy{at, at.step, t.From}
		c.waiting = append(c.waiting, s)
		c.last = s
	case t.Phase == Duplicated:
		s.copy = at
		c.waiting = append(c.waiting, s)
	case len(c.waiting) > 0:
		s = c.waiting[0]
		c.waiting = c.waiting[1:]
	}
	t.copy = s.copy
	t.start = s.start
	t.From = cmp.Or(t.From, s.from)
	return t
}

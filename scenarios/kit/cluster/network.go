package cluster

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/scenarios/kit"
)

// linkOfEvent returns the link of a network event. The event's first argument is the receiver, on whose node
// the event is shown. The second argument is the sender. The third, if there is one, is a position on the
// link.
func linkOfEvent(at engine.At) link { return linkOf(at[1], at[0]) }

func (b *builder[N, M, G]) addNetwork() {
	if b.Receive == nil {
		return
	}
	receive := b.linkAction("receive", "d", "{0} receives a message from {1}", "%[1]s receives “%[3]s” from %[2]s", "")
	receive.Fair = true
	receive.Group = engine.GroupLog
	receive.Sign = ""
	receive.Unless = func(s *State[N, M, G], at engine.At) engine.Reason {
		if s.down[at[0]] {
			return engine.Because(isDown)
		}
		return requireMessage(s, at)
	}
	b.addAction(receive, func(t Turn[N, M, G]) {
		first, _ := t.findMessagesOn(linkOf(t.Arg, t.I))
		b.Receive(t, t.Arg, t.takeMessage(first, engine.Received))
	}, func(at engine.At) engine.Facts { return running<<at[0] | carrying<<linkOfEvent(at) })
	b.addLosses()
	b.addDuplicates()
	b.addReorders()
}

// linkAction returns a fault with one event for each link. sentence is a format string whose arguments are the
// receiver, the sender and the message.
func (b *builder[N, M, G]) linkAction(name, key, label, sentence, absent string) engine.Action[State[N, M, G]] {
	says := func(s *State[N, M, G], at engine.At) engine.Words {
		first, _ := s.findMessagesOn(linkOfEvent(at))
		head, _ := splitDetail(pageText(s.inFlight.At(first + at[2]).message))
		return engine.Words{Sentence: fmt.Sprintf(sentence, b.Nodes[at[0]].Name, b.Nodes[at[1]].Name, head), Brief: name + " " + head}
	}
	return engine.Action[State[N, M, G]]{
		Name: name, Key: key, Label: label, Each: engine.Pairs(b.Nodes), Group: engine.GroupEnvironment, Sign: engine.Fault,
		Absent: func(at engine.At) string {
			return cmp.Or(b.missingNodeReason(at[0]), b.missingNodeReason(at[1]), absent)
		},
		Says: says,
	}
}

func requireMessage[N, M, G comparable](s *State[N, M, G], at engine.At) engine.Reason {
	_, n := s.findMessagesOn(linkOfEvent(at))
	if n > 0 && n <= at[2] {
		return engine.Because("the link has only {0|message|messages}", int(n))
	}
	return kit.Require(n > 0, "no message is on its way")
}

// faultGuard returns the guard of a fault that needs a message, and whose bound must not be reached.
func (b *builder[N, M, G]) faultGuard(f fault) func(*State[N, M, G], engine.At) engine.Reason {
	return func(s *State[N, M, G], at engine.At) engine.Reason {
		return cmp.Or(requireMessage(s, at), b.requireBound(s, f))
	}
}

func (b *builder[N, M, G]) addLosses() {
	missesWhileDown := b.bounds.has(crashes) && !b.Connections
	if !b.bounds.has(losses) && !missesWhileDown {
		return
	}
	absent := kit.Only(!missesWhileDown || b.bounds[crashes] == 0, b.bounds.absenceReason(losses))
	lose := b.linkAction("lose", "l", "a message from {1} to {0} is lost", "“%[3]s” from %[2]s to %[1]s is lost", absent)
	lose.Unless = func(s *State[N, M, G], at engine.At) engine.Reason {
		if why := requireMessage(s, at); !why.Well() || s.down[at[0]] {
			return why
		}
		return b.requireBound(s, losses)
	}
	lose.Do = func(s *State[N, M, G], at engine.At, r *engine.Recorder) {
		if !s.down[at[0]] {
			s.used[losses]++
		}
		first, _ := s.findMessagesOn(linkOfEvent(at))
		b.newTurn(s, at, r).takeMessage(first, engine.Lost)
	}
	b.addAction(lose, nil, func(at engine.At) engine.Facts { return carrying << linkOfEvent(at) })
}

func (b *builder[N, M, G]) addDuplicates() {
	if !b.bounds.has(duplicates) {
		return
	}
	label := "a message from {1} to {0} is duplicated"
	sentence := "“%[3]s” from %[2]s to %[1]s is duplicated"
	duplicate := b.linkAction("duplicate", "u", label, sentence, b.bounds.absenceReason(duplicates))
	duplicate.Unless = b.faultGuard(duplicates)
	duplicate.Do = func(s *State[N, M, G], at engine.At, r *engine.Recorder) {
		s.used[duplicates]++
		first, n := s.findMessagesOn(linkOfEvent(at))
		t := b.newTurn(s, at, r)
		e := s.inFlight.At(first)
		t.insertMessage(first, n, e)
		t.recordTransit(e, engine.Duplicated)
	}
	b.addAction(duplicate, nil, func(at engine.At) engine.Facts { return carrying<<linkOfEvent(at) | withinBound<<duplicates })
}

func (b *builder[N, M, G]) addReorders() {
	if !b.bounds.has(reorders) {
		return
	}
	label := "message {2} from {1} to {0} overtakes the older ones"
	sentence := "“%[3]s” from %[2]s to %[1]s overtakes the older messages"
	reorder := b.linkAction("reorder", "o", label, sentence, b.bounds.absenceReason(reorders))
	var positions []engine.Arg
	for i := int8(1); i < b.env.linkCapacity; i++ {
		positions = append(positions, engine.Arg{Name: fmt.Sprint(i + 1), Short: fmt.Sprint(i + 1), N: i})
	}
	reorder.Each = crossWithArgs(reorder.Each, positions)
	reorder.Unless = b.faultGuard(reorders)
	reorder.Do = func(s *State[N, M, G], at engine.At, _ *engine.Recorder) {
		s.used[reorders]++
		first, _ := s.findMessagesOn(linkOfEvent(at))
		s.inFlight.Insert(first, s.inFlight.Take(first+at[2]))
	}
	b.addAction(reorder, nil, func(at engine.At) engine.Facts { return carrying<<linkOfEvent(at) | withinBound<<reorders })
}

// initialTransits lists the messages that Init has sent.
func (b *builder[N, M, G]) initialTransits(s *State[N, M, G]) (all []engine.Transit) {
	for _, e := range s.inFlight.Items() {
		all = append(all, e.toTransit(b.Nodes, engine.Sent))
	}
	return all
}

// findReceivers reports for each node whether a message can ever be on its way to it. It searches a limited
// number of states. Unless that search covers the whole setup, every node counts as a receiver.
func (b *builder[N, M, G]) findReceivers(start State[N, M, G]) (receives [MaxNodes]bool) {
	const maxStates = 2000
	seen := map[State[N, M, G]]bool{start: true}
	queue := []State[N, M, G]{start}
	panicked := engine.CatchPanic(func() {
		for ; len(queue) > 0 && len(seen) <= maxStates && slices.Contains(receives[:b.Size], false); queue = queue[1:] {
			for _, e := range queue[0].inFlight.Items() {
				receives[e.link.to()] = true
			}
			for _, next := range b.successors(queue[0]) {
				if !seen[next] {
					seen[next] = true
					queue = append(queue, next)
				}
			}
		}
	})
	for i := range receives {
		receives[i] = receives[i] || panicked != nil || len(queue) > 0
	}
	return receives
}

func (b *builder[N, M, G]) successors(s State[N, M, G]) (all []State[N, M, G]) {
	for _, a := range b.actions {
		for _, args := range a.Each {
			var at engine.At
			for i, arg := range args {
				at[i] = arg.N
			}
			if (a.Absent == nil || a.Absent(at) == "") && a.Unless(&s, at).Well() {
				all = append(all, s)
				a.Do(&all[len(all)-1], at, nil)
			}
		}
	}
	return all
}

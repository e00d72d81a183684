package compare

import "interleave/engine"

// Breaks returns the first step of a run at which a promised property is violated, or -1. An empty name stands for
// any property. A liveness property counts as violated only in a trace from [engine.Trace.Ended].
func Breaks(t engine.Trace, property string) int {
	for n := range t.Steps {
		for _, v := range t.Steps[n].Verdicts {
			if v.Defect() && (property == "" || v.Property == property) {
				return n
			}
		}
	}
	return -1
}

// Lost returns the steps of now whose event can no longer happen. A step that does not happen counts only if its
// event happens more often in before than in now.
func Lost(before, now engine.Trace) []int {
	happened := map[int]int{}
	for _, s := range before.Steps[1:] {
		if s.Happened() {
			happened[s.Event]++
		}
	}
	for _, s := range now.Steps[1:] {
		if s.Happened() {
			happened[s.Event]--
		}
	}
	var lost []int
	for n := 1; n <= now.Len(); n++ {
		if s := now.Steps[n]; !s.Happened() && happened[s.Event] > 0 {
			happened[s.Event]--
			lost = append(lost, n)
		}
	}
	return lost
}

// Move is one event moved to another place of a schedule.
type Move struct {
	From, To int // steps, from 1
	Schedule engine.Schedule
	Lost     int // events that no longer happen
	Breaks   int // the first step that violates another promised property, or -1
}

// Distance returns by how many places the event was moved.
func (m Move) Distance() int { return max(m.From-m.To, m.To-m.From) }

// Moves returns the smallest moves of a single event that keep a run from violating a property. A move is smaller
// if fewer events become impossible, and then if its distance is shorter. Moves that violate another property are
// included only if they are smaller than every move that violates nothing. They then come first.
//
// It calls more before each replay. If that returns false, whole is false, and smaller moves may
// exist.
func Moves(t engine.Trace, property string, more func() bool) (best []Move, whole bool) {
	schedule := scheduleOf(t)
	var other, nothing []Move
	for d := 1; d < len(schedule); d++ {
		for from := 1; from <= len(schedule); from++ {
			for _, to := range []int{from - d, from + d} {
				if to < 1 || to > len(schedule) {
					continue
				}
				if d == 1 && to < from {
					// Moving an event back by one equals moving its neighbour forward.
					continue
				}
				if !more() {
					return preferHarmlessMoves(other, nothing), false
				}
				m := Move{From: from, To: to, Schedule: withEventMoved(schedule, from, to)}
				now := engine.Replay(t.Machine, m.Schedule).Ended()
				if Breaks(now, property) >= 0 {
					continue
				}
				m.Lost = len(Lost(t, now))
				m.Breaks = Breaks(now, "")
				if m.Breaks < 0 {
					nothing = keepSmallestMoves(nothing, m)
				} else {
					other = keepSmallestMoves(other, m)
				}
			}
		}
		if len(nothing) > 0 && nothing[0].Lost == 0 {
			break // no later move can be smaller
		}
	}
	return preferHarmlessMoves(other, nothing), true
}

// keepSmallestMoves returns the smallest among m and all, whose moves are equally small. The caller
// must offer moves in order of growing distance.
func keepSmallestMoves(all []Move, m Move) []Move {
	switch {
	case len(all) == 0 || m.Lost < all[0].Lost:
		return []Move{m}
	case m.Lost == all[0].Lost && m.Distance() == all[0].Distance():
		return append(all, m)
	}
	return all
}

// preferHarmlessMoves joins two lists of moves: other violates another property, and nothing violates none. It
// leaves out other if the moves in nothing are at least as small.
func preferHarmlessMoves(other, nothing []Move) []Move {
	if len(other) == 0 || len(nothing) == 0 {
		return append(other, nothing...)
	}
	losesFewer := nothing[0].Lost < other[0].Lost
	isAsNear := nothing[0].Lost == other[0].Lost && nothing[0].Distance() <= other[0].Distance()
	if losesFewer || isAsNear {
		return nothing
	}
	return append(other, nothing...)
}

func scheduleOf(t engine.Trace) engine.Schedule {
	var all engine.Schedule
	for n := 1; n <= t.Len(); n++ {
		all = append(all, t.Event(n).Event)
	}
	return all
}

// withEventMoved returns a copy of a schedule in which the event of step from is at step to.
func withEventMoved(s engine.Schedule, from, to int) engine.Schedule {
	e := s[from-1]
	rest := append(s[:from-1:from-1], s[from:]...)
	return append(append(rest[:to-1:to-1], e), rest[to-1:]...)
}

// Given describes the result of giving one component another version.
type Given struct {
	Switch engine.Switch
	Choice engine.Option
	Setup  engine.Setup
	Lost   int // events that no longer happen
	Breaks int // the first step that violates another promised property, or -1
}

// OneVersion returns each way to give one component another version so that the schedule does not
// break a property.
func OneVersion(t engine.Trace, setup engine.Setup, property string) []Given {
	var all []Given
	for _, sw := range setup.Scenario().Switches {
		if !sw.Version || sw.Absent != nil && sw.Absent(setup) != "" {
			continue
		}
		for _, o := range sw.Choices {
			other, err := setup.With(engine.Assignment{Key: sw.Key, Choice: o.Key})
			if err != nil || other == setup {
				continue
			}
			now := engine.Replay(other.Machine(), scheduleOf(t)).Ended()
			if Breaks(now, property) < 0 {
				all = append(all, Given{sw, o, other, len(Lost(t, now)), Breaks(now, "")})
			}
		}
	}
	return all
}

// Swaps tries each swap of two adjacent, different events. all is the number of swaps, and still the number after
// which the property is still violated. more and whole are as for [Moves].
func Swaps(t engine.Trace, property string, more func() bool) (still, all int, whole bool) {
	schedule := scheduleOf(t)
	for n := 1; n < len(schedule); n++ {
		if schedule[n-1] == schedule[n] {
			continue
		}
		if !more() {
			return still, all, false
		}
		all++
		if Breaks(engine.Replay(t.Machine, withEventMoved(schedule, n, n+1)).Ended(), property) >= 0 {
			still++
		}
	}
	return still, all, true
}

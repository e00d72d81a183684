package analysis

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/internal/yield"
)

// maxDetours is the number of states from which an order that ends well is tried, in each of two passes.
const maxDetours = 400

// Escape is an order that ends without harm. The zero value means that none is known.
type Escape struct {
	From     int             // it shares the steps up to this one with the run; the next one decides the harm
	Schedule engine.Schedule // from the start to its end
}

// detour is a few events that are taken in place of the deciding step.
type detour struct {
	node
	failing uint64
	moves   []move // from the last shared step, which comes first
}

// deciding returns the step after which the first harm could not be avoided, or -1.
func (f *Forecast) deciding() int {
	if f.Marks.Decided >= 0 {
		return f.Marks.Decided
	}
	return f.Marks.Harm
}

// findEscape returns the shortest detour after which the tail does no harm. If the deciding event
// comes from outside, such as a crash, it prefers an order in which that still happens.
func (f *Forecast) findEscape(s *search) Escape {
	from := f.deciding() - 1
	if from < 0 {
		return Escape{}
	}
	shared := &f.Trace.Steps[from]
	start := detour{node{shared.State, s.metAlong(f.Trace)[from]}, s.quiet.Failing(shared.State), []move{{shared.Event, shared.State}}}
	var moves []move
	found := false
	if event := f.Trace.Steps[from+1].Event; !s.events[event].Fair {
		moves, found = s.findDetour(start, s.eventsWithoutFaults(), []int{event})
	}
	if !found {
		moves, found = s.findDetour(start, s.turn(-1), nil)
	}
	if !found || from+len(moves) > address.MaxEvents {
		return Escape{}
	}
	schedule := slices.Clone(f.Schedule[:from])
	for _, m := range moves {
		schedule = append(schedule, s.events[m.event].Event)
	}
	ended := newForecast(f.Setup, engine.Replay(f.Trace.Machine, schedule), schedule)
	if ended.Marks.Harm >= 0 || ended.Trace.Len() > address.MaxEvents {
		return Escape{}
	}
	return Escape{from, ended.Schedule}
}

// eventsWithoutFaults returns the fair events, and then the others that are no fault.
func (s *search) eventsWithoutFaults() []int {
	all := slices.Clone(s.turn(-1))
	for i, e := range s.events {
		if !e.Fair && e.Absent == "" && e.Sign != engine.Fault {
			all = append(all, i)
		}
	}
	return all
}

// findDetour searches breadth first for some of the events, after which the event in last (if there
// is one) and the tail do no harm.
func (s *search) findDetour(start detour, events, last []int) ([]move, bool) {
	queue, seen := []detour{start}, map[node]bool{start.node: true}
	for i := 0; i < len(queue) && i < maxDetours && !yield.Stopped(s.ctx); i++ {
		ends := queue[i : i+1]
		if last != nil {
			ends = s.extend(queue[i], last)
		}
		if len(ends) > 0 && s.endsWell(ends[0]) {
			return ends[0].moves[1:], true
		}
		for _, next := range s.extend(queue[i], events) {
			if !seen[next.node] && (last != nil || s.visits[next.node].fate != doomed) {
				seen[next.node], queue = true, append(queue, next)
			}
		}
	}
	return nil, false
}

// extend returns a longer detour for each of the events that can happen and does no harm.
func (s *search) extend(d detour, events []int) (all []detour) {
	for _, m := range s.successors(d.state, events) {
		if to, failing, isHarmless := s.follow(d.node, d.failing, m); isHarmless {
			all = append(all, detour{to, failing, append(slices.Clip(d.moves), m)})
		}
	}
	return all
}

// endsWell reports whether the tail after a detour does no harm.
func (s *search) endsWell(d detour) bool {
	tail, stop, loop := s.walk(slices.Clone(d.moves[len(d.moves)-1:]))
	unmet := d.failing
	for i, m := range tail {
		var isHarmless bool
		if d.node, d.failing, isHarmless = s.follow(d.node, d.failing, m); !isHarmless {
			return false
		}
		if i < len(tail)-loop {
			unmet = d.failing
		}
		unmet &= d.failing
	}
	return stop != AtBound && s.accepts(&component{unmet: unmet & s.needed &^ d.met}, d.node)
}

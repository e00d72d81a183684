package explore

import (
	"context"
	"slices"

	"interleave/engine"
	"interleave/engine/internal/yield"
	"interleave/engine/pages"
)

// contextCheckInterval is how many states are processed between two checks of a context.
const contextCheckInterval = 4096

// noPosition stands for no state, and for one that was not visited yet.
const noPosition = ^uint32(0)

// excluded is the position of a visited state that is not in the subgraph.
const excluded = noPosition - 1

// A subgraph is the part of the state graph that schedules reach before they meet a property. For a
// property that must be met again, it is every state that does not meet it. With holding, it is the
// part in which an always-property is never broken.
type subgraph struct {
	space    engine.Space
	property int
	again    bool
	holding  bool     // it is the part in which the property holds, and not the one that has not met it
	fairs    []int    // the events that cannot be left out for ever
	order    []uint32 // its states, as a breadth-first search comes to them
	position []uint32 // for each state, its index in order, or excluded or noPosition
	back     []uint64 // a bit for each position to which an edge leads from the same or a higher one
	from     []uint32 // for each position, the position that it was reached from
	enabled  []int    // scratch
	owed     []int    // scratch
}

func newUnmetSubgraph(s *search, property int) *subgraph {
	u := &subgraph{space: s.space, property: property, fairs: engine.Fair(s.machine.Events())}
	u.again = s.machine.Check(s.space.State(0))[property].Again
	return u
}

// collectStates fills the subgraph. It returns the first state in which a schedule may stop for
// good, or -1. ok is false if ctx ends first.
func (u *subgraph) collectStates(ctx context.Context) (stop int, ok bool) {
	size := u.space.Len()
	u.position, u.order, u.from = pages.Make[uint32](size), pages.Make[uint32](size)[:0], pages.Make[uint32](size)[:0]
	for n := range u.position {
		u.position[n] = noPosition
	}
	u.back = make([]uint64, (size+63)/64)
	u.visit(0, noPosition)
	for n := 1; u.again && n < u.space.Len(); n++ {
		if n%contextCheckInterval == 0 && yield.Stopped(ctx) {
			return -1, false
		}
		u.visit(uint32(n), noPosition)
	}
	stop = -1
	for i := 0; i < len(u.order); i++ {
		if i%contextCheckInterval == 0 && yield.Stopped(ctx) {
			return -1, false
		}
		n := int(u.order[i])
		if !u.isExpanded(n) {
			continue
		}
		if stop < 0 && u.space.Idle(n) {
			stop = n
		}
		for _, to := range u.space.Targets(n) {
			if u.position[to] == noPosition {
				u.visit(to, uint32(i))
			}
			if at := u.position[to]; at <= uint32(i) {
				u.back[at/64] |= 1 << (at % 64)
			}
		}
	}
	return stop, true
}

// visit adds a newly reached state to the subgraph, or marks it as excluded.
func (u *subgraph) visit(n, from uint32) {
	if u.space.Fails(int(n), u.property) == u.holding {
		u.position[n] = excluded
		return
	}
	u.position[n] = uint32(len(u.order))
	u.order, u.from = append(u.order, n), append(u.from, from)
}

// isExpanded reports whether the successors of state n are known. In an incomplete search, those of
// the last states are not.
func (u *subgraph) isExpanded(n int) bool { return n < u.space.Expanded() }

// finishAt returns how a schedule ends that stops for good in state n.
func (u *subgraph) finishAt(n int) Finish {
	if len(u.space.Targets(n)) == 0 {
		return DeadEnd
	}
	return Standstill
}

// pathTo returns a shortest list of events that leads to state n. It stays in the subgraph, unless
// the property must be met again and again.
func (u *subgraph) pathTo(n int) []int {
	events := []int{}
	if u.again {
		for n > 0 {
			var event int
			n, event = u.space.Parent(n)
			events = append(events, event)
		}
		slices.Reverse(events)
		return events
	}
	for at := u.position[n]; u.from[at] != noPosition; at = u.from[at] {
		events = append(events, u.eventBetween(u.order[u.from[at]], u.order[at]))
	}
	slices.Reverse(events)
	return events
}

// eventBetween returns the first event that leads from a state to another one.
func (u *subgraph) eventBetween(from, to uint32) int {
	u.enabled = u.space.Enabled(int(from), u.enabled[:0])
	return u.enabled[slices.Index(u.space.Targets(int(from)), to)]
}

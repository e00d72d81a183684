package explore

import (
	"context"
	"slices"

	"interleave/engine"
	"interleave/engine/internal/yield"
)

// findSafeContinuation returns a schedule from step n of t that keeps property, meets the
// reachable-properties not yet met, and ends at rest or, if round is true, at the start of a fair
// loop. ok is false if none was found. r says how much was searched.
func findSafeContinuation(
	ctx context.Context, t engine.Trace, n int, property string, o Options,
) (way engine.Schedule, round, ok bool, r Result) {
	o.From = t.Steps[n].State
	o.Distances = true // Distances makes the search store edges
	var s *search
	defer func() {
		if f := engine.Failed(recover()); f != nil {
			r = s.failedResult(f, t.Machine, o)
		}
	}()
	s = newSearch(t.Machine, o)
	r = s.findStates(ctx)
	c := continuationSearch{search: s, invariant: -1}
	for i, v := range t.Steps[n].Verdicts {
		switch {
		case v.Property == property:
			c.invariant = i
		case v.Kind == engine.KindReachable && v.Outcome == engine.NotReached && !v.Unpromised && len(c.toReach) < MostOpen:
			c.toReach = append(c.toReach, i)
		}
	}
	way, round, ok = c.findContinuation(ctx)
	if !ok && s.checkInterrupted(ctx, &r) {
		r.Complete = false // such a schedule may still exist
	}
	s.space.Free()
	return way, round, ok, r
}

// A continuationSearch explores the schedules that keep a property, and tracks which
// reachable-properties each has met.
type continuationSearch struct {
	*search
	invariant int   // property that must hold
	toReach   []int // properties that must be met
	from      []int32
	queue     []int32
}

// findContinuation returns a shortest schedule that keeps the property s.invariant, meets all of
// s.toReach, and ends where no fair event is enabled. Failing that, it returns one that ends on a
// fair loop, and repeats is true. ok is false if it finds neither, or ctx ends first.
func (s *continuationSearch) findContinuation(ctx context.Context) (way engine.Schedule, repeats, ok bool) {
	if s.space.Fails(0, s.invariant) {
		return nil, false, false
	}
	if way, ok = s.shortestScheduleTo(ctx, s.space.Idle); ok {
		return way, false, true
	}
	g := subgraphOfUnmetProperty(s.search, s.invariant)
	g.recurring = false
	g.whileHolds = true
	if _, ok = g.collectStates(ctx); !ok {
		return nil, false, false
	}
	onCycle := map[uint32]bool{}
	all := noPosition
	ok = g.forEachCycle(ctx, &all, func(c component, members []uint32) {
		if !c.isFair(members) {
			return
		}
		for _, at := range members {
			onCycle[g.order[at]] = true
		}
	})
	if !ok || len(onCycle) == 0 {
		return nil, false, false
	}
	way, ok = s.shortestScheduleTo(ctx, func(n int) bool { return onCycle[uint32(n)] })
	return way, true, ok
}

// shortestScheduleTo returns a shortest schedule that keeps the property s.invariant, meets all of
// s.toReach, and ends in a state that the given function accepts. It returns false if it finds none
// or ctx ends.
func (s *continuationSearch) shortestScheduleTo(ctx context.Context, end func(n int) bool) (engine.Schedule, bool) {
	bits := len(s.toReach)
	all := int32(1)<<bits - 1
	s.from = slices.Repeat([]int32{-1}, s.space.Len()<<bits)
	s.queue = s.queue[:0]
	start := s.encodeNode(0, 0)
	s.from[start] = start
	s.queue = append(s.queue, start)
	for i := 0; i < len(s.queue); i++ {
		if i%contextCheckInterval == 0 && yield.Stopped(ctx) {
			return nil, false
		}
		at := s.queue[i]
		n := int(at >> bits)
		if n >= s.space.Expanded() {
			continue // what follows it is not known
		}
		if at&all == all && end(n) {
			return s.scheduleToNode(at), true
		}
		for _, to := range s.space.Targets(n) {
			if s.space.Fails(int(to), s.invariant) {
				continue
			}
			if next := s.encodeNode(int(to), at&all); s.from[next] < 0 {
				s.from[next] = at
				s.queue = append(s.queue, next)
			}
		}
	}
	return nil, false
}

// encodeNode packs state n and a set of met properties, with bit i for s.toReach[i], into one
// number. The set is the given bit mask, plus the properties that n meets.
func (s *continuationSearch) encodeNode(n int, before int32) int32 {
	for i, p := range s.toReach {
		if before&(1<<i) == 0 && !s.space.Fails(n, p) {
			before |= 1 << i
		}
	}
	return int32(n)<<len(s.toReach) | before
}

// scheduleToNode returns the events by which the last search reached the given node, a number from
// encodeNode.
func (s *continuationSearch) scheduleToNode(at int32) engine.Schedule {
	bits := len(s.toReach)
	var events engine.Schedule
	for s.from[at] != at {
		from := s.from[at]
		enabled := s.space.Enabled(int(from>>bits), nil)
		i := slices.Index(s.space.Targets(int(from>>bits)), uint32(at>>bits))
		events = append(events, s.machine.Events()[enabled[i]].Event)
		at = from
	}
	slices.Reverse(events)
	return events
}

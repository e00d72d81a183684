package explore

import (
	"context"

	"interleave/engine"
	"interleave/engine/internal/yield"
)

// computeDistances returns each state's distance to the nearest violation. If ctx ends or the
// memory limit is too low, it records that in r and returns nil.
func (s *search) computeDistances(ctx context.Context, r *Result) *Distances {
	const perState = 4 * 3 // bytes: distance, queue, where the edges begin
	if s.space.Bytes()+perState*int64(r.States)+4*int64(r.Transitions) > s.options.MaxMemory {
		r.Ended = Bounded
		r.Bound = BoundMemory
		return nil
	}
	back, ok := s.reverseEdges(ctx)
	if !ok {
		s.checkInterrupted(ctx, r)
		return nil
	}
	var bad []int
	for n := range s.space.Len() {
		if s.isViolation(n) {
			bad = append(bad, n)
		}
	}
	return &Distances{s.space, back.distancesTo(bad)}
}

// isViolation reports whether state n breaks a promised always-property.
func (s *search) isViolation(n int) bool {
	for i, p := range s.properties {
		if p.Kind == engine.KindAlways && !p.Unpromised && s.space.Fails(n, i) {
			return true
		}
	}
	return false
}

// A reverseGraph holds the edges of a search, grouped by their target.
type reverseGraph struct {
	begin []uint32 // for each state, where its predecessors begin in from
	from  []uint32
}

func (g reverseGraph) predecessors(n uint32) []uint32 { return g.from[g.begin[n]:g.begin[n+1]] }

// distancesTo returns, for each state, the number of events to the nearest of the given states, or
// -1 if there is no path.
func (g reverseGraph) distancesTo(to []int) []int32 {
	steps := make([]int32, len(g.begin)-1)
	for n := range steps {
		steps[n] = -1
	}
	queue := make([]uint32, 0, len(to))
	for _, n := range to {
		steps[n] = 0
		queue = append(queue, uint32(n))
	}
	for i := 0; i < len(queue); i++ {
		n := queue[i]
		for _, from := range g.predecessors(n) {
			if steps[from] < 0 {
				steps[from] = steps[n] + 1
				queue = append(queue, from)
			}
		}
	}
	return steps
}

// reverseEdges returns the reversed edges of the expanded states, or false if ctx ends first.
func (s *search) reverseEdges(ctx context.Context) (g reverseGraph, ok bool) {
	states := s.space.Len()
	g = reverseGraph{make([]uint32, states+1), make([]uint32, s.total.Transitions)}
	for n := range s.space.Expanded() {
		if n%contextCheckInterval == 0 && yield.Stopped(ctx) {
			return g, false
		}
		for _, to := range s.space.Targets(n) {
			g.begin[to]++
		}
	}
	sum := uint32(0)
	for n := range g.begin { // turn the counts into end positions; the next loop lowers them to beginnings
		sum += g.begin[n]
		g.begin[n] = sum
	}
	for n := range s.space.Expanded() {
		if n%contextCheckInterval == 0 && yield.Stopped(ctx) {
			return g, false
		}
		for _, to := range s.space.Targets(n) {
			g.begin[to]--
			g.from[g.begin[to]] = uint32(n)
		}
	}
	return g, true
}

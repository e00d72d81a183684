package explore

import (
	"context"

	"interleave/engine"
	"interleave/engine/internal/yield"
)

// Distances say how far each state of a complete search is from the nearest
// violation of an always-property.
type Distances struct {
	space engine.Space
	steps []int32 // of a state, by number; -1: no violation is reachable
}

// Of is the number of events to the nearest violation: 0 in a state that is
// one, -1 when none is reachable. known is false for a state that the search
// did not come to.
func (d *Distances) Of(s engine.State) (steps int, known bool) {
	n, known := d.space.Find(s)
	if !known {
		return 0, false
	}
	return int(d.steps[n]), true
}

// Bytes is the memory that the distances and their states take.
func (d *Distances) Bytes() int64 { return d.space.Bytes() + 4*int64(len(d.steps)) }

// distances follows the edges backwards from the violations. It gives nil when
// ctx ends or memory does not suffice.
func (s *search) distances(ctx context.Context, r *Result) *Distances {
	const perState = 4 * 3 // bytes: distance, queue, where the edges begin
	if s.space.Bytes()+perState*int64(r.States)+4*int64(r.Transitions) > s.options.MaxMemory {
		r.Ended, r.Bound = Bounded, BoundMemory
		return nil
	}
	back, ok := s.backwards(ctx)
	if !ok {
		s.interrupted(ctx, r)
		return nil
	}
	var bad []int
	for n := range s.space.Len() {
		if s.violates(n) {
			bad = append(bad, n)
		}
	}
	return &Distances{s.space, back.steps(bad)}
}

// violates reports whether a state breaks an always-property that is promised.
func (s *search) violates(n int) bool {
	for i, p := range s.properties {
		if p.Kind == engine.KindAlways && !p.Unpromised && s.space.Fails(n, i) {
			return true
		}
	}
	return false
}

// reversed is the edges by the state that they lead to.
type reversed struct {
	begin []uint32 // of a state: where its edges begin in from
	from  []uint32
}

func (b reversed) of(n uint32) []uint32 { return b.from[b.begin[n]:b.begin[n+1]] }

// steps are the numbers of edges from each state to the nearest of some; -1: no way
// leads there.
func (b reversed) steps(to []int) []int32 {
	steps := make([]int32, len(b.begin)-1)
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
		for _, from := range b.of(n) {
			if steps[from] < 0 {
				steps[from] = steps[n] + 1
				queue = append(queue, from)
			}
		}
	}
	return steps
}

// backwards turns the edges of the expanded states round.
func (s *search) backwards(ctx context.Context) (b reversed, ok bool) {
	states := s.space.Len()
	b = reversed{make([]uint32, states+1), make([]uint32, s.total.Transitions)}
	for n := range s.space.Expanded() {
		if n%patience == 0 && yield.Stopped(ctx) {
			return b, false
		}
		for _, to := range s.space.Targets(n) {
			b.begin[to]++
		}
	}
	sum := uint32(0)
	for n := range b.begin { // now where the edges end
		sum += b.begin[n]
		b.begin[n] = sum
	}
	for n := range s.space.Expanded() {
		if n%patience == 0 && yield.Stopped(ctx) {
			return b, false
		}
		for _, to := range s.space.Targets(n) {
			b.begin[to]--
			b.from[b.begin[to]] = uint32(n)
		}
	}
	return b, true
}

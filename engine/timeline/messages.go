package timeline

import (
	"fmt"
	"slices"

	"interleave/engine"
)

// laneHeight is the height of a lane in the units of its picture.
const laneHeight = 10

// findDeliveries keeps the first message that arrives in each step. A reply would cover its request.
func (r *Run) findDeliveries() {
	for n := 1; n <= r.trace.Len(); n++ {
		passages := r.trace.Passages(n)
		if i := slices.IndexFunc(passages, func(p engine.Passage) bool { return p.Phase.Arrives() }); i >= 0 {
			r.deliveries = append(r.deliveries, delivery{n, passages[i].From, passages[i].To})
		}
	}
}

type delivery struct {
	step     int
	from, to string
}

// messagePath returns the arrows between a lane and those above it, which are painted earlier. It leaves
// out an arrow that would touch the one before it.
func (l *layout) messagePath(r *row) (path []byte) {
	const apart = 5
	if l.history != nil || r.run != l.Tracks[0].Run {
		return nil
	}
	laneOf := func(node string) int { return slices.IndexFunc(l.rows, func(r *row) bool { return r.node == node }) }
	own, free := slices.Index(l.rows, r), 0
	for _, d := range r.run.deliveries {
		if d.step > l.lastVisible() {
			break
		}
		from, to, x := laneOf(d.from), laneOf(d.to), l.axis.units(d.step)
		hasTwoLanes := min(from, to) >= 0 && from != to
		if hasTwoLanes && max(from, to) == own && x >= free {
			path, free = appendArrow(path, x, from-own, to-own, r.run.tipGap(d)), x+apart
		}
	}
	return path
}

// tipGap returns how far before the middle of its receiver's lane an arrow ends, so that no name covers its head.
func (r *Run) tipGap(d delivery) int {
	if slices.ContainsFunc(r.Events, func(e Event) bool { return e.Step == d.step && e.Node == d.to }) {
		return laneHeight / 2
	}
	return 1
}

// appendArrow adds a vertical arrow between two lanes, which are counted from that of the picture.
func appendArrow(path []byte, x, from, to, gap int) []byte {
	direction := max(-1, min(to-from, 1))
	tip := to*laneHeight + laneHeight/2 - gap*direction
	return fmt.Appendf(path, "M%d %dV%dl-2 %dh4l-2 %d", x, from*laneHeight+laneHeight/2, tip, -2*direction, 2*direction)
}

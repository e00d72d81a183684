package timeline

import (
	"fmt"
	"slices"
)

// laneHeight is the height of a lane in the units of its picture.
const laneHeight = 10

// messagePath returns the SVG path of the arrows for the messages that arrive in a step. An arrow belongs to the
// lower of its two lanes, because that lane is painted later. There are no arrows in an opened file, or at a named
// step, where they would cross the name.
func (l *layout) messagePath(r *row, step int) (path []byte) {
	if l.history != nil || r.run != l.Tracks[0].Run {
		return nil // only the event lanes of the first run have arrows
	}
	if r.run.extended == nil || step < 1 || step > r.run.trace.Len() {
		return nil
	}
	if slices.ContainsFunc(r.run.Events, func(e Event) bool { return e.Step == step }) {
		return nil
	}
	laneOf := func(node string) int { return slices.IndexFunc(l.rows, func(r *row) bool { return r.node == node }) }
	own := slices.Index(l.rows, r)
	for _, p := range r.run.trace.MessageEvents(step) {
		from, to := laneOf(p.From), laneOf(p.To)
		hasTwoLanes := min(from, to) >= 0 && from != to
		if p.Phase.Arrives() && hasTwoLanes && max(from, to) == own {
			path = appendArrow(path, l.axis.units(step), from-own, to-own, l.rows[to].tipGap(step))
		}
	}
	return path
}

// tipGap returns how far before the middle of its receiver's lane an arrow ends, so that no dot covers its head.
func (r *row) tipGap(step int) int {
	if slices.ContainsFunc(r.names, func(n *name) bool { return n.Step == step }) {
		return laneHeight / 2
	}
	return 1
}

// appendArrow appends a vertical arrow to an SVG path. from and to are lanes, relative to the lane that draws the
// path: 0 is that lane, and -1 the lane above.
func appendArrow(path []byte, x, from, to, gap int) []byte {
	direction := max(-1, min(to-from, 1))
	tip := to*laneHeight + laneHeight/2 - gap*direction
	return fmt.Appendf(path, "M%d %dV%dl-4 %dh8l-4 %d", x, from*laneHeight+laneHeight/2, tip, -2*direction, 2*direction)
}

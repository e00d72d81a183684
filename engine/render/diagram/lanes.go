package diagram

import (
	"cmp"
	"math"
	"slices"
	"strings"
)

// A laneLabel is the combined label of all arrows that reach one node along one lane. A lane is a
// height at which arrows run horizontally.
type laneLabel struct {
	x    float64
	text string
}

// assignSharedLanes sorts wires in place and sets the height (lane) at which each runs sideways, for
// when there are more arrows than lanes. Those that point right share one lane, and those that point
// left the other. Each label goes on the last segment before its arrowhead.
func assignSharedLanes(wires []wire) {
	reach := func(w wire) float64 { return math.Copysign(w.x2, w.x2-w.x1) }
	slices.SortStableFunc(wires, func(a, b wire) int { return cmp.Compare(reach(b), reach(a)) }) // no later line crosses a label
	for i, lane := range laneHeights {
		direction := float64(1 - 2*i)
		var onLane []*wire
		for n := range wires {
			if w := &wires[n]; (w.x2-w.x1)*direction > 0 {
				w.lane = lane
				w.shared = &laneLabel{}
				onLane = append(onLane, w)
			}
		}
		for n, w := range onLane {
			if !slices.ContainsFunc(onLane[n+1:], func(later *wire) bool { return later.x2 == w.x2 }) {
				*w.shared = newLaneLabel(onLane, w.x2, direction)
			}
		}
	}
}

// newLaneLabel returns one label for those arrows in onLane that end at the x position head. All of
// onLane run at one height, to the right if direction is 1 and to the left if it is -1. If they have
// several senders, the label names the sender of each message.
func newLaneLabel(onLane []*wire, head, direction float64) laneLabel {
	const lettersPerPercent = 1.2 // on a diagram that is just wide enough for its arrows
	hasOneSender := !slices.ContainsFunc(onLane, func(w *wire) bool { return w.x1 != onLane[0].x1 })
	var texts []string
	width := math.Inf(1)
	for _, w := range onLane {
		switch before := (head - w.x2) * direction; {
		case before > 0:
			width = min(width, before)
		case before == 0 && hasOneSender:
			width = min(width, math.Abs(head-w.x1))
			texts = append(texts, w.label)
		case before == 0:
			width = min(width, math.Abs(head-w.x1))
			texts = append(texts, w.sender+": "+w.label)
		}
	}
	limit := min(maxLabel, int(width*lettersPerPercent))
	return laneLabel{x: head - direction*width/2, text: truncate(strings.Join(texts, "; "), limit)}
}

func truncate(text string, limit int) string {
	if runes := []rune(text); len(runes) > limit {
		return string(runes[:max(0, limit-1)]) + "…"
	}
	return text
}

package diagram

import (
	"strconv"
	"strings"
)

// Arrows run in the gutter, which is the gap above each row of cards. Heights are in percent of the gutter's height,
// and wireShift is in percent of its width.
const (
	gutterTop    = 0
	gutterBottom = 100
	wireShift    = 1.5 // keeps a request and its answer apart
	maxLabel     = 44  // runes
)

// laneHeights lists the heights in the gutter at which arrows run horizontally.
var laneHeights = []float64{60, 22}

// A wire is the geometry of an arrow. It runs vertically from (x1, y1) to the height lane, along
// that lane, and vertically to its head at (x2, y2).
type wire struct {
	x1, y1, lane, x2, y2 float64
	label                string
	anchor               string // of the label: "start", "middle" or "end"
	delivery             deliveryState
	class                string
	sender               string     // the title of the sending node
	shared               *laneLabel // replaces the label on a lane with other arrows
}

// wiresAboveTier returns the message arrows in the gap above the row of nodes l.tiers[tier]. A
// message between two rows is drawn as two short arrows, each labelled with the node at the other
// end.
func (r *renderer) wiresAboveTier(l cardGrid, tier int) []wire {
	var all []wire
	lanes := 0
	for _, route := range r.routes {
		if route.from == route.to {
			continue
		}
		from, hasSender := l.spans[route.from]
		to, hasReceiver := l.spans[route.to]
		touches := func(s span, exists bool) bool { return exists && max(s.tier, 0) == tier }
		text := strings.Join(route.texts, ", ")
		drawn := len(all)
		leaves := touches(from, hasSender)
		enters := touches(to, hasReceiver)
		switch {
		case leaves && enters:
			w := wireBetween(from, to, text)
			w.sender = r.nodeTitle(route.from)
			if w.x1 != w.x2 {
				w.lane = laneHeights[lanes%len(laneHeights)]
				lanes++
			}
			all = append(all, w)
		case leaves && from.tier != stripTier:
			label := "to " + r.nodeTitle(route.to) + ": " + text
			all = append(all, verticalWire(from.center()+wireShift, gutterBottom, label).withLabelInward())
		case enters && to.tier != stripTier:
			label := "from " + r.nodeTitle(route.from) + ": " + text
			all = append(all, verticalWire(to.center()-wireShift, gutterTop, label).withLabelInward())
		}
		if len(all) > drawn {
			w := &all[drawn]
			w.delivery = route.delivery
			w.class = r.routeClass(route)
		}
	}
	if lanes > len(laneHeights) {
		assignSharedLanes(all)
	}
	return all
}

// verticalWire returns a vertical arrow at x that crosses the gap above a row of nodes. It begins at
// the given tail height, which is gutterTop or gutterBottom.
func verticalWire(x, tail float64, label string) wire {
	w := wire{x1: x, x2: x, y1: tail, y2: gutterBottom - tail, lane: gutterBottom / 2, label: label, anchor: "start"}
	if tail == gutterTop {
		w.anchor = "end"
	}
	return w
}

// withLabelInward returns a copy of the vertical arrow w with its label moved. The label is raised above the first
// arrow that runs sideways. Near an edge of the diagram it faces inward, so that it is not cut off.
func (w wire) withLabelInward() wire {
	const margin = 26 // percent
	switch {
	case w.x1 < margin:
		w.anchor = "start"
	case w.x1 > 100-margin:
		w.anchor = "end"
	}
	w.lane = laneHeights[len(laneHeights)-1] // above the first arrow that runs sideways
	return w
}

// wireBetween returns the arrow between the nodes at the two given spans, which both border the same
// gap above a row of nodes. If the arrow runs sideways, the caller must set its height, lane.
func wireBetween(from, to span, label string) wire {
	edge := func(s span) float64 {
		if s.tier == stripTier {
			return gutterTop
		}
		return gutterBottom
	}
	covers := func(outer span, x float64) bool {
		return outer.tier == stripTier && outer.left+2 < x && x < outer.right-2
	}
	tail, head := from.center()+wireShift, to.center()-wireShift
	switch {
	case to.tier != stripTier && covers(from, head):
		return verticalWire(head, gutterTop, label)
	case from.tier != stripTier && covers(to, tail):
		return verticalWire(tail, gutterBottom, label)
	case tail > head: // the answer runs around the request
		tail, head = from.center()+2*wireShift, to.center()-2*wireShift
	}
	return wire{x1: tail, y1: edge(from), x2: head, y2: edge(to), label: label, anchor: "middle"}
}

func (w wire) shortLabel() string {
	if w.shared != nil {
		return w.shared.text
	}
	return truncate(w.label, maxLabel)
}

// labelShift returns the horizontal offset of the label from the middle of its arrow, as an SVG dx
// value: a percentage if arrows share the label, "9" or "-9" pixels beside a vertical arrow, else
// "0".
func (w wire) labelShift() string {
	if w.shared != nil {
		return formatPercent(w.shared.x - (w.x1+w.x2)/2)
	}
	return map[string]string{"start": "9", "middle": "0", "end": "-9"}[w.anchor]
}

// arrowheadPath returns the SVG path of the arrowhead, with its point at the origin. A message that
// vanishes has a cross.
func (w wire) arrowheadPath() string {
	switch {
	case w.delivery == vanished && w.y2 == gutterTop:
		return "M-5 2 5 12M5 2-5 12"
	case w.delivery == vanished:
		return "M-5-12 5-2M5-12-5-2"
	case w.y2 == gutterTop:
		return "M0 0 5 8H-5z"
	}
	return "M0 0 5-8H-5z"
}

func formatPercent(x float64) string { return strconv.FormatFloat(x, 'f', 1, 64) + "%" }

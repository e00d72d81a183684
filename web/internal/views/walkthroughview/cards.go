package walkthroughview

import (
	"cmp"
	"slices"

	"interleave/engine/scene"
)

// compactCards makes the cards of an arranged chapter as small as their places allow, since they share their pane with
// a timeline or a grid. It changes the scene in place.
func compactCards(drawing scene.Scene) {
	for i, n := range drawing.Nodes {
		if fitsStrip(drawing, i) {
			drawing.Nodes[i] = asStrip(n)
		} else if fitsFreeHalf(n.Places) {
			n.Places[len(n.Places)-1].Span = halfRow
		}
	}
}

const halfRow = scene.Columns / 2

// fitsFreeHalf reports whether the last place has a row of its own, although its few slots would fit into the half row
// that the other places leave free.
func fitsFreeHalf(places []scene.Place) bool {
	const maxSlots = 3
	if len(places) == 0 {
		return false
	}
	used := 0
	for _, p := range places[:len(places)-1] {
		span := cmp.Or(p.Span, scene.Columns)
		if used+span > scene.Columns {
			used = 0
		}
		used += span
	}
	last := places[len(places)-1]
	hasFewSlots := last.Shape == scene.Slots && len(last.Items) <= maxSlots && last.Marks == nil
	return used == halfRow && last.Span == 0 && hasFewSlots
}

// fitsStrip reports whether node i of a scene is a narrow card with nothing but single values, such as the terms of a
// manager. As a card it would be almost empty, and take width from its neighbour.
func fitsStrip(drawing scene.Scene, i int) bool {
	n := drawing.Nodes[i]
	needsCard := func(p scene.Place) bool {
		hasSamePlace := func(other scene.Node) bool { return other.Key != n.Key && other.Place(p.Title).Title != "" }
		isSingleValue := p.Shape != scene.Queue && len(p.Items) == 1 && p.Marks == nil
		return !isSingleValue || slices.ContainsFunc(drawing.Nodes, hasSamePlace)
	}
	return n.Size == scene.Narrow && len(n.Places) > 0 && !slices.ContainsFunc(n.Places, needsCard)
}

// asStrip returns a node as a strip above the others. It changes the node's places in place.
func asStrip(n scene.Node) scene.Node {
	n.Size = scene.Outside
	for i := range n.Places {
		p := &n.Places[i]
		p.Shape = scene.Value
		p.Span = 0
		p.Flows = false
		p.Large = false
	}
	return n
}

package stage

import (
	"slices"

	"interleave/engine/scene"
)

const uncommittedWords = "not committed"

// addShapeClasses returns the highlight of item i of p with the classes that shapes.css draws, such
// as those of a gap or of an uncommitted entry.
func (r *renderer) addShapeClasses(m highlight, p scene.Place, i int) highlight {
	item := p.Items[i]
	isUncommitted := item.Uncommitted && item.Look == scene.Plain
	m.class = joinClasses(m.class, textIf(isUncommitted, "uncommitted"), textIf(isGap(p, i), "hole"),
		textIf(i < p.Cover.Through, "covered"), r.link.endpointClass(item))
	m.note = joinNotes(textIf(isUncommitted, uncommittedWords), m.note)
	m.signs |= signUncommitted.onlyIf(isUncommitted)
	return m
}

// isGap reports whether slot i of p is empty although a later one is not. That matters only in a
// sequence, which is a place with marks.
func isGap(p scene.Place, i int) bool {
	return len(p.Marks) > 0 && p.Items[i].Look == scene.Absent &&
		slices.ContainsFunc(p.Items[i:], func(later scene.Item) bool { return later.Look != scene.Absent })
}

func hasGap(p scene.Place) bool {
	for i := range p.Items {
		if isGap(p, i) {
			return true
		}
	}
	return false
}

// widthPercentOfSlots returns the percentage of the width of p that the given number of slots take.
func widthPercentOfSlots(p scene.Place, slots int) float64 {
	return 100 * float64(min(slots, len(p.Items))) / float64(max(1, len(p.Items)))
}

// unpatchedMarkPercent returns how far mark i of p would reach without the patch, in percent. It
// returns 0 unless that is so much further that both labels have room.
func (r *renderer) unpatchedMarkPercent(n scene.Node, p scene.Place, i int) float64 {
	const room = 60 // percent
	other, _ := placeAt(r.unpatched, placeKeyOf(n, p))
	if i >= len(other.Marks) || widthPercentOfSlots(p, other.Marks[i].Through-p.Marks[i].Through) < room {
		return 0
	}
	return widthPercentOfSlots(p, other.Marks[i].Through)
}

// An itemArrow leads from a cause to the value that has come from it. The zero value draws nothing.
type itemArrow struct {
	scene.Arrow
	fromNode, toNode string
}

// arrowStartsAtItem reports whether an arrow begins at an item, and not at a node.
func (s *Stage) arrowStartsAtItem(a scene.Arrow) bool {
	_, _, from := findItem(s.Scene, a.From)
	return from.ID != "" && s.Scene.Node(a.From).Key == ""
}

// findItemArrow returns the first arrow of the scene that begins at a cause and has both ends in sight.
func (r *renderer) findItemArrow() itemArrow {
	for _, a := range r.Scene.Arrows {
		from, _, source := findItem(r.Scene, a.From)
		to, _, _ := findItem(r.Scene, a.To)
		if source.Flag == scene.Cause && r.isVisible(from) && r.isVisible(to) {
			return itemArrow{a, from.node, to.node}
		}
	}
	return itemArrow{}
}

func (a itemArrow) endpointClass(item scene.Item) string {
	switch item.ID {
	case "":
	case a.From:
		return "link-start"
	case a.To:
		return "link-end"
	}
	return ""
}

// routeClass returns how the arrow runs in a tier: straight to the next node, or over the nodes to
// the right or the left. It returns "" unless the tier has both ends.
func (a itemArrow) routeClass(t tier) string {
	position := func(key string) int {
		return slices.IndexFunc(t.nodes, func(n scene.Node) bool { return n.Key == key })
	}
	switch from, to := position(a.fromNode), position(a.toNode); {
	case from < 0 || to < 0:
		return ""
	case to == from+1:
		return "to-next"
	case to > from:
		return "to-right"
	}
	return "to-left"
}

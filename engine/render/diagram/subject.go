package diagram

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/scene"
)

// findSubject returns the spot that the caption of a key event is about. It gets the only strong highlight of the
// step. A spot without a place stands for a whole node. For a routine step, the result is the zero spot.
func (d *Diagram) findSubject(key engine.KeyEvent) spot {
	if key.Name == "" || key.NamesFailure && hasTrees(d.Scene) { // an opened file does not say which process is at fault
		return spot{}
	}
	showsSubject := func(p scene.Place, at spot) bool {
		return isNamed(p, at, key.Subject) || slices.Index(p.Cells, key.Subject) == 0
	}
	changesSubject := func(p scene.Place, at spot) bool { return showsSubject(p, at) && d.isNewAt(p, at) }
	if d.Scene.Node(key.Subject).Key != "" {
		return spot{placeKey: placeKey{node: key.Subject}}
	}
	for _, matches := range []func(scene.Place, spot) bool{changesSubject, showsSubject} {
		if at, ok := findSpot(d.Scene.Nodes, matches); ok {
			return at
		}
	}
	node := d.Scene.Node(cmp.Or(key.Node, d.actor))
	whole := spot{placeKey: placeKey{node: node.Key}}
	if was := d.before.Node(node.Key); was.Condition != node.Condition || was.Leads != node.Leads || was.Paused != node.Paused {
		return whole
	}
	if at, ok := findSpot(append([]scene.Node{node}, d.Scene.Nodes...), d.isNewAt); ok {
		return at
	}
	return whole
}

// isNewAt reports whether the step has put something into a spot of p.
func (d *Diagram) isNewAt(p scene.Place, at spot) bool {
	old, _ := placeAt(d.before, at.placeKey)
	if at.isMark {
		return at.index < len(old.Marks) && old.Marks[at.index].Label != p.Marks[at.index].Label
	}
	item := p.Items[at.index]
	return (!isAbsent(item) || item.Flag != scene.NoFlag) && !holdsSameItem(old, at.index, item)
}

// findSpot returns an item that matches, or else a mark, on the first node that has one. Within a place it
// prefers the last, which is the newest.
func findSpot(nodes []scene.Node, matches func(scene.Place, spot) bool) (spot, bool) {
	for _, n := range nodes {
		for _, p := range n.Places {
			for i := range slices.Backward(p.Items) {
				if at := (spot{placeKeyOf(n, p), i, false}); matches(p, at) {
					return at, true
				}
			}
		}
		for _, p := range n.Places {
			for i := range p.Marks {
				if at := (spot{placeKeyOf(n, p), i, true}); matches(p, at) {
					return at, true
				}
			}
		}
	}
	return spot{}, false
}

func cellsAt(p scene.Place, at spot) []string {
	if at.isMark {
		return p.Marks[at.index].Cells
	}
	return p.Items[at.index].Cells
}

// isSubject reports whether a spot gets the strong highlight of a key event. None does if a chapter or a note has
// set its own focus.
func (r *renderer) isSubject(at spot) bool { return at == r.subject && r.Focus == nil }

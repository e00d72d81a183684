package diagram

import (
	"cmp"
	"slices"

	"interleave/engine/scene"
)

// A placeKey identifies a place in a scene. It stays valid when [Diagram.Cut] removes other places.
type placeKey struct{ node, place string }

// A spot identifies an item or a mark in a scene.
type spot struct {
	placeKey
	index  int
	isMark bool
}

func placeKeyOf(n scene.Node, p scene.Place) placeKey { return placeKey{n.Key, p.ID()} }

// placeAt returns the place with a key, or false if the scene has none.
func placeAt(drawing scene.Scene, key placeKey) (scene.Place, bool) {
	places := drawing.Node(key.node).Places
	if i := slices.IndexFunc(places, func(p scene.Place) bool { return p.ID() == key.place }); i >= 0 {
		return places[i], true
	}
	return scene.Place{}, false
}

// flaggedSpots returns the positions of the items and marks that have the given flag, the most
// important first: all in places with [scene.Place.Main] set, then values in large type, other
// single values, other items, and other marks. Those in folded places come last.
func flaggedSpots(drawing scene.Scene, flag scene.Flag) []spot {
	type ranked struct {
		spot
		rank int
	}
	const foldedRank = 8 // after all marks
	var all []ranked
	for _, n := range drawing.Nodes {
		hasRow := slices.ContainsFunc(n.Places, isInRow)
		for _, p := range n.Places {
			rank := 3
			switch {
			case p.Main:
				rank = 0
			case p.Shape == scene.BigValue:
				rank = 1
			case p.Shape == scene.Value:
				rank = 2
			}
			if hasRow && !isInRow(p) {
				rank += foldedRank
			}
			for i, item := range p.Items {
				if item.Flag == flag {
					all = append(all, ranked{spot{placeKeyOf(n, p), i, false}, rank})
				}
			}
			for i, mark := range p.Marks {
				if mark.Flag == flag {
					all = append(all, ranked{spot{placeKeyOf(n, p), i, true}, 2 * rank})
				}
			}
		}
	}
	slices.SortStableFunc(all, func(a, b ranked) int { return cmp.Compare(a.rank, b.rank) })
	spots := make([]spot, len(all))
	for i, r := range all {
		spots[i] = r.spot
	}
	return spots
}

// chooseBadges stores in r.badges up to three positions that get a small label: the most important
// visible failure, cause, and value that the patch has kept correct.
func (r *renderer) chooseBadges() {
	var patched []spot
	if r.cure.failure != "" {
		patched = append(patched, r.cure.spot)
	}
	for _, v := range r.patchEffects {
		patched = append(patched, v.spot)
	}
	for _, spots := range [][]spot{flaggedSpots(r.Scene, scene.Harm), flaggedSpots(r.Scene, scene.Cause), patched} {
		if i := slices.IndexFunc(spots, r.isVisible); i >= 0 {
			r.badges = append(r.badges, spots[i])
		}
	}
}

// isVisible reports whether the options leave the item or mark at a spot visible.
func (r *renderer) isVisible(at spot) bool {
	n := r.Scene.Node(at.node)
	p, ok := placeAt(r.Scene, at.placeKey)
	switch {
	case !ok || r.isBlankedByOptions(n, p):
		return false
	case r.Compact && !isEssential(n, p):
		return false
	case at.isMark && at.index >= len(p.Marks): // [Diagram.Cut] has removed the mark
		return false
	case at.isMark:
		mark := p.Marks[at.index]
		return !selectsAny(r.Hide, mark.Cells) && (r.BlankMark == nil || !r.BlankMark(mark))
	}
	return !r.hidesItem(p, p.Items[at.index])
}

// hidesItem reports whether the options replace an item of p by "?".
func (r *renderer) hidesItem(p scene.Place, item scene.Item) bool {
	return selectsAny(r.Hide, p.Cells) || selectsAny(r.Hide, item.Cells)
}

func (r *renderer) hasBadge(at spot) bool { return at == r.shared || slices.Contains(r.badges, at) }

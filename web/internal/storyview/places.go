package storyview

import (
	"slices"

	"interleave/engine/scene"
)

// shownPlaces says for each node of a chapter's stage which places it shows.
type shownPlaces struct {
	keeps func(scene.Node, scene.Place) bool
	actor string // the node of the reader's move, which stays even without places
}

// placesToShow chooses the places that the chapter speaks of, before or after the reader's turn, and
// those that it flags. They are the same throughout a chapter, so nothing moves when
// the reader answers. A chapter that speaks of none shows all that the lesson has introduced.
func (l lessonChapter) placesToShow(drawing scene.Scene) shownPlaces {
	told, _ := l.First().Told()
	later, _ := l.Shown.Told()
	told = slices.Concat(told, later, l.mentionedCells())
	isTold := func(key string) bool { return slices.Contains(told, key) }
	isSpokenOf := map[string]bool{}
	for _, n := range drawing.Nodes {
		for _, p := range n.Places {
			if !l.Shown.IsBlank(n, p) && slices.ContainsFunc(p.AllCells(), isTold) {
				isSpokenOf[p.ID()] = true
			}
		}
	}
	showsAll := len(isSpokenOf) == 0
	for _, key := range l.landmarkPlaces() {
		isSpokenOf[key] = true
	}
	shown := shownPlaces{keeps: func(n scene.Node, p scene.Place) bool {
		return !l.Shown.IsBlank(n, p) && (showsAll || isSpokenOf[p.ID()])
	}}
	if l.Move != nil && !l.Move.IsFlip() {
		shown.actor = l.Move.Event.Component
	}
	return shown
}

// landmarkPlaces returns the keys of the places that are flagged at the end of the chapter, and of
// each replica's first place, which is the one to find one's way by.
func (l lessonChapter) landmarkPlaces() (keys []string) {
	end, _ := l.Shown.Trace().Scene(l.Shown.At.Step)
	for _, n := range end.Nodes {
		for i, p := range n.Places {
			if i == 0 && n.Size != scene.Outside || p.HasFlag(scene.Harm) || p.HasFlag(scene.Cause) {
				keys = append(keys, p.ID())
			}
		}
	}
	return keys
}

// cut returns the scene with only the chosen places, and without the nodes that this leaves empty.
func (s shownPlaces) cut(drawing scene.Scene) scene.Scene {
	var nodes []scene.Node
	for _, node := range drawing.Nodes {
		all := node.Places
		node.Places = nil
		for i, p := range all {
			if !s.keeps(node, p) {
				continue
			}
			p.Essential, p.Flows = true, p.Flows && i+1 < len(all) && s.keeps(node, all[i+1])
			node.Places = append(node.Places, p)
		}
		if len(node.Places) < len(all) {
			for i := range node.Places {
				node.Places[i].Descends = false
			}
		}
		if len(node.Places) > 0 || len(all) == 0 || node.Key == s.actor {
			nodes = append(nodes, node)
		}
	}
	drawing.Nodes = nodes
	return drawing
}

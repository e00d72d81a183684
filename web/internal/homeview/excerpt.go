package homeview

import (
	"slices"

	"interleave/engine/scene"
)

// These limits keep an excerpt within its card.
const (
	maxCardNodes  = 2 // side by side
	maxCardBoxes  = 2 // places with slots or a queue, in each node
	maxCardValues = 1
	maxRowLetters = 40 // in the second lines of a row of slots
)

// failureExcerpt cuts a scene down to its failure: the places with the harm and its cause, beside
// the same places of a replica without them. Essential places fill the room that is left. If only
// an outside component shows the harm, the node whose step has done it comes first.
func failureExcerpt(drawing scene.Scene, actor string) scene.Scene {
	inside := slices.DeleteFunc(slices.Clone(drawing.Nodes), isOutside)
	keys := flaggedNodes(inside)
	if len(keys) == 0 && len(inside) > 0 {
		keys = []string{inside[max(0, slices.IndexFunc(inside, func(n scene.Node) bool { return n.Key == actor }))].Key}
	}
	var titles []string
	room := map[bool]int{false: maxCardBoxes, true: maxCardValues}
	if _, hasPeer := findOtherDrawnNode(inside, keys, firstPlaceTitles(drawing, keys)); len(keys) == 1 && !hasPeer {
		room[false]++ // a lone node tells the whole story
	}
	for _, matters := range []func(scene.Place) bool{hasHarm, hasCause, isEssentialAndFilled} {
		for _, key := range keys {
			for _, p := range drawing.Node(key).Places {
				if matters(p) && !slices.Contains(titles, p.Title) && room[isValue(p)] > 0 {
					titles = append(titles, p.Title)
					room[isValue(p)]--
				}
			}
		}
	}
	if peer, ok := findOtherDrawnNode(inside, keys, titles); ok && len(keys) < maxCardNodes {
		keys = append(keys, peer)
	}
	cut := scene.Scene{Arrows: drawing.Arrows}
	for _, node := range drawing.Nodes {
		switch {
		case slices.Contains(keys, node.Key):
			node.Size = scene.Regular
			cut.Nodes = append(cut.Nodes, keepPlaces(node, func(p scene.Place) bool { return slices.Contains(titles, p.Title) }))
		case isOutside(node) && slices.ContainsFunc(node.Places, hasHarm):
			cut.Nodes = append(cut.Nodes, keepPlaces(node, hasHarm))
		}
	}
	return cut
}

// firstPlaceTitles returns the title of the first place of some nodes, which all their replicas
// have.
func firstPlaceTitles(drawing scene.Scene, keys []string) (titles []string) {
	for _, key := range keys {
		if places := drawing.Node(key).Places; len(places) > 0 {
			titles = append(titles, places[0].Title)
		}
	}
	return titles
}

// flaggedNodes returns the keys of the first nodes with the harm, and then with its cause.
func flaggedNodes(nodes []scene.Node) []string {
	var keys []string
	for _, isFlagged := range []func(scene.Place) bool{hasHarm, hasCause} {
		for _, node := range nodes {
			if slices.ContainsFunc(node.Places, isFlagged) && !slices.Contains(keys, node.Key) {
				keys = append(keys, node.Key)
			}
		}
	}
	return keys[:min(len(keys), maxCardNodes)]
}

// findOtherDrawnNode returns a node that is not among keys and has a place for each title. It prefers a leader.
func findOtherDrawnNode(nodes []scene.Node, keys, titles []string) (key string, ok bool) {
	for _, node := range nodes {
		lacks := func(title string) bool { return node.Place(title).Title == "" }
		if !slices.Contains(keys, node.Key) && !slices.ContainsFunc(titles, lacks) && (!ok || node.Leads) {
			key, ok = node.Key, true
		}
	}
	return key, ok
}

// keepPlaces returns the node with some of its places, each as wide as the node.
func keepPlaces(node scene.Node, keep func(scene.Place) bool) scene.Node {
	var places []scene.Place
	for _, p := range node.Places {
		if keep(p) {
			p.Span, p.Flows, p.Descends, p.Essential = 0, false, false, true
			isCut := func(item scene.Item) bool { return len(item.Sub)*len(p.Items) > maxRowLetters }
			if len(p.Items) > 2 && slices.ContainsFunc(p.Items, isCut) {
				p.Items = slices.Clone(p.Items)
				for i := range p.Items {
					p.Items[i].Sub = ""
				}
			}
			places = append(places, p)
		}
	}
	node.Places = places
	return node
}

func hasHarm(p scene.Place) bool { return p.HasFlag(scene.Harm) }

func hasCause(p scene.Place) bool { return p.HasFlag(scene.Cause) }

func isEssentialAndFilled(p scene.Place) bool {
	return p.Essential && (len(p.Items) > 0 || p.Tree != nil)
}

func isOutside(n scene.Node) bool { return n.Size == scene.Outside }

func isValue(p scene.Place) bool { return p.Shape == scene.Value || p.Shape == scene.BigValue }

// withAllPlacesEssential makes every place essential, so that a compact stage shows it.
func withAllPlacesEssential(drawing scene.Scene) scene.Scene {
	drawing.Nodes = slices.Clone(drawing.Nodes)
	for i, node := range drawing.Nodes {
		drawing.Nodes[i].Places = slices.Clone(node.Places)
		for j := range node.Places {
			drawing.Nodes[i].Places[j].Essential = true
		}
	}
	return drawing
}

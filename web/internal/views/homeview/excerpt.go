package homeview

import (
	"slices"

	"interleave/engine/scene"
)

// These limits keep an excerpt small enough to take in at a glance.
const (
	maxExcerptNodes  = 2
	maxExcerptPlaces = 2 // of a node that declares no row
)

// excerpt names the part of a scene that explains its failure. If the model declares the row of a replica, that
// row is drawn whole, and places applies only to other nodes.
type excerpt struct {
	nodes  []string // keys
	places []string // IDs, since the patch may change a title

	hasMarks bool // keep the marks, because no item shows the failure
}

// chooseExcerpt selects the nodes and places that explain a failure. It takes the place with the failure
// first, and later other flagged places. If the failure is only a value, which says little by itself, an
// essential row of slots, such as a log, comes before those other places. If there is room, a replica without
// the failure is added for comparison. If only an outside component shows the failure, it is drawn beside the
// nodes with the cause, or else beside the node that chooseStandIn returns.
func chooseExcerpt(drawing scene.Scene, actor string) excerpt {
	inside := slices.DeleteFunc(slices.Clone(drawing.Nodes), isOutside)
	e := excerpt{nodes: flaggedNodes(inside)}
	if len(e.nodes) == 0 && len(inside) > 0 {
		e.nodes = []string{chooseStandIn(inside, actor)}
	}
	add := func(keys []string, matters func(scene.Place) bool, limit int) {
		for _, key := range keys {
			for _, p := range drawing.Node(key).Places {
				if len(e.places) < limit && matters(p) && !slices.Contains(e.places, p.ID()) {
					e.places = append(e.places, p.ID())
				}
			}
		}
	}
	add(e.nodes, func(p scene.Place) bool { return p.Main && hasFailure(p) }, 1)
	add(e.nodes, func(p scene.Place) bool { return isValue(p) && hasFailure(p) }, 1)
	add(e.nodes, hasFailure, 1)
	var witness []string
	if len(e.places) == 0 {
		witness = flaggedNodes(slices.DeleteFunc(slices.Clone(drawing.Nodes), func(n scene.Node) bool { return !isOutside(n) }))
		add(witness, hasFailure, 1)
	}
	outsidePlaces := 0
	if len(witness) > 0 {
		outsidePlaces = len(e.places)
	}
	if len(e.places) > 0 && isValue(placeOf(drawing.Node(slices.Concat(witness, e.nodes)[0]), e.places[0])) {
		add(e.nodes, func(p scene.Place) bool { return p.Shape == scene.Slots && isEssentialAndFilled(p) }, len(e.places)+1)
	}
	for _, matters := range []func(scene.Place) bool{isFlaggedBox, isFlagged, isEssentialAndFilled} {
		add(e.nodes, matters, maxExcerptPlaces)
	}
	if len(e.places) == outsidePlaces { // the node has nothing essential
		add(e.nodes, func(scene.Place) bool { return true }, outsidePlaces+1)
	}
	if peer, ok := findOtherDrawnNode(inside, e.nodes, e.places[outsidePlaces:]); ok && len(e.nodes) < maxExcerptNodes {
		e.nodes = append(e.nodes, peer)
	}
	e.nodes = append(e.nodes, witness...)
	e.hasMarks = !e.cut(drawing).HasFlag(scene.Harm)
	return e
}

// chooseStandIn returns the key of the node to draw if no node of the cluster shows the failure or its cause. It
// prefers actor, but passes over a node with nothing essential to show, such as a client that has only minor places.
func chooseStandIn(inside []scene.Node, actor string) string {
	hasContent := func(n scene.Node) bool { return slices.ContainsFunc(n.Places, isEssentialState) }
	candidates := slices.DeleteFunc(slices.Clone(inside), func(n scene.Node) bool { return !hasContent(n) })
	if len(candidates) == 0 {
		candidates = inside
	}
	actorIndex := slices.IndexFunc(candidates, func(n scene.Node) bool { return n.Key == actor })
	return candidates[max(0, actorIndex)].Key
}

// addContrast is for a failure in an outside component whose place has the same content in the scene other, which
// is the end of another version. Such a place does not show why only one version fails. So addContrast adds the first
// place of an outside component that differs.
func (e *excerpt) addContrast(failed, other scene.Scene) {
	differs := func(n scene.Node, p scene.Place) bool {
		twin := placeOf(other.Node(n.Key), p.ID())
		return !slices.Equal(scene.Contents(p.Items), scene.Contents(twin.Items))
	}
	for _, n := range e.cut(failed).Nodes {
		for _, p := range n.Places {
			if hasFailure(p) && (!isOutside(n) || differs(n, p)) {
				return
			}
		}
	}
	for _, n := range failed.Nodes {
		for _, p := range n.Places {
			if isOutside(n) && differs(n, p) {
				e.nodes = append(e.nodes, n.Key)
				e.places = append(e.places, p.ID())
				return
			}
		}
	}
}

// cut returns the part of a scene that the excerpt names. The same excerpt works for every state of one setup.
func (e excerpt) cut(drawing scene.Scene) scene.Scene {
	part := scene.Scene{Arrows: drawing.Arrows}
	for _, node := range drawing.Nodes {
		isRow := declaresRow(node)
		node = keepPlaces(node, e.hasMarks, func(p scene.Place) bool { return isRow || slices.Contains(e.places, p.ID()) })
		if !slices.Contains(e.nodes, node.Key) || len(node.Places) == 0 {
			continue
		}
		if !isOutside(node) {
			node.Size = scene.Regular
		}
		part.Nodes = append(part.Nodes, node)
	}
	return part
}

// flaggedNodes returns the keys of at most maxExcerptNodes nodes: first the nodes that show the failure, and
// then the nodes that show its cause.
func flaggedNodes(nodes []scene.Node) []string {
	var keys []string
	for _, hasFlag := range []func(scene.Place) bool{hasFailure, hasCause} {
		for _, node := range nodes {
			if slices.ContainsFunc(node.Places, hasFlag) && !slices.Contains(keys, node.Key) {
				keys = append(keys, node.Key)
			}
		}
	}
	return keys[:min(len(keys), maxExcerptNodes)]
}

// findOtherDrawnNode returns a node that is not among keys and has a place for each ID. It prefers a leader.
func findOtherDrawnNode(nodes []scene.Node, keys, ids []string) (key string, ok bool) {
	for _, node := range nodes {
		lacks := func(id string) bool { return placeOf(node, id).Title == "" }
		if slices.Contains(keys, node.Key) || slices.ContainsFunc(ids, lacks) {
			continue
		}
		if !ok || node.Leads {
			key = node.Key
			ok = true
		}
	}
	return key, ok
}

// keepPlaces returns the node with only the places that keep accepts, simplified to be read at a glance. The
// places lose their marks unless keepsMarks is set. Only single values and outside components keep their hints.
func keepPlaces(node scene.Node, keepsMarks bool, keep func(scene.Place) bool) scene.Node {
	var places []scene.Place
	for _, p := range node.Places {
		if keep(p) {
			p.Span = 0
			p.Flows = p.Flows && declaresRow(node)
			p.Descends = false
			p.Essential = true
			if !isOutside(node) && !isValue(p) {
				p.Hint = ""
			}
			if !keepsMarks {
				p.Marks = nil
			}
			places = append(places, p)
		}
	}
	node.Places = places
	return node
}

// placeOf returns the place of a node with an ID, or the zero Place.
func placeOf(node scene.Node, id string) scene.Place {
	for _, p := range node.Places {
		if p.ID() == id {
			return p
		}
	}
	return scene.Place{}
}

func hasFailure(p scene.Place) bool { return p.HasFlag(scene.Harm) }

func hasCause(p scene.Place) bool { return p.HasFlag(scene.Cause) }

func isFlagged(p scene.Place) bool { return hasFailure(p) || hasCause(p) }

func isFlaggedBox(p scene.Place) bool { return isFlagged(p) && !isValue(p) }

func isEssentialAndFilled(p scene.Place) bool {
	return p.Essential && (len(p.Items) > 0 || p.Tree != nil)
}

// isEssentialState reports whether a place is worth drawing by itself. A queue, such as an inbox, is not.
func isEssentialState(p scene.Place) bool { return isEssentialAndFilled(p) && p.Shape != scene.Queue }

func declaresRow(n scene.Node) bool {
	return slices.ContainsFunc(n.Places, func(p scene.Place) bool { return p.Placement != scene.Unplaced })
}

func isOutside(n scene.Node) bool { return n.Size == scene.Outside }

func isValue(p scene.Place) bool { return p.Shape == scene.Value || p.Shape == scene.BigValue }

package homeview

import (
	"slices"

	"interleave/engine/scene"
	"interleave/engine/stage"
)

// These limits keep an excerpt small enough to take in at a glance.
const (
	maxExcerptNodes = 2
	maxCardPlaces   = 2
	maxDemoPlaces   = 3
	maxNamedEntries = 5 // of a log on a card
)

// The widths that are available for columns on a card and in the demo. If the model declares the row of a
// replica, the stage chooses the columns for that width.
const (
	cardRoom stage.Em = 26
	demoRoom stage.Em = 46
)

// excerpt names the part of a scene that explains its failure.
type excerpt struct {
	nodes  []string // keys
	places []string // titles

	hasMarks bool // keep the marks, because no item shows the failure
	hasRows  bool // the model declares the row of a replica, which is drawn whole; places applies only to other nodes
}

// chooseExcerpt selects the nodes and places that explain a failure. It takes the place with the failure
// first, and later other flagged places. If the failure is only a value, which says little by itself, an
// essential row of slots, such as a log, comes before those other places. If there is room, a replica without
// the failure is added for comparison. If only an outside component shows the failure, it is drawn beside the
// nodes with the cause, or else beside the node of actor.
func chooseExcerpt(drawing scene.Scene, actor string, maxPlaces int) excerpt {
	inside := slices.DeleteFunc(slices.Clone(drawing.Nodes), isOutside)
	e := excerpt{nodes: flaggedNodes(inside)}
	if len(e.nodes) == 0 && len(inside) > 0 {
		actorIndex := slices.IndexFunc(inside, func(n scene.Node) bool { return n.Key == actor })
		e.nodes = []string{inside[max(0, actorIndex)].Key}
	}
	add := func(keys []string, matters func(scene.Place) bool, limit int) {
		for _, key := range keys {
			for _, p := range drawing.Node(key).Places {
				if len(e.places) < limit && matters(p) && !slices.Contains(e.places, p.Title) {
					e.places = append(e.places, p.Title)
				}
			}
		}
	}
	add(e.nodes, func(p scene.Place) bool { return p.Main && hasHarm(p) }, 1)
	add(e.nodes, func(p scene.Place) bool { return isValue(p) && hasHarm(p) }, 1)
	add(e.nodes, hasHarm, 1)
	var witness []string
	if len(e.places) == 0 {
		witness = flaggedNodes(slices.DeleteFunc(slices.Clone(drawing.Nodes), func(n scene.Node) bool { return !isOutside(n) }))
		add(witness, hasHarm, 1)
	}
	outsidePlaces := 0
	if len(witness) > 0 {
		outsidePlaces = len(e.places)
	}
	if len(e.places) > 0 && isValue(drawing.Node(slices.Concat(witness, e.nodes)[0]).Place(e.places[0])) {
		add(e.nodes, func(p scene.Place) bool { return p.Shape == scene.Slots && isEssentialAndFilled(p) }, len(e.places)+1)
	}
	for _, matters := range []func(scene.Place) bool{isFlaggedBox, isFlagged, isEssentialAndFilled} {
		add(e.nodes, matters, maxPlaces)
	}
	if peer, ok := findOtherDrawnNode(inside, e.nodes, e.places[outsidePlaces:]); ok && len(e.nodes) < maxExcerptNodes {
		e.nodes = append(e.nodes, peer)
	}
	e.nodes = append(e.nodes, witness...)
	e.hasRows = slices.ContainsFunc(inside, declaresRow)
	e.hasMarks = !e.cut(drawing).HasFlag(scene.Harm)
	return e
}

// sections divides the excerpt into stages that are drawn one below the other. If the replicas have more places
// than a card would show, the last place gets a full-width stage above the others, because it gives the
// context.
func (e excerpt) sections() []excerpt {
	if e.hasRows || len(e.nodes) < 2 || len(e.places) <= maxCardPlaces {
		return []excerpt{e}
	}
	last := len(e.places) - 1
	above := e
	above.places = e.places[last:]
	below := e
	below.places = e.places[:last]
	return []excerpt{above, below}
}

// cut returns the part of a scene that the excerpt names. The same excerpt works for every state of one setup.
func (e excerpt) cut(drawing scene.Scene) scene.Scene {
	part := scene.Scene{Arrows: drawing.Arrows}
	for _, node := range drawing.Nodes {
		isRow := declaresRow(node)
		node = keepPlaces(node, e.hasMarks, func(p scene.Place) bool { return isRow || slices.Contains(e.places, p.Title) })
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

// shortenLogs drops the slots at the end of a log that are empty on every replica. If the log is still long,
// it also drops the names of its entries. It changes the nodes in place, and is suitable only for a picture
// of a single state.
func shortenLogs(drawing scene.Scene) scene.Scene {
	used := map[string]int{} // by the title of a place
	for _, node := range drawing.Nodes {
		for _, p := range node.Places {
			for i, item := range p.Items {
				if item.Look != scene.Absent || item.Sub != "" || item.Flag != scene.NoFlag {
					used[p.Title] = max(used[p.Title], i+1)
				}
			}
		}
	}
	for _, node := range drawing.Nodes {
		for i, p := range node.Places {
			if !isLog(p) || len(p.Marks) > 0 || used[p.Title] < 2 {
				continue
			}
			items := slices.Clone(p.Items[:min(len(p.Items), used[p.Title])])
			for j := 0; len(items) > maxNamedEntries && j < len(items); j++ {
				items[j].Sub = ""
			}
			node.Places[i].Items = items
		}
	}
	return drawing
}

// isLog reports whether a place looks like a log: its slots are numbered from 1, and it has no headings.
func isLog(p scene.Place) bool {
	if p.Shape != scene.Slots || len(p.Heads) > 0 {
		return false
	}
	return len(p.Items) > 1 && p.Items[0].Text == "1" && p.Items[1].Text == "2"
}

// flaggedNodes returns the keys of at most maxExcerptNodes nodes: first the nodes that show the failure, and
// then the nodes that show its cause.
func flaggedNodes(nodes []scene.Node) []string {
	var keys []string
	for _, hasFlag := range []func(scene.Place) bool{hasHarm, hasCause} {
		for _, node := range nodes {
			if slices.ContainsFunc(node.Places, hasFlag) && !slices.Contains(keys, node.Key) {
				keys = append(keys, node.Key)
			}
		}
	}
	return keys[:min(len(keys), maxExcerptNodes)]
}

// findOtherDrawnNode returns a node that is not among keys and has a place for each title. It prefers a leader.
func findOtherDrawnNode(nodes []scene.Node, keys, titles []string) (key string, ok bool) {
	for _, node := range nodes {
		lacks := func(title string) bool { return node.Place(title).Title == "" }
		if slices.Contains(keys, node.Key) || slices.ContainsFunc(titles, lacks) {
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
// places lose their hints unless the node is an outside component, and their marks unless keepsMarks is set.
// A place with a single slot loses the slot's second line.
func keepPlaces(node scene.Node, keepsMarks bool, keep func(scene.Place) bool) scene.Node {
	var places []scene.Place
	for _, p := range node.Places {
		if keep(p) {
			p.Span = 0
			p.Flows = p.Flows && declaresRow(node)
			p.Descends = false
			p.Essential = true
			if !isOutside(node) {
				p.Hint = ""
			}
			if !keepsMarks {
				p.Marks = nil
			}
			if p.Shape == scene.Slots && len(p.Items) == 1 {
				p.Items = slices.Clone(p.Items)
				p.Items[0].Sub = ""
			}
			places = append(places, p)
		}
	}
	node.Places = places
	return node
}

func hasHarm(p scene.Place) bool { return p.HasFlag(scene.Harm) }

func hasCause(p scene.Place) bool { return p.HasFlag(scene.Cause) }

func isFlagged(p scene.Place) bool { return hasHarm(p) || hasCause(p) }

func isFlaggedBox(p scene.Place) bool { return isFlagged(p) && !isValue(p) }

func isEssentialAndFilled(p scene.Place) bool {
	return p.Essential && (len(p.Items) > 0 || p.Tree != nil)
}

func declaresRow(n scene.Node) bool {
	return slices.ContainsFunc(n.Places, func(p scene.Place) bool { return p.Placement != scene.Unplaced })
}

func isOutside(n scene.Node) bool { return n.Size == scene.Outside }

func isValue(p scene.Place) bool { return p.Shape == scene.Value || p.Shape == scene.BigValue }

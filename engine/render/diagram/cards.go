package diagram

import (
	"slices"

	"interleave/engine/scene"
)

// maxTierNodes is the most nodes in one row.
const maxTierNodes = 4

// A cardGrid holds the positions of the cards, which are the nodes outside the table of replicas. It depends only on
// their keys and sizes.
type cardGrid struct {
	strip []scene.Node // the outside nodes, above all tiers
	tiers []tier
	spans map[string]span // by the key of a node
}

// tier is one row of nodes.
type tier struct {
	nodes  []scene.Node
	blanks int // empty columns that make it as wide as the tier above
}

// span is the position of a node, in percent of the diagram's width.
type span struct {
	tier        int // stripTier for an outside node
	left, right float64
}

const stripTier = -1

func (s span) center() float64 { return (s.left + s.right) / 2 }

func newCardGrid(nodes []scene.Node) cardGrid {
	l := cardGrid{spans: map[string]span{}}
	var inside, wide []scene.Node
	for _, node := range nodes {
		switch node.Size {
		case scene.Outside:
			l.strip = append(l.strip, node)
		case scene.Wide:
			wide = append(wide, node)
		default:
			inside = append(inside, node)
		}
	}
	l.recordSpans(stripTier, tier{nodes: l.strip})
	if len(inside) > 0 {
		// Use as few tiers as possible, and spread the nodes evenly over them.
		tiers := ceilDiv(len(inside), maxTierNodes)
		l.addTiers(inside, ceilDiv(len(inside), tiers))
	}
	l.addTiers(wide, 1)
	return l
}

func (g *cardGrid) addTiers(nodes []scene.Node, perTier int) {
	for row := range slices.Chunk(nodes, perTier) {
		t := tier{nodes: row, blanks: perTier - len(row)}
		g.recordSpans(len(g.tiers), t)
		g.tiers = append(g.tiers, t)
	}
}

// isCrowded reports whether a tier has several narrow nodes, which then get still less room.
func (t tier) isCrowded() bool {
	narrow := 0
	for _, n := range t.nodes {
		if n.Size == scene.Narrow {
			narrow++
		}
	}
	return narrow > 1
}

// The widths of a narrow node, relative to a regular one.
const (
	narrowShare  = 0.5
	crowdedShare = 0.3
)

// widthShare returns the width of a node relative to a regular one.
func (t tier) widthShare(n scene.Node) float64 {
	switch {
	case n.Size != scene.Narrow:
		return 1
	case t.isCrowded():
		return crowdedShare
	}
	return narrowShare
}

// recordSpans stores in g.spans the left and right edge of each node of the row t, together with the
// given index, which is the number of that row or stripTier.
func (g cardGrid) recordSpans(index int, t tier) {
	total := float64(t.blanks)
	left := 0.0
	for _, node := range t.nodes {
		total += t.widthShare(node)
	}
	for _, node := range t.nodes {
		right := left + 100*t.widthShare(node)/total
		g.spans[node.Key] = span{index, left, right}
		left = right
	}
}

func ceilDiv(a, b int) int { return (a + b - 1) / b }

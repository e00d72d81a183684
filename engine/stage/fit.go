package stage

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"interleave/engine/scene"
)

// The server does not know the size of the window. It estimates the width of each part and encodes
// it in a CSS class, which the container queries of stage.css compare with the available width.

// Em is a width in units of the stage's font size.
type Em float64

// These widths must match stage.css.
const (
	nodeGap     Em = 1.2
	nodePadding Em = 2
	placeGap    Em = 1.4
	slotChrome  Em = 0.4 // the border of a slot, and the gap beside it
	smallText   Em = 0.88
)

// These minimum widths apply however short the texts of the initial state are.
const (
	leastNode       Em = 20
	leastNarrowNode Em = 11
	leastSlot       Em = 3.5
	leastLogSlot    Em = 1.75
	leastStripPlace Em = 9
	stripRole       Em = 10
	stripChrome     Em = 19 // the name and the events of an outside node
)

// longName is the length beyond which a value may wrap inside an identifier, such as the name of an
// exception.
const longName = 20

// maxRowSlots is the number of slots beyond which a row without marks may wrap.
const maxRowSlots = 4

// The widths between which stage.css can wrap nodes. It has no query beyond them.
const (
	narrowest Em = 32
	widest    Em = 108
)

// TextWidth estimates the width of a line in the stage's font, erring on the wide side.
func TextWidth(text string) Em {
	var width Em
	for _, r := range text {
		switch {
		case strings.ContainsRune(" ijlftrI.,:;'·()", r):
			width += 0.33
		case strings.ContainsRune("mwMW", r) || r > unicode.MaxLatin1:
			width += 0.9
		case unicode.IsUpper(r):
			width += 0.72
		default:
			width += 0.6
		}
	}
	return width
}

// roundUpToBreakpoint rounds w up to a width for which stage.css has a container query. A width
// beyond the largest of those, the constant widest, becomes that one.
func (w Em) roundUpToBreakpoint() Em {
	step := 1
	if w > 64 {
		step = 4
	} else if w > 12 {
		step = 2
	}
	return min(widest, max(5, Em(ceilDiv(int(w+0.99), step)*step)))
}

func (w Em) breakpointClass(prefix string) string {
	return prefix + strconv.Itoa(int(w.roundUpToBreakpoint()))
}

// From returns the CSS class that shows an element only if its container is at least w wide.
func (w Em) From() string { return w.breakpointClass("from") }

// Below returns the CSS class that shows an element only if its container is narrower than w.
func (w Em) Below() string { return w.breakpointClass("below") }

// wrapWidths holds the stage widths below which nodes wrap onto further rows. The zero value means
// that they never do.
type wrapWidths struct {
	row     Em // the width that the widest tier needs
	pairs   Em // the width that two nodes need
	strip   Em // the width that the outside nodes need side by side
	outside Em // the width that one of them needs for a single line
}

// computeWrapWidths returns the stage widths below which the nodes of l wrap onto further rows. It
// uses only what is the same at every step, so that nodes do not move. For a compact stage or one
// with nested values it returns the zero value, which means never.
func (r *renderer) computeWrapWidths(l layout) wrapWidths {
	var w wrapWidths
	if r.Compact || hasTrees(r.Scene) {
		return w
	}
	for _, t := range l.tiers {
		if len(t.nodes) < 2 {
			continue
		}
		var unit Em // of a regular node; a narrow one has half of it
		shares := Em(t.blanks)
		for _, n := range t.nodes {
			unit = max(unit, r.nodeWidth(n)/Em(widthShare(n)))
			shares += Em(widthShare(n))
		}
		w.row = max(w.row, unit*shares+nodeGap*Em(len(t.nodes)+t.blanks-1))
		w.pairs = max(w.pairs, 2*unit+nodeGap)
	}
	for _, n := range l.strip {
		width := stripChrome + leastStripPlace*Em(len(n.Places))
		if r.initial.Node(n.Key).Role != "" {
			width += stripRole
		}
		w.strip, w.outside = w.strip+width, max(w.outside, width)
	}
	return w
}

// tierClass returns the CSS classes, such as "wrap64 stack42", that wrap a row of nodes on a narrow
// stage, or "" if no row ever wraps. The arrows between the rows get them too.
func (w wrapWidths) tierClass() string {
	return textIf(w.row > 0, w.row.breakpointClass("wrap")+" "+min(w.row, w.pairs).breakpointClass("stack"))
}

// outsideNodesClass returns the CSS classes for the nodes above the replicas, such as clients, or ""
// if they never wrap. The classes stack those nodes on a narrow stage, and move their values to a
// separate line on a still narrower one.
func (w wrapWidths) outsideNodesClass() string {
	return textIf(w.strip > 0, max(w.strip, narrowest).breakpointClass("stack")+" "+max(w.outside, narrowest).breakpointClass("wrap"))
}

// fillerClass returns the CSS classes of an empty column for the row of nodes t, or "" if it needs
// none. When an odd number of nodes wraps into pairs, that column keeps the last node as wide as the
// others.
func (w wrapWidths) fillerClass(t tier) string {
	return textIf(w.row > 0 && len(t.nodes) > 1 && (len(t.nodes)+t.blanks)%2 == 1, "blank odd "+w.row.Below()+" "+w.pairs.From())
}

// nodeWidth returns the width that a node needs for its texts in the initial state.
func (r *renderer) nodeWidth(n scene.Node) Em {
	width := leastNode
	if n.Size == scene.Narrow {
		width = leastNarrowNode
	}
	for _, p := range r.initial.Node(n.Key).Places {
		if p.Shape == scene.Slots && slices.ContainsFunc(n.Places, func(shown scene.Place) bool { return shown.Title == p.Title }) {
			share := Em(cmp.Or(p.Span, scene.Columns)) / scene.Columns
			width = max(width, (slotsWidth(p, n.Size)+placeGap)/share-placeGap+nodePadding)
		}
	}
	return width
}

// slotsWidth returns the width that one row of the items of p needs in a node of the given size.
func slotsWidth(p scene.Place, size scene.Size) Em {
	slot, count := leastLogSlot, ceilDiv(len(p.Items), max(1, p.Rows))
	if len(p.Marks) == 0 {
		count = min(count, maxRowSlots)
	}
	if len(p.Marks) == 0 && size != scene.Narrow {
		slot = leastSlot
	}
	for _, item := range p.Items {
		slot = max(slot, longestWordWidth(item.Text)+slotChrome, smallText*unbreakableWidth(item.Sub)+slotChrome)
	}
	return slot * Em(count)
}

// unbreakableWidth returns the width of the longest part of a text that no line break can divide.
func unbreakableWidth(text string) Em {
	var longest Em
	for _, piece := range splitIdentifiers(text) {
		longest = max(longest, longestWordWidth(piece))
	}
	return longest
}

func longestWordWidth(text string) Em {
	var longest Em
	for word := range strings.FieldsSeq(text) {
		longest = max(longest, TextWidth(word))
	}
	return longest
}

// splitIdentifiers splits text where a line may break inside an identifier: after an underscore,
// and between a lower-case and an upper-case letter.
func splitIdentifiers(text string) []string {
	var pieces []string
	from, last := 0, rune(0)
	for i, r := range text {
		if i > from && (last == '_' && r != '_' || unicode.IsUpper(r) && unicode.IsLower(last)) {
			pieces, from = append(pieces, text[from:i]), i
		}
		last = r
	}
	return append(pieces, text[from:])
}

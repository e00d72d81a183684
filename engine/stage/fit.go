package stage

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"interleave/engine/scene"
)

// The server does not know the window. It estimates how wide each part must be, and says so in
// classes, which the container queries of stage.css compare with the room that there is.

// Em is a width in units of the stage's font size.
type Em float64

// Widths of stage.css.
const (
	nodeGap     Em = 1.2
	nodePadding Em = 2
	placeGap    Em = 1.4
	slotChrome  Em = 0.4 // the border of a slot, and the gap beside it
	smallText   Em = 0.88
)

// The least widths, whatever the first state shows.
const (
	leastNode       Em = 20
	leastNarrowNode Em = 11
	leastSlot       Em = 3.5
	leastLogSlot    Em = 1.75
	leastStripPlace Em = 9
	stripRole       Em = 10
	stripChrome     Em = 19 // the name and the events of an outside node
)

// longName is the length beyond which a value may wrap inside a name, such as that of an exception.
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

// roundUpToBreakpoint returns the next width for which stage.css has a query.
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

// From returns the class of an element that is shown only if its container has this width.
func (w Em) From() string { return w.breakpointClass("from") }

// Below returns the class of an element that is shown only if its container lacks this width.
func (w Em) Below() string { return w.breakpointClass("below") }

// A wrapping holds the widths below which the nodes of a stage wrap. It is the zero value if they
// never do.
type wrapWidths struct {
	row     Em // the width that the widest tier needs
	pairs   Em // the width that two nodes need
	strip   Em // the width that the outside nodes need side by side
	outside Em // the width that one of them needs for a single line
}

// computeWrapWidths computes the wrapping of a layout. It uses only what is the same at every step, so
// that nodes do not move.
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

// tierClass returns the CSS classes of the tiers and of the gutters between them.
func (w wrapWidths) tierClass() string {
	return textIf(w.row > 0, w.row.breakpointClass("wrap")+" "+min(w.row, w.pairs).breakpointClass("stack"))
}

// stripClass returns the CSS classes that stack the outside nodes, and then put their values on a
// line of their own.
func (w wrapWidths) stripClass() string {
	return textIf(w.strip > 0, max(w.strip, narrowest).breakpointClass("stack")+" "+max(w.outside, narrowest).breakpointClass("wrap"))
}

// fillerClass returns the CSS classes of the blank that keeps the last of an odd number of nodes as
// wide as the others while they stand in pairs.
func (w wrapWidths) fillerClass(t tier) string {
	return textIf(w.row > 0 && len(t.nodes) > 1 && (len(t.nodes)+t.blanks)%2 == 1, "blank odd "+w.row.Below()+" "+w.pairs.From())
}

// nodeWidth returns the width that a node needs for the texts of the first state.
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

// slotsWidth returns the width that a row of slots needs.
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

// splitIdentifiers cuts a text where a line may break inside a name: after an underscore, and
// before a capital letter that follows a small one.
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

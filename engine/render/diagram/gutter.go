package diagram

import (
	"cmp"
	"slices"
	"strconv"

	"interleave/engine/scene"
)

// gutterLanes is the number of arrows that can run side by side at the left of a table.
const gutterLanes = 2

// topRow is the row number of the table's corner, and of a node that is not in the table. An arrow to a single strip
// ends there. Several strips are the rows above it, and each draws its own piece of an arrow.
const topRow = -1

// hasStripRows reports whether the gutter of the table t goes on beside the strips. t may be nil.
func (r *renderer) hasStripRows(t *shownTable) bool {
	return t != nil && !r.Compact && len(r.stripKeys()) > 1
}

// stripKeys returns the keys of the outside nodes, from top to bottom.
func (r *renderer) stripKeys() (keys []string) {
	for _, n := range r.Scene.Nodes {
		if n.Size == scene.Outside {
			keys = append(keys, n.Key)
		}
	}
	return keys
}

// gutterRowOf returns the row in which the arrows of a node begin and end.
func (r *renderer) gutterRowOf(t *table, key string) int {
	strips := r.stripKeys()
	i := slices.Index(strips, key)
	if i < 0 || len(strips) == 1 {
		return t.rowOf(key)
	}
	return topRow - len(strips) + i
}

// arrowPiece returns the CSS classes for the piece of an arrow that lies in row. The arrow leads from the row from
// to the row to. It returns "" if the arrow does not touch row.
func arrowPiece(row, from, to int) string {
	if row < min(from, to) || row > max(from, to) {
		return ""
	}
	return joinClasses(
		textIf(from < to, "downward"),
		textIf(from > to, "upward"),
		textIf(row == from, "leaves"),
		textIf(row == to, "arrives"),
	)
}

// rowMessages holds what one row shows of the messages of a step.
type rowMessages struct {
	pieces []string // the CSS classes of each part of an arrow
	words  []messageWords
}

type messageWords struct{ text, class, sender string }

// messagesInRow returns the arrows that touch a row. Those of one sender share a lane, so that a
// broadcast is one arrow with several heads. The words of a message stand on its arrow. A message
// to or from a card has no arrow.
func (r *renderer) messagesInRow(t *table, row int) (m rowMessages) {
	var senders []string
	for _, route := range r.routes {
		if !slices.Contains(senders, route.from) {
			senders = append(senders, route.from)
		}
		from, to := r.gutterRowOf(t, route.from), r.gutterRowOf(t, route.to)
		isDrawn := func(key string) bool { return t.rowOf(key) != topRow || r.Scene.Node(key).Size == scene.Outside }
		class := r.routeClass(route)
		if route.delivery == unsent {
			to = unsentEnd(from, to)
		}
		hasArrow := from != to && isDrawn(route.from) && isDrawn(route.to)
		if piece := arrowPiece(row, from, to); hasArrow && piece != "" {
			lane := "lane" + strconv.Itoa(slices.Index(senders, route.from)%gutterLanes)
			m.pieces = append(m.pieces, joinClasses("wire", lane, piece, class))
		}
		if row == wordsRow(from, to) {
			m.words = append(m.words, messageWords{r.routeText(route), joinClasses("message", class), route.from})
		}
	}
	return m
}

// unsentEnd returns the row in which the arrow of a message that was never sent ends: the next one in its direction,
// where its text stands. From a strip to a replica, that is the first row of the table.
func unsentEnd(from, to int) int {
	if from <= topRow && to > topRow {
		return 0
	}
	return from + cmp.Compare(to, from)
}

// wordsRow returns the row above which the text of a message is written. That is the last gap between rows that the
// arrow crosses. If the receiver is not a replica, the text is written above the sender's row.
func wordsRow(from, to int) int {
	switch {
	case to <= topRow:
		return max(from, 0)
	case to < from:
		return to + 1
	}
	return to
}

// An itemArrow leads from a cause to the value that has come from it. The zero value draws nothing.
type itemArrow struct{ from, to placeKey }

// arrowStartsAtItem reports whether an arrow begins at an item, and not at a node.
func (d *Diagram) arrowStartsAtItem(a scene.Arrow) bool {
	_, _, from := findItem(d.Scene, a.From)
	return from.ID != "" && d.Scene.Node(a.From).Key == ""
}

// findItemArrow returns the first arrow of the scene that begins at a cause and has both ends in sight.
func (r *renderer) findItemArrow() itemArrow {
	for _, a := range r.Scene.Arrows {
		from, _, source := findItem(r.Scene, a.From)
		to, _, _ := findItem(r.Scene, a.To)
		if source.Flag == scene.Cause && r.isVisible(from) && r.isVisible(to) {
			return itemArrow{from.placeKey, to.placeKey}
		}
	}
	return itemArrow{}
}

// pieceBetween returns the CSS classes for the piece of the arrow that lies in row, between the columns left and
// right. It returns "" if the arrow does not pass there.
func (a itemArrow) pieceBetween(t *table, left, right *column, row int) string {
	from, to := t.rowOf(a.from.node), t.rowOf(a.to.node)
	linksTheseColumns := left != nil && left.ID() == a.from.place && right.ID() == a.to.place
	linksTwoRows := from != topRow && to != topRow
	if !linksTheseColumns || !linksTwoRows {
		return ""
	}
	return arrowPiece(row, from, to)
}

package stage

import (
	"cmp"
	"slices"

	"github.com/a-h/templ"

	"interleave/engine/internal/replicas"
	"interleave/engine/scene"
)

// A shownTable is a table that is ready to be rendered.
type shownTable struct {
	*table
	class  string
	feet   []templ.Component // the buttons of each replica
	bands  []shownBand
	folded int // the columns that a phone shows only on request
}

type shownBand struct {
	class    string
	hasBoxes bool
	rows     []int // a later band has only the replicas with a place in it
	columns  []shownColumn
	spare    Em // the width that stays blank, since a few narrow columns should not fill a band
}

type shownColumn struct {
	*column
	class      string
	hint       string // that of all replicas
	sign       sign
	heads      []head
	comparison replicas.Column
	cells      []shownCell
}

// A shownCell is a column's place on one replica.
type shownCell struct {
	content  templ.Component // of an opened trace, which has no place here
	node     scene.Node
	place    *shownPlace // nil if the replica lacks it
	pointers []pointer
	unsaid   []shownMark // marks that only repeat an edge of the bar
	hint     string      // if it differs between the replicas
	hintAt   labelPosition
	link     string // the CSS classes of its part of the arrow between two items
}

// newShownTable returns the table of the replicas, or nil if the stage has only cards.
func (r *renderer) newShownTable() *shownTable {
	// Two runs with three replicas fit a laptop only if each box is one line.
	room, isFlat := firstBandRoom, r.isCompared() && len(r.replicas) > 2 && r.Foot != nil
	if isFlat {
		room = flatBandRoom
	} else if r.isCompared() {
		room = pairedBandRoom
	}
	layout := r.newTable(r.Compact, room)
	if layout == nil {
		return nil
	}
	if r.isCompared() {
		layout.bands = layout.bands[:1]
	}
	t := &shownTable{table: layout}
	box, kind := r.addButtons(t)
	if isFlat && box == boxWidth {
		box, kind = flatBoxWidth, "flat"
	}
	need := box + widthOf(layout.bands[0])
	for _, band := range layout.bands[1:] {
		need = max(need, namesWidth+widthOf(band))
	}
	for i, band := range layout.bands {
		t.bands = append(t.bands, r.newShownBand(t, band, i == 0, need))
	}
	t.class = joinClasses("replicas", kind, textIf(r.isCompared(), "paired"), textIf(len(t.replicas) <= 2, "few"), numberClass(need+tablePadding))
	return t
}

// addButtons sets t.feet, and returns the width and the CSS class of the boxes of the nodes.
func (r *renderer) addButtons(t *shownTable) (width Em, class string) {
	if r.Compact {
		return namesWidth, "unboxed"
	}
	width, class = bareBoxWidth, "bare"
	t.feet = make([]templ.Component, len(t.replicas))
	for i := 0; r.Foot != nil && i < len(t.feet); i++ {
		if t.feet[i] = r.Foot(t.replicas[i]); t.feet[i] != nil {
			width, class = boxWidth, ""
		}
	}
	return width, class
}

func (r *renderer) newShownBand(t *shownTable, columns []*column, isFirst bool, tableWidth Em) shownBand {
	const mostStretch = 1.7
	band := shownBand{hasBoxes: isFirst && !r.Compact}
	for row := range t.replicas {
		band.rows = append(band.rows, row)
	}
	if !isFirst {
		band.rows, band.spare = t.rowsIn(columns), max(0, tableWidth-namesWidth-mostStretch*widthOf(columns))
	}
	var left *column
	for _, c := range columns {
		shown := r.newShownColumn(t.table, left, c)
		switch harm := slices.IndexFunc(r.harmPlaces, func(key placeKey) bool { return key.place == c.ID() }); {
		case harm == 0:
			shown.class += " foremost"
		case !isFirst && harm < 0 && !r.Compact && r.Focus == nil:
			shown.class, t.folded = shown.class+" minor", t.folded+1
		}
		band.columns, left = append(band.columns, shown), c
	}
	has := func(feature func(*column) bool) bool { return slices.ContainsFunc(columns, feature) }
	band.class = joinClasses("rows", textIf(band.hasBoxes, "boxed"), numberClass(len(band.rows)),
		textIf(has(func(c *column) bool { return c.hasHeads() || c.isCompared }), "headed"),
		textIf(has(func(c *column) bool { return len(c.labelledMarks()) > 0 }), "marked"))
	return band
}

// newShownColumn prepares a column. left is its neighbour in the band, or nil.
func (r *renderer) newShownColumn(t *table, left, c *column) shownColumn {
	shown := shownColumn{column: c, heads: c.heads(r.hidesItem)}
	var places []scene.Place
	for _, p := range c.places {
		if p != nil {
			places = append(places, *p)
		}
	}
	// A sign or a hint could give a hidden value away.
	if !slices.ContainsFunc(places, func(p scene.Place) bool { return selectsAny(r.Hide, p.AllCells()) }) {
		shown.comparison = r.compareColumn(t, c)
		shown.sign, shown.hint = r.signOf(shown.comparison), textIf(!isValuePlace(c.Place), commonHint(places))
	}
	isBlank := true
	for row, n := range t.replicas {
		cell := shownCell{node: n, link: r.link.pieceBetween(t, left, c, row)}
		if p := c.places[row]; p != nil {
			r.fillCell(&cell, shown, *p)
			isBlank = isBlank && r.isBlankedByOptions(n, *p)
		}
		shown.cells = append(shown.cells, cell)
	}
	shown.class = joinClasses("column", numberClass(c.width), shown.sign.class, textIf(c.isLog, "entries"), textIf(!c.hasHeads(), "headless"),
		textIf(left != nil && left.Flows, "fed"), textIf(isBlank, "unseen"), textIf(c.hasTightCaption(), "tight"),
		textIf(c.isCompared, "compared"), textIf(len(c.Items) > maxRoomyEntries, "lengthy"),
		[]string{"", "labelled", "labelled twice"}[min(2, len(c.labelledMarks()))])
	return shown
}

// fillCell words the items and marks of p for their column.
func (r *renderer) fillCell(cell *shownCell, c shownColumn, p scene.Place) {
	p.Span, p.Flows, p.Descends, p.Large = 0, false, false, false
	if p.Shape == scene.Queue {
		p.Rows = 1
	}
	shown := r.newShownPlace(cell.node, p, c.sign.class != convergedClass)
	if c.showsSharedState() {
		shown.levelLog()
	}
	shown.class = joinClasses(shown.class, textIf(len(p.Marks) > 0 || cell.node.Uncompared, "has-marks"))
	cell.place, cell.hint = &shown, textIf(shown.Hint != c.hint, shown.Hint)
	if cell.node.Uncompared && c.sign.text != "" && !isValuePlace(p) {
		cell.hint = cmp.Or(cell.hint, "not compared")
	}
	switch items := shown.rows[0]; {
	case c.isLog:
		c.joinEntries(items, c.heads, shown.Cover.Through)
		if c.showsSharedState() {
			nameSharedState(items, c.heads)
		}
	case c.isSingleValue() && len(items) == 1 && items[0].Sub == "" && !items[0].isHidden:
		items[0].Sub, items[0].Term, cell.hint = cell.hint, "", ""
	case len(c.heads) == len(items):
		for i, item := range items {
			items[i].Item, items[i].slotName = withoutHead(item.Item, c.heads[i].name), c.heads[i].name
		}
	}
	var labelled []shownMark
	for _, m := range shown.marks {
		isEdge := namesBarEdge(m.Mark) || repeatsAppliedEdge(m.Mark, p.Items) && !selectsAny(r.Focus, m.Cells)
		switch {
		case m.Label == "": // not introduced yet
		case c.isLog && isEdge && m.Flag == scene.NoFlag && m.shippedNote == "":
			cell.unsaid = append(cell.unsaid, m)
		default:
			labelled = append(labelled, m)
		}
	}
	cell.pointers = groupMarks(labelled)
	cell.hintAt = placeLabels(cell.pointers, cell.hint, c.width-columnGap)
}

// rowClass returns the CSS classes that a replica has along its whole row.
func rowClass(n scene.Node) string {
	return joinClasses("row", textIf(n.Size == scene.Narrow, "low"), conditionClass(n))
}

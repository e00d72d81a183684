package diagram

import (
	"cmp"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine/internal/replicas"
	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
)

// A shownTable is a table that is ready to be rendered.
type shownTable struct {
	*table
	class    string
	sections []shownSection
	fold     fold

	width        textwidth.Em // of the widest section, which decides the size of the type
	queriedWidth textwidth.Em // decides in which windows the columns are squeezed or stacked
}

type shownSection struct {
	class    string
	hasBoxes bool
	wraps    bool
	rows     []int // a later section has only the replicas with a place in it
	columns  []shownColumn
	spare    textwidth.Em // the width that stays blank, since a few narrow columns should not fill a section
}

type shownColumn struct {
	*column
	class      string
	hint       string // shown in the caption, if all replicas have the same hint
	sign       sign
	heads      []head
	comparison replicas.Column
	cells      []shownCell
}

// A shownCell is a column's place on one replica.
type shownCell struct {
	content   templ.Component // only for an opened trace, whose cells have no place
	node      scene.Node
	place     *shownPlace // nil if the replica lacks it
	pointers  []pointer
	sentences []pointer    // the marks that have a line of their own
	isGauged  bool         // each pointer has a line of its own
	unsaid    []shownMark  // marks that get no label, such as "applied 3" where the bar already shows that
	hint      string       // the place's hint, unless the caption shows it
	isLow     bool         // see [renderer.isLowRow]
	remark    string       // see [scene.Place.Remark]
	shelves   []shownShelf // of the whole row, in its first cell
	link      string       // the CSS classes of its part of the arrow between two items
}

// newShownTable returns the table of the replicas, or nil if the diagram has only cards.
func (r *renderer) newShownTable() *shownTable {
	t := &shownTable{table: r.newTable(), class: "replicas"}
	if t.table == nil {
		return nil
	}
	t.fold = r.newFold(t.table, r.height(t))
	rowWidth := widthOf(t.first)
	r.finishRow(t)
	r.chooseShelves(t)
	rowWidth = max(rowWidth, min(widthOf(t.first), r.layout.width))
	line := textwidth.Em(0) // the width of one line of the fold
	if t.fold.showsColumns() {
		line = min(widthOf(t.later), laterSectionWidth)
	}
	optional := r.widenConstants(t.first) // a narrow window breaks them again, rather than stack the columns
	t.sections = []shownSection{r.newShownSection(t, t.first, true)}
	if t.later != nil {
		t.sections = append(t.sections, r.newShownSection(t, t.later, false))
	}
	need := r.layout.boxWidth + rowWidth
	if !r.Compact {
		need = max(need, leastBoxedWidth)
	}
	t.width = max(need+optional, namesWidth+line) + tablePadding
	t.queriedWidth = r.stackingFactor(t.table) * (need + tablePadding)
	return t
}

// stackingFactor returns how much wider than planned a table counts when the style sheet decides whether to stack its
// columns. Columns that are already narrowed cannot be squeezed further, so they stack sooner. That does not apply
// to slim boxes, which can move out of the way.
func (r *renderer) stackingFactor(t *table) textwidth.Em {
	if !r.layout.is(slimLayout) && slices.ContainsFunc(t.first, func(c *column) bool { return c.density > roomy }) {
		return 1.1
	}
	return 1
}

// isLowRow reports whether a row is drawn with less height. That is so for a slim box of a narrow node without buttons.
func (r *renderer) isLowRow(t *table, row int) bool {
	return r.layout.is(slimLayout) && t.replicas[row].Size == scene.Narrow && t.feet[row] == nil
}

// diagramClass returns the CSS classes of the diagram. t may be nil.
func (r *renderer) diagramClass(t *shownTable) string {
	return joinClasses(
		"stage",
		r.layout.class,
		r.layout.variant,
		textIf(r.layout.isFramed, "framed"),
		textIf(r.isShort(t), "is-short"),
		textIf(r.heightWithFold(t) > lowWindowHeight, "is-tall"),
		textIf(t != nil && r.mayListButtons(t), "may-list"),
		textIf(t != nil && t.hasShelves(), "has-shelves"),
		textIf(r.hasStripRows(t), "has-strip-rows"),
		textIf(r.layout.is(slimLayout) && r.survey.hasRemarks, "has-remarks"),
		r.narratedShapeClass(t),
	)
}

func (r *renderer) newShownSection(t *shownTable, columns []*column, isFirst bool) shownSection {
	section := shownSection{hasBoxes: isFirst && !r.Compact, wraps: !isFirst}
	for row := range t.replicas {
		if isFirst || slices.Contains(t.rowsIn(columns), row) {
			section.rows = append(section.rows, row)
		}
	}
	var left *column
	labelLines := 0
	for _, c := range columns {
		shown := r.newShownColumn(t.table, left, c)
		shown.class = joinClasses(shown.class, textIf(r.isFolded(t.table, c), "folded"), r.phoneOrderClass(t.table, c))
		section.columns = append(section.columns, shown)
		left = c
		labelLines = max(labelLines, c.labelLines())
	}
	section.class = joinClasses(
		"rows",
		textIf(section.hasBoxes, "boxed"),
		textIf(section.wraps, "later"),
		textIf(slices.ContainsFunc(columns, (*column).hasSecondHeadLine), "headed"),
		textIf(r.isNarrated() && slices.ContainsFunc(columns, r.hasGauges), "has-gauges"),
		textIf(r.isNarrated() && slices.ContainsFunc(columns, hasTiles), "has-tiles"),
		[]string{"", "marked", "marked twice"}[labelLines],
	)
	return section
}

// phoneOrderClass returns the CSS class that moves a column up on a phone. The column with this run's failure comes
// first, and then the column with its cause. The columns in which the presets fail may be different, and follow.
// A chapter keeps the order in which its text leads through the columns.
func (r *renderer) phoneOrderClass(t *table, c *column) string {
	own := slices.IndexFunc(r.failingPlaces, func(at placeKey) bool { return at.place == c.ID() && t.rowOf(at.node) >= 0 })
	switch {
	case r.isNarrated():
		return ""
	case own >= 0:
		return []string{"has-failure", "has-cause"}[own] + textIf(c.Placement == scene.Featured, " featured")
	case c.Placement == scene.Featured:
		return "featured"
	case slices.Contains(t.later, c) && t.isDeclared:
		return ""
	case c.ID() == t.failing, c.isCompared && c.isSingleValue() && slices.Contains(r.survey.flagged[r.shape], c.ID()):
		return "foremost"
	case r.failsInSomePreset(t, c):
		return "fails-later"
	}
	return ""
}

// failsInSomePreset reports whether some preset shows its failure in a column that the replicas compare. A log
// counts only if the model has declared its row.
func (r *renderer) failsInSomePreset(t *table, c *column) bool {
	if c.isLog && !t.isDeclared {
		return false
	}
	return c.isCompared && slices.Contains(r.survey.failed[r.shape], c.ID())
}

// stripTrails reports whether a phone moves the strip of outside nodes below the table, so that a featured place
// comes first. A strip with buttons, or with the run's failure, stays on top.
func (r *renderer) stripTrails(t *shownTable, strip []scene.Node) bool {
	if t == nil || r.isNarrated() || !slices.ContainsFunc(t.first, func(c *column) bool { return c.Placement == scene.Featured }) {
		return false
	}
	return !slices.ContainsFunc(strip, func(n scene.Node) bool {
		isFlagged := slices.ContainsFunc(r.failingPlaces, func(at placeKey) bool { return at.node == n.Key })
		return isFlagged || r.Foot != nil && r.Foot(n) != nil
	})
}

// rowsOf returns the rows that a column of the section draws. In a section that wraps, it leaves out the trailing rows
// whose replicas lack the place.
func (s shownSection) rowsOf(c shownColumn) []int {
	rows := s.rows
	for s.wraps && c.places[rows[len(rows)-1]] == nil {
		rows = rows[:len(rows)-1]
	}
	return rows
}

// newShownColumn prepares a column. left is its neighbour in the section, or nil.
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
		if !r.OmitsSigns {
			shown.comparison = r.compareColumn(t, c)
			shown.sign = r.signOf(shown.comparison)
		}
		shown.hint = textIf(commonHint(places) == c.fixedHint(), c.fixedHint())
	}
	isBlank := true
	for row, n := range t.replicas {
		cell := shownCell{node: n, isLow: r.isLowRow(t, row), link: r.link.pieceBetween(t, left, c, row)}
		if p := c.places[row]; p != nil {
			r.fillCell(&cell, shown, *p)
			isBlank = isBlank && r.isBlankedByOptions(n, *p)
		}
		if t.hasShelves() && c == t.first[0] {
			cell.shelves = r.newShownShelves(t, row)
		}
		shown.cells = append(shown.cells, cell)
	}
	shown.class = joinClasses(
		"column",
		shown.sign.class,
		textIf(c.isLog, "entries"),
		textIf(!c.hasHeads(), "headless"),
		textIf(left != nil && left.Flows, "fed"),
		textIf(isBlank, "unseen"),
		r.columnNarrationClass(t, c),
		textIf(c.isCompared, "compared"),
		textIf(c.isLengthy(), "lengthy"),
		textIf(isInRow(c.Place) && c.lines == firstSectionLines, "in-row"),
		textIf(c.hasSignLine, "sign-line"),
		textIf(c.hasWrappedHeads(), "wrapped"),
		textIf(c.hasTallHeads(), "tall-heads"),
		textIf(c.hasOnlyNumbers(), "numbered"),
		textIf(c.hasTiles, "tiled"),
		textIf(c.isShelved, "shelved"),
		[]string{"", "labelled", "labelled twice"}[c.labelLines()],
		textIf(r.hasGauges(c), "gauged"),
	)
	return shown
}

// fillCell fills cell with the items and marks of p, and adapts their texts to the column c.
func (r *renderer) fillCell(cell *shownCell, c shownColumn, p scene.Place) {
	p.Span = 0
	p.Flows = false
	p.Descends = false
	p.Large = false
	if p.Shape == scene.Queue {
		p.Rows = 1
	}
	shown := r.newShownPlace(cell.node, p, c.sign.class != convergedClass)
	r.compareAsCell(c.column, cell.node, &shown)
	if c.showsSharedState() {
		shown.levelLog()
	}
	if c.isLog {
		shown.coverWidth = c.percentThrough(shown.Cover.Through)
	}
	cell.place = &shown
	cell.remark = textIf(r.layout.is(slimLayout) && !selectsAny(r.Hide, p.AllCells()), p.Remark)
	cell.hint = textIf(shown.Hint != c.hint, shown.Hint)
	switch items := shown.rows[0]; {
	case c.isLog:
		if c.hasTiles && !cell.isLow {
			for i, t := range c.newTiles(shown) {
				items[i].tile = t
			}
		}
		c.joinEntries(items, c.heads, shown.Cover.Through, shown.countCommitted())
		if c.showsSharedState() {
			c.nameSharedState(items, c.heads)
		}
	case c.isSingleValue() && len(items) == 1 && items[0].Sub == "" && !items[0].isHidden:
		items[0].Sub = cell.hint
		items[0].Term = ""
		cell.hint = ""
	case len(c.heads) == len(items):
		for i, item := range items {
			items[i].Item = withoutHead(item.Item, c.heads[i].name)
			items[i].slotName = c.heads[i].name
			if i == findHintedSlot(p) && !item.isHidden {
				items[i].Sub = textIf(c.lines == firstSectionLines, cell.hint)
				cell.hint = ""
			}
		}
	}
	for i, item := range shown.rows[0] {
		shown.rows[0][i].noteClass = c.noteClass(item)
		isTallCell := isInRow(c.Place) && c.lines == firstSectionLines
		shown.rows[0][i].hasRoomAbove = isTallCell && len(strings.Fields(item.Text)) < firstSectionLines
	}
	r.placeMarks(cell, c.column, shown)
}

// placeMarks decides for each mark of a cell whether it gets a line of its own, a pointer, or no drawing at all.
func (r *renderer) placeMarks(cell *shownCell, c *column, p shownPlace) {
	var labelled []shownMark
	for i, m := range p.marks {
		if c.isLog {
			m.width = c.percentThrough(m.Through)
		}
		isEdge := namesBarEdge(m.Mark) || repeatsAppliedEdge(m.Mark, p.Items) && !selectsAny(r.Focus, m.Cells)
		isPlain := m.Flag == scene.NoFlag && m.unpatchedNote == ""
		if c.isSentence(i) && p.Marks[i].Sentence != "" {
			m.Label = cmp.Or(m.Sentence, m.Label) // a hidden mark has only its "?"
			cell.sentences = append(cell.sentences, separateMarks([]shownMark{m})...)
			continue
		}
		if m.Label == "" {
			continue // for example, the walkthrough has not introduced the mark yet
		}
		isPlainInLog := c.isLog && isPlain
		if isPlainInLog && (isEdge || c.isSentence(i)) {
			cell.unsaid = append(cell.unsaid, m)
		} else {
			labelled = append(labelled, m)
		}
	}
	cell.pointers = groupMarks(labelled)
	cell.isGauged = r.hasGauges(c) && cell.hint == ""
}

// noteClass returns the CSS class for an item's note, such as "unpatched: 4". The class shows the note only if the
// cell has room. The item's tooltip always has the note.
func (c *column) noteClass(item shownItem) string {
	switch {
	case item.unpatchedNote == "":
		return ""
	case c.isLog, c.Shape == scene.Queue, c.Shape == scene.BigValue, item.Sub != "" && c.lines < firstSectionLines:
		return "sr"
	}
	return (0.95 * textwidth.Wrapped(c.lines, item.Text, item.Sub, item.unpatchedNote)).From()
}

// signForms returns the sign of a column, and a short form for a window in which it has no room.
func (c shownColumn) signForms() []sign {
	short := c.comparison.ShortSign()
	if c.sign.class == convergedClass {
		short = "✓ same"
	}
	if short == "" || short == c.sign.text {
		return []sign{{"sign", c.sign.text}}
	}
	need := 0.95 * textwidth.Of(c.sign.text)
	switch {
	case c.hasSignLine:
		need += textwidth.Of(c.hint)
	case !c.hasSignBelow:
		need += c.titleWidth()
	}
	return []sign{{"sign " + need.From(), c.sign.text}, {"sign " + need.Below(), short}}
}

// rowClass returns the CSS classes that a replica has along its whole row.
func (r *renderer) rowClass(n scene.Node) string {
	return joinClasses("row", textIf(n.Size == scene.Narrow, "low"), textIf(n.Key == cmp.Or(r.Acting, r.actor), "acts"), faultClass(n))
}

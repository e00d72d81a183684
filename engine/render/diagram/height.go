package diagram

import (
	"cmp"
	"slices"

	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
)

// The least heights of the parts of a diagram. The height of a replica's row is in [layout]. If a window is taller than
// their sum, the style sheet spreads the extra room.
const (
	stripHeight    textwidth.Em = 3.8
	captionHeight  textwidth.Em = 1.9
	headsHeight    textwidth.Em = 1.5
	lowRowHeight   textwidth.Em = 4.2 // of a node of which little is shown
	foldLineHeight textwidth.Em = 1.8
	sentenceHeight textwidth.Em = 1.2
	laterRowHeight textwidth.Em = 2.55
	lineHeight     textwidth.Em = 1.1
	cardHeight     textwidth.Em = 8.2 // without its places
	slotsHeight    textwidth.Em = 2.5
	largeHeight    textwidth.Em = 3.6

	narratedCardHeight textwidth.Em = 5 // it has no buttons

	usualHeight     textwidth.Em = 41.9 // what a window of 720 to 780 pixels leaves for a diagram
	shortHeight     textwidth.Em = 38.2 // the same for 720 pixels, with a timeline of the full width
	lowWindowHeight textwidth.Em = 36   // the same for 650 pixels
)

// slotsInLine is the number of slots beyond which a laptop wraps those of a card.
const slotsInLine = 8

// height returns the least height of the diagram without its fold. t may be nil.
func (r *renderer) height(t *shownTable) textwidth.Em {
	l := r.grid()
	sum := stripHeight * textwidth.Em(len(l.strip))
	card := cardHeight
	if r.layout.is(narratedLayout) {
		card = narratedCardHeight
	}
	for _, tier := range l.tiers {
		var tallest textwidth.Em
		for _, n := range tier.nodes {
			tallest = max(tallest, card+placesHeight(n.Places))
		}
		sum += tallest
	}
	if t == nil {
		return sum
	}
	sum += r.headHeight(t)
	for row := range t.replicas {
		sum += r.rowHeight(t, row)
	}
	return sum
}

// heightWithFold returns the least height of the diagram as a page first shows it. t may be nil.
func (r *renderer) heightWithFold(t *shownTable) textwidth.Em {
	sum := r.height(t)
	if t == nil {
		return sum
	}
	if t.fold.hasLinkOnLaptop() {
		sum += foldLineHeight
	}
	if t.fold.showsColumns() {
		sum += t.wrappedHeight(t.unshelved())
	}
	return sum
}

// heightWithOpenFold returns the least height of the diagram after the reader has opened its fold. t may be nil.
func (r *renderer) heightWithOpenFold(t *shownTable) textwidth.Em {
	if t == nil || t.fold.showsColumns() {
		return r.heightWithFold(t)
	}
	return r.heightWithFold(t) + t.wrappedHeight(t.unshelved())
}

// isShort reports whether the diagram leaves room for a timeline of the full width. If the run's preset names versions
// on its nodes, those lines count in every version, so that the timeline keeps its form when the reader switches.
func (r *renderer) isShort(t *shownTable) bool {
	tallest := *r
	drawn := *r.Diagram
	drawn.hasOtherVersions = r.hasOtherVersions || r.presetHasOtherVersions
	tallest.Diagram = &drawn
	return tallest.heightWithFold(t) <= shortHeight
}

// headHeight returns the height of the captions and heads above the first row.
func (r *renderer) headHeight(t *shownTable) textwidth.Em {
	most := 0
	for _, c := range t.first {
		most = max(most, c.extraHeadLines(r.layout.isFramed))
	}
	return captionHeight + lineHeight*textwidth.Em(1+most)
}

// extraHeadLines returns the lines that a column has besides its title and one line of heads.
func (c *column) extraHeadLines(countsGroups bool) (lines int) {
	if c.hasTiles {
		return 0
	}
	for _, hasLine := range []bool{c.hasSignLine, c.hasWrappedHeads(), c.hasTallHeads(), countsGroups && c.slotGroups() != nil} {
		if hasLine {
			lines++
		}
	}
	return lines
}

// rowHeight returns the least height of a replica's row: that of the layout, and the lines that this run adds.
func (r *renderer) rowHeight(t *shownTable, row int) textwidth.Em {
	height := r.layout.rowHeight
	switch {
	case r.layout.is(narratedLayout):
		return height + r.heightOfTiles(t.first)
	case r.isLowRow(t.table, row):
		return lowRowHeight
	}
	if r.hasOtherVersions {
		height += lineHeight
	}
	if r.hasOtherVersions && r.layout.is(slimLayout) { // the name of the version wraps
		height += lineHeight
	}
	for _, c := range t.first {
		if c.hasSentences && c.places[row] != nil {
			height += sentenceHeight * textwidth.Em(c.sentencesOf(*c.places[row]))
		}
	}
	if t.hasShelves() {
		return max(height, shelvedRowHeight)
	}
	return height
}

// heightOfTiles returns what tiles add to the row of a chapter, which is planned for a bar.
func (r *renderer) heightOfTiles(row []*column) (most textwidth.Em) {
	for _, c := range row {
		if !c.hasTiles {
			continue
		}
		lines := 1
		if r.hasGauges(c) {
			lines = gaugedMarks
		}
		most = max(most, lineHeight*textwidth.Em(lines))
	}
	return most
}

// wrappedHeight returns the height of the later section on a laptop, where its columns wrap into lines.
func (t *table) wrappedHeight(columns []*column) (sum textwidth.Em) {
	head := captionHeight
	if slices.ContainsFunc(columns, (*column).hasSecondHeadLine) {
		head += headsHeight
	}
	for len(columns) > 0 {
		count := 1
		for count < len(columns) && widthOf(columns[:count+1]) <= laterSectionWidth {
			count++
		}
		sum += head + laterRowHeight*textwidth.Em(len(t.rowsIn(columns[:count])))
		columns = columns[count:]
	}
	return sum
}

func (c *column) hasSecondHeadLine() bool { return c.hasHeads() || c.hasSignBelow }

// placesHeight returns the height of places that fill the rows of a card in their order.
func placesHeight(places []scene.Place) textwidth.Em {
	var above, row textwidth.Em
	used := 0
	for _, p := range places {
		span := cmp.Or(p.Span, scene.Columns)
		used += span
		if used > scene.Columns {
			above += row
			row = 0
			used = span
		}
		switch {
		case p.Large:
			row = max(row, captionHeight+largeHeight)
		case isValuePlace(p):
			row = max(row, slotsHeight)
		default:
			lines := max(1, p.Rows)
			if p.Shape == scene.Slots && p.Marks == nil {
				lines = max(lines, ceilDiv(len(p.Items), slotsInLine))
			}
			row = max(row, captionHeight+slotsHeight*textwidth.Em(lines)+headsHeight*textwidth.Em(len(p.Marks)))
		}
	}
	return above + row
}

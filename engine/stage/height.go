package stage

import (
	"cmp"
	"slices"

	"interleave/engine/scene"
)

// The heights of the parts of a stage at its tightest. They must match stage.css, which spreads the room
// that a window has beyond their sum.
const (
	stripHeight    Em = 3.8
	captionHeight  Em = 1.9
	headsHeight    Em = 1.5
	boxedRowHeight Em = 6.7
	laterRowHeight Em = 2.55
	lineHeight     Em = 1.1
	cardHeight     Em = 8.2 // without its places
	slotsHeight    Em = 2.5
	largeHeight    Em = 3.6

	laptopHeight Em = 37 // what a window of 650 pixels leaves for a stage
)

// slotsInLine is the number of slots beyond which a laptop wraps those of a card.
const slotsInLine = 8

// height returns the least height of the stage with a table, which may be nil.
func (r *renderer) height(t *table) Em {
	l := newLayout(r.cards())
	sum := stripHeight * Em(len(l.strip))
	card := cardHeight
	if r.isNarrated() {
		card = narratedCardHeight
	}
	for _, tier := range l.tiers {
		var tallest Em
		for _, n := range tier.nodes {
			tallest = max(tallest, card+placesHeight(n.Places))
		}
		sum += tallest
	}
	if t == nil {
		return sum
	}
	if !r.isNarrated() && !r.hasOtherVersions && slices.ContainsFunc(t.first, func(c *column) bool { return c.slotGroups() != nil }) {
		sum += lineHeight
	}
	row := boxedRowHeight
	if r.isNarrated() {
		row = narratedRowHeight
	} else if r.hasOtherVersions {
		row += lineHeight
	}
	return sum + captionHeight + lineHeight + row*Em(len(t.replicas)) + t.wrappedHeight(t.later)
}

// wrappedHeight returns the height of the later band on a laptop, where its columns wrap into lines.
func (t *table) wrappedHeight(columns []*column) (sum Em) {
	head := captionHeight
	if slices.ContainsFunc(columns, (*column).hasSecondHeadLine) {
		head += headsHeight
	}
	for len(columns) > 0 {
		count := 1
		for count < len(columns) && widthOf(columns[:count+1]) <= laterBandRoom {
			count++
		}
		sum += head + laterRowHeight*Em(len(t.rowsIn(columns[:count])))
		columns = columns[count:]
	}
	return sum
}

func (c *column) hasSecondHeadLine() bool { return c.hasHeads() || c.hasSignBelow }

// placesHeight returns the height of places that fill the rows of a card in their order.
func placesHeight(places []scene.Place) Em {
	var above, row Em
	used := 0
	for _, p := range places {
		span := cmp.Or(p.Span, scene.Columns)
		if used += span; used > scene.Columns {
			above, row, used = above+row, 0, span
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
			row = max(row, captionHeight+slotsHeight*Em(lines)+headsHeight*Em(len(p.Marks)))
		}
	}
	return above + row
}

// mayFold reports whether a column is neither compared, nor a failure or a cause in a preset, nor named by a caption.
func (r *renderer) mayFold(c *column) bool {
	return !c.isCompared && !slices.Contains(r.survey.flagged[r.layout], c.ID()) && !slices.Contains(r.survey.named[r.layout], c.ID())
}

// chooseFolds returns the columns that a low window shows only on request: the bookkeeping, and then the last
// ones that may fold, as far as that helps the stage to fit.
func (r *renderer) chooseFolds(t *table) (folds []*column) {
	rest := *t
	rest.later = nil
	for _, c := range t.later {
		if r.isBookkeeping(t, c) {
			folds = append(folds, c)
		} else {
			rest.later = append(rest.later, c)
		}
	}
	if r.Focus != nil || r.Compact || r.isNarrated() {
		return folds
	}
	lowest, tried := r.height(&rest), folds
	for i, c := range slices.Backward(rest.later) {
		if lowest <= laptopHeight {
			break
		}
		if !r.mayFold(c) {
			continue
		}
		rest.later, tried = slices.Delete(slices.Clone(rest.later), i, i+1), append(tried, c)
		if height := r.height(&rest) + headsHeight; height < lowest {
			folds, lowest = tried, height
		}
	}
	return folds
}

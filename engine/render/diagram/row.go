package diagram

import (
	"slices"

	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
)

// Each replica is one row, typically with its log at the left and its response at the right. This file chooses the
// columns of that row for every page. The choice depends on the setup and the preset, and never on the step or the version.

// A density says how far the columns of a row are narrowed, so that they fit.
type density int8

const (
	roomy    density = iota
	wrapped          // a head may take two lines, and the signs have a line of their own
	numbered         // a long log also loses the names of its entries
)

func isInRow(p scene.Place) bool { return p.Placement == scene.InRow || p.Placement == scene.Featured }

// chooseRow divides the columns between the row and the fold. It narrows the columns of the row before it
// gives up any of them, and gives up the least important first.
func (r *renderer) chooseRow(t *table, columns []*column) {
	wanted, needed := r.rankForRow(columns, t.failing)
	width := r.layout.width
	r.planToFit(wanted)
	var chosen []*column
	for i, c := range wanted {
		if i < needed || widthOf(chosen)+c.width <= width {
			chosen = append(chosen, c)
		}
	}
	t.overflows = len(chosen) < len(wanted)
	for _, c := range columns {
		switch {
		case slices.Contains(chosen, c):
			t.first = append(t.first, c)
		case !r.layout.isRowOnly:
			t.later = append(t.later, c)
		}
	}
	if t.overflows { // with fewer columns, the remaining ones may not need to be narrowed
		r.planToFit(t.first)
	}
	if r.layout.isDetailed {
		widenValues(t.first, width-widthOf(t.first))
	}
	planWidths(t.later, laterSectionLines)
}

// widenValues gives the room that a row has left to its single values, so that a long word needs no break.
func widenValues(row []*column, spare textwidth.Em) {
	for _, c := range slices.Backward(row) {
		if c.isSingleValue() && c.density > roomy {
			more := max(0, min(spare, textwidth.Em(int(c.extent.slot[1]))-c.width))
			c.width += more
			spare -= more
		}
	}
}

// planToFit narrows the columns until they fit the row, or as far as it can. When two runs are compared, it skips
// the density wrapped: there is not enough height for wrapped names above a long log.
func (r *renderer) planToFit(columns []*column) {
	densities := []density{roomy, wrapped, numbered}
	if r.layout.isLow {
		densities = []density{roomy, numbered}
	}
	for _, d := range densities {
		planDensely(columns, r.layout.lines, d)
		if widthOf(columns) <= r.layout.width {
			return
		}
	}
}

// rankForRow returns the columns that the row should have, the most important first. needed is the number of leading
// columns that must be shown even if they do not fit, such as the failure and its cause. usual is the key of the
// place that fails in other presets.
func (r *renderer) rankForRow(columns []*column, usual string) (ranked []*column, needed int) {
	add := func(matches func(*column) bool) {
		for _, c := range columns {
			if matches(c) && !slices.Contains(ranked, c) {
				ranked = append(ranked, c)
			}
		}
	}
	const mostNeeded = 2
	for i, key := range r.failurePlaces() {
		add(func(c *column) bool { return c.ID() == key && r.isOffered(c) })
		if i == 0 { // featured columns rank right after the failure, and before its cause
			add(func(c *column) bool { return c.Placement == scene.Featured })
		}
	}
	needed = min(len(ranked), mostNeeded)
	isWanted := func(c *column) bool { return isInRow(c.Place) || r.Large }
	add(func(c *column) bool { return isWanted(c) && c.ID() == usual })
	add(func(c *column) bool { return isWanted(c) && c.isAnswer() })
	add(func(c *column) bool { return isWanted(c) && (c.isLog || c.Placement == scene.Featured) })
	if r.isCompared() { // a comparison has no fold, so other places that a failure flags must be in the row
		add(func(c *column) bool { return r.isOffered(c) && slices.Contains(r.survey.flagged[r.shape], c.ID()) })
	}
	add(func(c *column) bool { return isWanted(c) && c.isCompared && c.isEssential })
	add(func(c *column) bool { return isWanted(c) && c.isCompared })
	add(isWanted)
	if r.Large { // a walkthrough draws only what its text needs
		needed = len(ranked)
	}
	return ranked, max(1, needed)
}

// isAnswer reports whether a column has the one value by which replicas are judged, such as a response.
func (c *column) isAnswer() bool { return c.isCompared && c.isEssential && c.isSingleValue() }

// isOffered reports whether a column may join the row. A summarized column may do so only on a large diagram, since
// another column already shows its content.
func (r *renderer) isOffered(c *column) bool { return c.Placement != scene.Summarized || r.Large }

// failurePlaces returns the keys of the places that a run adds to the row, for its failure and its cause.
func (r *renderer) failurePlaces() []string {
	var places []string
	switch {
	case r.OnlyPreset != "":
		places = r.survey.failurePlaces
	case r.preset != nil:
		places = r.preset.failurePlaces(r.scenario)
	}
	if r.isCompared() && r.pairedPlaces != nil { // two runs have no fold that could open for a failure
		return slices.Concat(r.pairedPlaces(), places)
	}
	return places
}

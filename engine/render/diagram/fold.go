package diagram

import (
	"slices"
	"strings"

	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
)

// A fold holds the columns that are not in the row. A link opens them below the table.
type fold struct {
	titles  []string // of its columns; nil if nothing is folded
	shelved []string // of the columns that only a narrow window folds; see shelves.go

	// If a step changes only folded places, the reader would see nothing happen. So the fold either highlights
	// their titles (marked), or describes the change in a short text beside its link (chip).
	hasChips bool
	chip     string
	marked   []string

	startsOpen  bool // at every step of the run, until the reader closes it
	isForced    bool // it has the failure, the cause or a note of this step, so it cannot be closed
	isPhoneOnly bool // in a walkthrough: only a phone folds the columns that the chapter does not discuss
}

// newFold returns the fold of a table. closedHeight is the height of the diagram without it.
func (r *renderer) newFold(t *table, closedHeight textwidth.Em) (f fold) {
	for _, c := range slices.Concat(t.first, t.later) {
		if r.isFolded(t, c) && !slices.Contains(f.titles, c.Title) {
			f.titles = append(f.titles, c.Title)
		}
	}
	if f.titles == nil {
		return f
	}
	if r.isNarrated() {
		f.isPhoneOnly = true
		return f
	}
	f.startsOpen = r.startsOpen(t, closedHeight)
	f.isForced = slices.ContainsFunc(t.later, func(c *column) bool {
		return r.hasBadgeIn(t, c) || r.isOutlined(t, c) || r.isOnlyFocus(t, c)
	})
	titles, changes := r.foldedChanges(t)
	if r.scenario != nil && r.scenario.CaptionsTellChanges {
		f.marked = titles
	} else {
		f.hasChips = true
		f.chip = joinFitting(changes, foldLineWidth-textwidth.Of(f.joinTitles()))
	}
	return f
}

func (f fold) joinTitles() string { return strings.Join(f.titles, ", ") }

// hasLinkOnLaptop reports whether a laptop folds any column.
func (f fold) hasLinkOnLaptop() bool { return !f.areShelved(f.titles...) && !f.isPhoneOnly }

// areShelved reports whether a laptop has all columns with these titles on shelves. That is true of no titles at all.
func (f fold) areShelved(titles ...string) bool {
	return !slices.ContainsFunc(titles, func(title string) bool { return !slices.Contains(f.shelved, title) })
}

// isFolded reports whether a column is shown only on request.
func (r *renderer) isFolded(t *table, c *column) bool {
	if r.isNarrated() {
		return r.columnNarrationClass(t, c) == recededClass
	}
	return slices.Contains(t.later, c) && !r.Compact
}

// startsOpen reports whether the fold is open before the reader touches it.
//
// If the model declares a row, the fold opens if some of that row did not fit. It also opens, if there is room, for a
// reader who builds a run by hand and must see what each click does, unless its columns play no part before the failure.
//
// If the model declares no row, the folded places may matter as much as the others. So the fold opens if there is
// room, or if it has a compared column or a column that a failure flags.
func (r *renderer) startsOpen(t *table, closedHeight textwidth.Em) bool {
	hasRoom := closedHeight+foldLineHeight+t.wrappedHeight(t.later) <= usualHeight
	if t.isDeclared {
		helpsOwnRun := r.preset == nil && r.mayLeadToFailure(t.later)
		return t.overflows || helpsOwnRun && hasRoom
	}
	decides := func(c *column) bool { return c.isCompared || slices.Contains(r.survey.flagged[r.shape], c.ID()) }
	return hasRoom || slices.ContainsFunc(t.later, decides)
}

// mayLeadToFailure reports whether a preset with the same row changes one of the columns on its way to a failure.
// If no such preset fails, any column may matter.
func (r *renderer) mayLeadToFailure(columns []*column) bool {
	changed, hasFailure := r.survey.changedUntilFailure[rowShapeKey(r.initial)]
	return !hasFailure || slices.ContainsFunc(columns, func(c *column) bool { return changed[c.ID()] })
}

// hasBadgeIn reports whether a column shows the failure of the step, or its cause.
func (r *renderer) hasBadgeIn(t *table, c *column) bool {
	return slices.ContainsFunc(r.badges, func(at spot) bool {
		isPatchEffect := slices.ContainsFunc(r.patchEffects, func(e patchEffect) bool { return e.spot == at })
		return at.place == c.ID() && t.rowOf(at.node) >= 0 && !isPatchEffect
	})
}

// isOutlined reports whether a note points at a place of a column.
func (r *renderer) isOutlined(t *table, c *column) bool {
	for row, p := range c.places {
		if p != nil && r.Outlined != nil && r.Outlined(t.replicas[row], *p) {
			return true
		}
	}
	return false
}

// isOnlyFocus reports whether a column shows a tracked or mentioned value that the row does not.
func (r *renderer) isOnlyFocus(t *table, c *column) bool {
	if r.Focus == nil {
		return false
	}
	isOnlyHere := func(cell string) bool {
		return r.Focus(cell) && !slices.ContainsFunc(t.first, func(other *column) bool { return slices.Contains(other.allCells(), cell) })
	}
	return slices.ContainsFunc(c.allCells(), isOnlyHere)
}

// allCells returns the keys of the cells that a column shows on any replica.
func (c *column) allCells() (keys []string) {
	for _, p := range c.places {
		if p != nil {
			keys = append(keys, p.AllCells()...)
		}
	}
	return keys
}

// foldedChanges returns the title and a sentence for each folded place that the step has changed. It returns nothing
// if the step has also changed something in sight.
func (r *renderer) foldedChanges(t *table) (titles, changes []string) {
	for _, n := range r.Scene.Nodes {
		if was := r.before.Node(n.Key); was.Role != n.Role || was.Condition != n.Condition || was.Paused != n.Paused {
			return nil, nil
		}
		for _, p := range n.Places {
			isFolded := t.rowOf(n.Key) >= 0 && slices.ContainsFunc(t.later, func(c *column) bool { return c.ID() == p.ID() })
			if !r.hasChanged(n, p) || p.Placement == scene.Summarized || selectsAny(r.Hide, p.AllCells()) {
				continue
			}
			if !isFolded {
				return nil, nil
			}
			titles = append(titles, p.Title)
			changes = append(changes, r.describeChange(n, p))
		}
	}
	return titles, changes
}

// joinFitting joins as many texts as fit into width, and at least one.
func joinFitting(texts []string, width textwidth.Em) string {
	for len(texts) > 1 && textwidth.Of(strings.Join(texts, "; ")) > width {
		texts = texts[:len(texts)-1]
	}
	return strings.Join(texts, "; ")
}

// hasChanged reports whether the step has changed what a place of n shows.
func (r *renderer) hasChanged(n scene.Node, p scene.Place) bool {
	old, ok := placeAt(r.before, placeKeyOf(n, p))
	return ok && !showsSame(old, p)
}

func showsSame(a, b scene.Place) bool {
	return a.Hint == b.Hint && slices.EqualFunc(a.Items, b.Items, looksSame) && slices.EqualFunc(a.Marks, b.Marks, readsSame)
}

// checkboxID returns the ID of the fold's checkbox. A page remembers the reader's choice by ID, so a fold that
// starts open needs a different ID from a fold that starts closed.
func (f fold) checkboxID(diagramID string) string {
	return diagramID + "unfold" + textIf(f.startsOpen, "-open")
}

// showsColumns reports whether a laptop shows the columns that are not in the row, before the reader does anything.
func (f fold) showsColumns() bool { return f.startsOpen || f.titles == nil || f.isPhoneOnly }

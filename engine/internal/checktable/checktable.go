// Package checktable judges the rows of Check's table by the results of their searches.
package checktable

import (
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/internal/rollout"
)

// Found returns the result of a search of a setup, and false while there is none.
type Found = func(engine.Setup) (explore.Result, bool)

// A Table has the rows of one report. It is safe for concurrent use. Its methods panic if the model does.
type Table struct {
	rollout.Plan
	excuses excuseCache
}

// New returns the table of a report.
func New(s *engine.Scenario) *Table { return &Table{Plan: rollout.New(s)} }

// A Cell says what the searches of one row have found.
type Cell struct {
	// Failures has the most serious one of the default settings, and of each case that has a worse one.
	Failures []Finding
	// Doubt is a violation that is no failure of this version, but denies it a ✓. It is nil if there is none.
	Doubt *Finding
	// Shared has the cases in which the row fails only as the patch does, and Spared those in which it passes
	// although the patch fails.
	Shared, Spared []string

	IsUnsearched bool // a search has no result
	IsUnfinished bool // one has stopped without all its answers
}

// Passes reports whether complete searches have found nothing against the row.
func (c Cell) Passes() bool {
	return c.Failures == nil && c.Doubt == nil && !c.IsUnsearched && !c.IsUnfinished
}

// Judge returns the cell of a row. In other than the default settings, a property that the patch violates
// too does not count against it: see [Table.Shared].
func (t *Table) Judge(row rollout.Row, found Found) (cell Cell) {
	for i, setup := range row.Setups {
		r, isSearched := found(setup)
		cell.IsUnsearched = cell.IsUnsearched || !isSearched
		isDecided := isSearched && r.Failure == nil && !r.Unknown()
		cell.IsUnfinished = cell.IsUnfinished || isSearched && !isDecided
		own := t.findings(setup, t.Cases[i], r)
		if shared := t.patchFindings(i, found); len(shared) > 0 {
			all := len(own)
			own = slices.DeleteFunc(own, func(f Finding) bool { return slices.ContainsFunc(shared, f.isLike) })
			if all > 0 && len(own) == 0 {
				cell.Shared = append(cell.Shared, t.Cases[i])
			} else if all == 0 && isDecided {
				cell.Spared = append(cell.Spared, t.Cases[i])
			}
		}
		cell.add(own)
	}
	return cell
}

// add records the findings of one search, which begin with the most serious.
func (c *Cell) add(findings []Finding) {
	for _, f := range findings {
		if f.IsFailure() {
			if c.Failures == nil || f.rank < c.Failures[len(c.Failures)-1].rank {
				c.Failures = append(c.Failures, f)
			}
			return
		}
		if c.Doubt == nil {
			c.Doubt = &f
		}
	}
}

// patchFindings returns the findings against the patch in a case, or none for the default settings.
func (t *Table) patchFindings(index int, found Found) []Finding {
	if index == 0 {
		return nil
	}
	setup := t.Patched().Setups[index]
	r, _ := found(setup)
	return t.findings(setup, t.Cases[index], r)
}

// Shared returns the most serious finding against the patch in each of the other settings.
func (t *Table) Shared(found Found) (all []Finding) {
	for i := range t.Cases {
		if findings := t.patchFindings(i, found); len(findings) > 0 {
			all = append(all, findings[max(0, slices.IndexFunc(findings, Finding.IsFailure))])
		}
	}
	return all
}

// Needed returns the nodes that need the patch: no set fails that has them all, and each other set does.
// ok is false if the table does not show that.
func (t *Table) Needed(found Found) (nodes []string, ok bool) {
	isNeeded, cells := slices.Repeat([]bool{true}, len(t.Nodes)), make([]Cell, len(t.Sets))
	for i, row := range t.Sets {
		if cells[i] = t.Judge(row, found); cells[i].Passes() {
			for n := range isNeeded {
				isNeeded[n] = isNeeded[n] && row.IsPatched[n]
			}
		}
	}
	for i, row := range t.Sets {
		hasAll := true
		for n := range isNeeded {
			hasAll = hasAll && (row.IsPatched[n] || !isNeeded[n])
		}
		if hasAll && !cells[i].Passes() || !hasAll && cells[i].Failures == nil {
			return nil, false
		}
	}
	for n, title := range t.Nodes {
		if isNeeded[n] {
			nodes = append(nodes, title)
		}
	}
	return nodes, nodes != nil
}

// Package checktable judges the rows of Check's table by the results of their searches.
package checktable

import (
	"slices"
	"sync"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/explore/checkplan"
	"interleave/engine/report/assess"
)

// A Table has the rows of one report. It is safe for concurrent use. Its methods panic if the model does.
type Table struct {
	checkplan.Plan
	excuses     excuseCache
	divergences sync.Map // from the setup in which an upgrade ends to the result of Divergence
}

// New returns the table of a report.
func New(s *engine.Scenario) *Table {
	return &Table{Plan: checkplan.New(s), excuses: excuseCache{backend: analysis.ReplayOnly()}}
}

// Replayer returns the source with which the table replays counterexamples. It keeps their machines, and never searches.
func (t *Table) Replayer() analysis.Backend { return t.excuses.backend }

// A Cell says what the searches of one row have found.
type Cell struct {
	// Failures has the most serious failure of the first case that fails, and then the failure of each later case that
	// is more serious still. A case is a choice of settings, and the default settings come first.
	Failures []Finding
	// Doubt is a violation that does not count as a failure, such as a latent defect, but denies the row its ✓. It may be nil.
	Doubt *Finding
	// Shared has the cases in which the row only has violations that the patch has too. Spared has the cases in which
	// the row passes although the patch has a violation.
	Shared, Spared []string
	// Exceptions has the row's most serious finding in each shared case.
	Exceptions []Finding
	// Assumes has the guarantees of the real system that the row relies on: it has a violation in settings that remove
	// the guarantee. Such violations are not among Failures.
	Assumes []string

	IsUnsearched bool // a search has no result
	IsUnfinished bool // a search has stopped before it had all its answers
}

// Passes reports whether complete searches have found nothing against the row.
func (c Cell) Passes() bool {
	isComplete := !c.IsUnsearched && !c.IsUnfinished
	return isComplete && c.Failures == nil && c.Doubt == nil
}

// Judge returns the cell of a row. Outside the default settings, a violation does not count against the row if the
// patch violates the same property there: see [Table.Shared].
func (t *Table) Judge(row checkplan.Row, lookup assess.ResultLookup) (cell Cell) {
	for i, setup := range row.Setups {
		r, isSearched := lookup(setup)
		cell.IsUnsearched = cell.IsUnsearched || !isSearched
		isDecided := isSearched && r.Panic == nil && !r.Unknown()
		cell.IsUnfinished = cell.IsUnfinished || isSearched && !isDecided
		all := t.findings(setup, t.Cases[i], r)
		ofPatch := t.patchFindings(i, lookup)
		own := slices.DeleteFunc(slices.Clone(all), func(f Finding) bool { return slices.ContainsFunc(ofPatch, f.isLike) })
		switch {
		case len(all) > 0 && t.Assumptions[i] != "":
			cell.Assumes = append(cell.Assumes, t.Assumptions[i])
		case len(own) > 0:
			cell.add(own)
		case len(all) > 0:
			cell.Shared = append(cell.Shared, t.Cases[i])
			cell.Exceptions = append(cell.Exceptions, mostSerious(all))
		case len(ofPatch) > 0 && isDecided:
			cell.Spared = append(cell.Spared, t.Cases[i])
		}
	}
	return cell
}

// OtherFailures returns the failures that the row of a setup has in other settings, each with its run. It returns nil
// if the table has no row for those versions.
func (t *Table) OtherFailures(setup engine.Setup, lookup assess.ResultLookup) []Finding {
	row, ok := t.RowOf(setup)
	if !ok {
		return nil
	}
	return slices.DeleteFunc(t.Judge(row, lookup).Failures, func(f Finding) bool { return f.Run.Scenario == nil || f.Run.Setup == setup })
}

// mostSerious returns the first finding that is a failure, or the first finding if there is no failure.
func mostSerious(findings []Finding) Finding {
	return findings[max(0, slices.IndexFunc(findings, Finding.IsFailure))]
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

// patchFindings returns the findings of the fully patched row in the case with the given index. It returns nil for
// the default settings, and for settings that the real system cannot have.
func (t *Table) patchFindings(index int, lookup assess.ResultLookup) []Finding {
	if index == 0 || t.Assumptions[index] != "" {
		return nil
	}
	setup := t.Patched().Setups[index]
	r, _ := lookup(setup)
	return t.findings(setup, t.Cases[index], r)
}

// Shared returns the most serious finding against the patch in each of the other settings.
func (t *Table) Shared(lookup assess.ResultLookup) (all []Finding) {
	for i := range t.Cases {
		if findings := t.patchFindings(i, lookup); len(findings) > 0 {
			all = append(all, mostSerious(findings))
		}
	}
	return all
}

package grid

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/engine/explore/rollout"
)

// A Standing says how far the patch fixes the ticket's bug.
type Standing int

// The standings. A patch has the first that applies.
const (
	NoPatch         Standing = iota
	NotFixed                 // it has the ticket's bug with the default settings
	FailsSafeguard           // it violates another property that the report requires of a fix
	Undecided                // a search for the bug or for a safeguard is unfinished
	NotReproduced            // the unpatched version passes too
	PartlyFixed              // it has the ticket's bug in other settings, and no other row explains that
	AddsFailure              // it fails a search that the unpatched version passes
	HasSideEffect            // it fails a row that the author counts among its side effects
	NeedsAllNodes            // a partial upgrade adds a failure
	FixedWithLimits          // related failures remain
	FixedSoFar               // a search for a related failure is unfinished
	Fixed
)

// A Summary is the patch's column in one line.
type Summary struct {
	Standing Standing
	// Failure names the reason for FailsSafeguard, AddsFailure and HasSideEffect.
	Failure string
	// Limits is the number of related failures that remain, whatever the standing is.
	Limits int
}

// Summarize returns the summary. It needs only the searches of the patch and of the unpatched version.
func (p *Plan) Summarize(found Found) Summary {
	if p.declared.Columns == nil {
		return Summary{}
	}
	columns := p.declared.Columns[:rollout.PatchColumn+1]
	rows := p.judgeRows(columns, p.withoutIdleBaselines(found))
	patch, unpatched := rows[0].Cells[rollout.PatchColumn], rows[0].Cells[rollout.UnpatchedColumn]
	judged := rows[0].Searches[0]
	unlisted := p.rowsOfDeclaredSetups(rows, found)
	others := slices.Concat(rows[1:], unlisted)
	safeguards := judgeRow(safeguardsOf(judged.Base.Scenario()), columns, p.withoutIdleBaselines(found)).Cells[rollout.PatchColumn]
	find := func(sign Sign) int {
		return slices.IndexFunc(others, func(r Row) bool { return r.Cells[rollout.PatchColumn].Sign == sign })
	}
	failsByDefault := func(s Search) bool { return s.planned.Base == judged.Base && s.Verdict.IsViolation() }
	isTicketBug := func(r Row) bool { return r.HasProperty(judged.Property) }
	sideEffect := slices.IndexFunc(others, func(r Row) bool {
		return r.Group == rollout.SideEffects && r.Cells[rollout.PatchColumn].Sign.IsFailure()
	})

	var summary Summary
	for _, row := range others {
		if row.Cells[rollout.PatchColumn].Sign == Fails {
			summary.Limits++
		}
	}
	switch {
	case slices.ContainsFunc(patch.Searches, failsByDefault):
		summary.Standing = NotFixed
	case safeguards.Sign.IsFailure():
		summary.Standing = FailsSafeguard
		r, _ := found(safeguards.Run.Setup)
		a, _ := r.Answer(safeguards.Property)
		summary.Failure = a.Title
	case patch.Sign == Unfinished, patch.Sign == Inapplicable, safeguards.Sign == Unfinished, unpatched.Sign == Unfinished:
		summary.Standing = Undecided
	case patch.Sign.IsFailure(), slices.ContainsFunc(unlisted, isTicketBug):
		summary.Standing = PartlyFixed
	case unpatched.Sign != Fails:
		summary.Standing = NotReproduced
	case find(Worse) >= 0:
		summary.Standing = AddsFailure
		summary.Failure = others[find(Worse)].Name
	case sideEffect >= 0:
		summary.Standing = HasSideEffect
		summary.Failure = others[sideEffect].Name
	case p.declared.WorsensUpgrade:
		summary.Standing = NeedsAllNodes
	case summary.Limits > 0:
		summary.Standing = FixedWithLimits
	case find(Unfinished) >= 0:
		summary.Standing = FixedSoFar
	default:
		summary.Standing = Fixed
	}
	return summary
}

// safeguardsOf returns the searches for the further properties that a report's patch must keep.
func safeguardsOf(s *engine.Scenario) (f rollout.Failure) {
	for _, safeguard := range s.Safeguards {
		if setup, ok := s.Named(cmp.Or(safeguard.Setup, string(engine.SetupPatched))); ok {
			base, _ := compare.WithRole(setup, engine.SetupUnpatched)
			f.Searches = append(f.Searches, rollout.Search{Base: base, Property: safeguard.Rule})
		}
	}
	return f
}

// rowsOfDeclaredSetups returns a row for each failure that the patch has in a declared setup, if that is the ticket's
// bug, or if the unpatched version lacks it. The grid has no such rows, but the Report lists these failures even if
// answer.txt omits them, so the summary must not sound better.
func (p *Plan) rowsOfDeclaredSetups(shown []Row, found Found) (rows []Row) {
	judged := shown[0].Searches[0]
	s := judged.Base.Scenario()
	for _, declared := range s.Setups {
		setup, _ := s.Named(declared.Name)
		base, _ := compare.WithRole(setup, engine.SetupUnpatched)
		if patched, _ := p.declared.Columns[rollout.PatchColumn].In(base); patched != setup || p.table.AssumptionOf(setup) != "" {
			continue
		}
		isRelevant := func(property string) bool {
			return !isShown(shown, rollout.PatchColumn, property) && (property == judged.Property || holdsAtAGlance(base, property, found))
		}
		if !mayViolate(setup, isRelevant) {
			continue
		}
		r, _ := found(setup)
		for _, a := range r.Answers {
			if !a.Failed() || !isRelevant(a.Name) {
				continue
			}
			if !isFailure(setup, a) || a.Found() && p.table.Excuse(setup, a).IsOtherProblem {
				continue
			}
			failure := rollout.Failure{Searches: []rollout.Search{{Base: base, Property: a.Name}}}
			row := judgeRow(failure, p.declared.Columns[:rollout.PatchColumn+1], found)
			row.Name = row.nameByProperty(found)
			rows = append(rows, row)
		}
	}
	return rows
}

// The start page summarizes every report, and reading a result builds a machine. So these functions avoid that if they can.

// mayViolate is false if the stored results show that a setup violates no relevant property.
func mayViolate(setup engine.Setup, isRelevant func(property string) bool) bool {
	stored, ok := results.Peek(setup)
	for property, outcome := range stored {
		if (explore.Answer{Verdict: outcome}).Failed() && isRelevant(property) {
			return true
		}
	}
	return !ok
}

// holdsAtAGlance is like holds.
func holdsAtAGlance(setup engine.Setup, property string, found Found) bool {
	if stored, ok := results.Peek(setup); ok && (explore.Answer{Verdict: stored[property]}).Failed() {
		return false
	}
	return holds(setup, property, found)
}

// withoutIdleBaselines hides the results of the unpatched version in the settings in which the patch has no failure to
// compare them with. It hides nothing unless the default settings show the bug.
func (p *Plan) withoutIdleBaselines(found Found) Found {
	first := p.declared.Failures[0].Searches[0]
	r, _ := found(first.Base)
	if a, _ := r.Answer(first.Property); !isFailure(first.Base, a) {
		return found
	}
	return func(setup engine.Setup) (explore.Result, bool) {
		unpatched, _ := p.declared.Columns[rollout.UnpatchedColumn].In(setup)
		if setup == unpatched && setup != first.Base {
			patched, _ := p.declared.Columns[rollout.PatchColumn].In(setup)
			if r, _ := found(patched); !r.Failed() {
				return explore.Result{}, false
			}
		}
		return found(setup)
	}
}

package grid

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore"
	"interleave/engine/explore/rollout"
	"interleave/engine/verdict"
)

// A Sign is what the searches of a cell have found.
type Sign int

// The signs. A cell has the first that applies.
const (
	Worse        Sign = iota // a search fails that the column's baseline completes and passes
	Fails                    // a search has a counterexample
	Unfinished               // a search has no result, stopped at a limit, or only reaches a bound of the model
	Passes                   // every search is complete, and has found nothing
	Inapplicable             // the model does not allow these versions in the row's settings, or lacks the property there
)

// IsFailure reports whether a search has a counterexample.
func (s Sign) IsFailure() bool { return s == Worse || s == Fails }

// Mark returns the character that tells the sign without colour.
func (s Sign) Mark() string { return [...]string{"✕", "✕", "?", "✓", "–"}[s] }

// String returns the word beside the mark.
func (s Sign) String() string {
	return [...]string{"worse", "fails", "unfinished", "passes", "does not apply"}[s]
}

// A Cell says what becomes of one failure with one fix.
type Cell struct {
	Sign Sign
	// Closes is true if the cell passes and its baseline fails. The baseline of a follow-up is the patch, and that of
	// any other fix is the unpatched version.
	Closes   bool
	Searches []Search
	// Run is the counterexample of a failure. It has no events if the failure is that a state cannot be reached.
	Run      address.Address
	Property string // that Run violates
	Notes    []int  // their numbers
}

// A Search is what is known of one property in one setup.
type Search struct {
	Setup     engine.Setup
	HasResult bool
	States    int
	Answer    explore.Answer // has only its name without a result
	Verdict   verdict.Property

	planned rollout.Search
}

func (s Search) passes() bool { return s.Verdict.Kind == verdict.Safe }

// judgeRow returns the row of a failure. columns must begin with the unpatched version and the patch.
func judgeRow(failure rollout.Failure, columns []rollout.Column, found Found) Row {
	row := Row{Failure: failure}
	for i, column := range columns {
		var searches []Search
		for _, planned := range failure.Searches {
			if search, applies := lookUp(planned, column, found); applies {
				searches = append(searches, search)
			}
		}
		var baseline Cell
		if column.IsFollowUp {
			baseline = row.Cells[rollout.PatchColumn]
		} else if i != rollout.UnpatchedColumn {
			baseline = row.Cells[rollout.UnpatchedColumn]
		}
		row.Cells = append(row.Cells, newCell(searches, baseline))
	}
	return row
}

// lookUp returns the result of a planned search with the versions of a column.
func lookUp(planned rollout.Search, column rollout.Column, found Found) (s Search, applies bool) {
	setup, isAllowed := column.In(planned.Base)
	if !isAllowed {
		return s, false
	}
	r, hasResult := found(setup)
	a, hasAnswer := r.Answer(planned.Property)
	lacksProperty := hasResult && r.Panic == nil && !hasAnswer
	if lacksProperty || a.Inapplicable != "" {
		return s, false
	}
	if !hasAnswer {
		a = explore.Answer{Name: planned.Property, Verdict: engine.Unknown}
	}
	a.Optional = false // the row asks for the property, even where the system does not require it
	return Search{Setup: setup, HasResult: hasResult, States: r.States, Answer: a, Verdict: verdict.OfProperty(setup, a), planned: planned}, true
}

func newCell(searches []Search, baseline Cell) Cell {
	cell := Cell{Searches: searches}
	fails := func(s Search) bool { return s.Verdict.IsViolation() }
	isWorse := func(s Search) bool {
		return fails(s) && slices.ContainsFunc(baseline.Searches, func(b Search) bool { return b.planned == s.planned && b.passes() })
	}
	if i := slices.IndexFunc(searches, isWorse); i >= 0 {
		return cell.failing(Worse, searches[i])
	}
	if i := slices.IndexFunc(searches, fails); i >= 0 {
		return cell.failing(Fails, searches[i])
	}
	switch {
	case searches == nil:
		cell.Sign = Inapplicable
	case slices.ContainsFunc(searches, func(s Search) bool { return !s.passes() }):
		cell.Sign = Unfinished
	default:
		cell.Sign = Passes
		cell.Closes = baseline.Run.Scenario != nil
	}
	return cell
}

// failing returns the cell with a sign, and with the counterexample of a search.
func (c Cell) failing(sign Sign, s Search) Cell {
	c.Sign = sign
	c.Run = address.Of(s.Setup.Scenario(), s.Setup, s.Answer.Schedule)
	c.Property = s.Answer.Name
	return c
}

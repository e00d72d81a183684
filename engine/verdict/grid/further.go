package grid

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore"
	"interleave/engine/explore/rollout"
	"interleave/engine/verdict"
)

// This file adds the rows that no author declares, so that a ✓ for the ticket's bug hides no other failure in the same
// searches.

// furtherFailures returns the rows that the column with an index adds. A fix other than the patch adds at most one:
// its most serious failure that the patch lacks, unless it fails the ticket's bug anyway. The patch adds all of its own.
func furtherFailures(rows []Row, column int, found Found) (all []rollout.Failure) {
	bug := rows[0]
	if bug.Cells[column].Sign.IsFailure() {
		return nil
	}
	violated := violationsOf(bug.Cells[column], bug.Cells[rollout.PatchColumn], column == rollout.PatchColumn, found)
	if column != rollout.PatchColumn {
		violated = violated[:min(1, len(violated))]
	}
	for _, v := range violated {
		if !isShown(rows, column, v.property) && !isPlayed(rows, column, v.run) {
			all = append(all, bug.WithProperty(v.property))
		}
	}
	return all
}

// isPlayed reports whether a cell of a column has a counterexample already. One failure may violate two properties.
func isPlayed(rows []Row, column int, run address.Address) bool {
	return slices.ContainsFunc(rows, func(r Row) bool {
		own := r.Cells[column].Run
		return own.Setup == run.Setup && slices.Equal(own.Schedule, run.Schedule)
	})
}

// isShown reports whether a column already fails in a row about a property.
func isShown(rows []Row, column int, property string) bool {
	return slices.ContainsFunc(rows, func(r Row) bool { return r.HasProperty(property) && r.Cells[column].Sign.IsFailure() })
}

// A violation is a failure that a search has found.
type violation struct {
	property string
	run      address.Address
	rank     int // the lower, the more serious
}

// violationsOf returns the properties that fail in the setups of a cell, the most serious first. Unless isPatch is set,
// it leaves out those that the patch does not keep in the same settings.
func violationsOf(cell, ofPatch Cell, isPatch bool, found Found) (all []violation) {
	patchKeeps := func(s Search, property string) bool {
		i := slices.IndexFunc(ofPatch.Searches, func(other Search) bool { return other.planned == s.planned })
		return i >= 0 && holds(ofPatch.Searches[i].Setup, property, found)
	}
	for _, s := range cell.Searches {
		r, _ := found(s.Setup)
		for _, a := range r.Answers {
			isKnown := slices.ContainsFunc(all, func(v violation) bool { return v.property == a.Name })
			if isKnown || !a.Failed() {
				continue
			}
			if (isPatch || patchKeeps(s, a.Name)) && isFailure(s.Setup, a) {
				rank, _ := declaration(s.Setup, a.Name)
				all = append(all, violation{property: a.Name, run: address.Of(s.Setup.Scenario(), s.Setup, a.Schedule), rank: rank})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b violation) int { return cmp.Compare(a.rank, b.rank) })
	return all
}

// isFailure reports whether an answer shows a failure, and not only a latent defect or a bound of the model.
func isFailure(setup engine.Setup, a explore.Answer) bool {
	return a.Failed() && verdict.OfProperty(setup, a).Kind == verdict.Fails
}

// holds reports whether a complete search has found nothing against a property.
func holds(setup engine.Setup, property string, found Found) bool {
	r, _ := found(setup)
	a, ok := r.Answer(property)
	return ok && a.Inapplicable == "" && (a.Verdict == engine.Holds || a.Verdict == engine.Reached)
}

// declaration returns what a model says of a property. The lower its rank, the more serious is its violation.
func declaration(setup engine.Setup, property string) (rank int, name engine.RuleEnding) {
	declare := setup.Scenario().Ending
	if declare == nil {
		return 0, name
	}
	properties := declare(setup).Rules
	i := slices.IndexFunc(properties, func(r engine.RuleEnding) bool { return r.Name == property })
	if i < 0 {
		return len(properties), name
	}
	return i, properties[i]
}

// groupBySigns returns the group of a row that searches a further property in the settings of the ticket's bug.
func (r Row) groupBySigns() rollout.Group {
	if !r.Cells[rollout.UnpatchedColumn].Sign.IsFailure() || r.Cells[rollout.PatchColumn].Sign == Worse {
		return rollout.SideEffects
	}
	if r.Cells[rollout.PatchColumn].Sign.IsFailure() {
		return rollout.OutsideScope
	}
	return rollout.TicketBug
}

// nameByProperty names a row that has no name from its author. A model may word a risk for each version, so the words
// are those of the last column that fails.
func (r Row) nameByProperty(found Found) string {
	setup, property := r.Searches[0].Base, r.Searches[0].Property
	for _, cell := range r.Cells {
		if cell.Sign.IsFailure() {
			setup = cell.Run.Setup
		}
	}
	if _, property := declaration(setup, property); property.Risk != "" {
		return property.Risk
	}
	result, _ := found(setup)
	a, _ := result.Answer(property)
	return "a violation of “" + cmp.Or(a.Title, property) + "”"
}

package stepview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/web/internal/places"
)

// A ticketFailure is the failure that the player must cause in a task that names no property to
// break. It is taken from the report's run on the start page. If there is no such run, as may happen
// in a draft, the zero value is used. It accepts any failure caused by the report's bug.
type ticketFailure struct {
	rule           string
	isFixedByPatch bool // if set, a failure that also happens with the patch does not count
}

func newTicketFailure(r *Run) (failure ticketFailure) {
	story, ok := places.PictureRun(r.places, r.addr.Scenario)
	if !ok {
		return failure
	}
	r.tryModelCall(func() {
		if account := analysis.NewPageAccount(r.source, story); account.Forecast.Marks.Harm >= 0 {
			told := account.Summarize(account.Forecast.Marks.Harm)
			failure = ticketFailure{rule: told.Rule, isFixedByPatch: !told.FailsPatched}
		}
	})
	return failure
}

// happensIn reports whether one of a run's own steps, from the given one on, has the failure.
func (t ticketFailure) happensIn(run *analysis.Account, from int) bool {
	f := run.Forecast
	for step := from; step <= f.Own; step++ {
		if f.At(step) == analysis.Harm && t.isAt(run, step) {
			return true
		}
	}
	return false
}

func (t ticketFailure) isAt(run *analysis.Account, step int) bool {
	violatesRule := func(v engine.Verdict) bool { return v.Property == t.rule }
	if t.rule != "" && !slices.ContainsFunc(run.Forecast.Trace.Broken(step), violatesRule) {
		return false
	}
	told := run.Summarize(step)
	return !told.IsOtherProblem && !(t.isFixedByPatch && told.FailsPatched)
}

package reportview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
	"interleave/web/internal/searches"
)

// Summarize returns the newest result of a setup in one line, as [fix.Summarize] judges it. It
// starts no search, and is empty if there is no result.
func Summarize(snap *searches.Snapshot, setup engine.Setup) (summary page.SearchSummary) {
	own := snap.Search(setup)
	if !own.HasResult {
		return summary
	}
	found := func(u engine.Setup) (explore.Result, bool) {
		status := snap.Search(u)
		summary.Earlier = summary.Earlier || status.IsStored
		return status.Result, status.HasResult
	}
	if summary.Sign, _ = fix.Summarize(setup, found); own.Result.Failure == nil {
		summary.Says = describeResult(setup, own.Result, found)
	}
	return summary
}

// describeResult words the result of a setup's search. Without a violation it adds the scope, and the
// other settings with which the same version fails.
func describeResult(setup engine.Setup, r explore.Result, found fix.Found) string {
	states := explore.States(r.States)
	switch failed, undecided := fix.CountFailures(r); {
	case failed > 0:
		return "violates " + sentences.Count(failed, "property", "properties") + " · " + states
	case undecided > 0:
		return sentences.Count(undecided, "property has", "properties have") + " no result yet · " + states
	}
	text := "no violation in " + states
	if slices.ContainsFunc(r.Answers, explore.Answer.Failed) {
		text = "no required property is violated in " + states
	}
	if scope := fix.Scope(setup); scope != "" {
		text += " (" + scope + ")"
	}
	if failures := fix.FailuresElsewhere(setup, found); len(failures) > 0 {
		text += ", but it fails with " + describeSettings(failures[0].Setup, setup)
		if more := len(failures) - 1; more > 0 {
			text += " and in " + sentences.Count(more, "more setup", "more setups")
		}
	}
	return text
}

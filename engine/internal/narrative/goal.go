package narrative

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
)

// isAttempt reports whether the run is a reader's attempt to cause the bug: it is unpatched, and neither a preset nor arranged by a page.
func (n Narrative) isAttempt() bool {
	return n.Account.At.Preset == "" && !n.Account.At.Look.Ending && n.Account.UnderRole(engine.SetupShipped) == n.Account
}

// goal returns what a reader is to bring about, or "" if the run has failed or is no attempt.
func (n Narrative) goal() string {
	f := n.forecast()
	if hasFailed := 0 <= f.Marks.Harm && f.Marks.Harm <= f.Own; !n.IsOwn || n.saved != nil || hasFailed || !n.isAttempt() {
		return ""
	}
	if n.ownBox().Conclusion.IsOtherProblem { // the search has looked for the goal first
		return ""
	}
	return n.scenario().Goal
}

// openGoal is like goal, but returns "" once a search has shown that the goal is out of reach.
func (n Narrative) openGoal() string {
	if goal := n.goal(); goal != "" && n.ownBox().Conclusion.Kind != analysis.CannotFail {
		return goal
	}
	return ""
}

// HasMissedGoal reports whether a search has shown that the reader's goal is out of reach after their last event.
func (n Narrative) HasMissedGoal() bool {
	return n.Step == n.forecast().Own && n.goal() != "" && n.openGoal() == ""
}

// awaitsFirstMove reports whether a run with a goal is empty, or has only the report's prelude.
func (n Narrative) awaitsFirstMove() bool {
	own := n.Account.At.Schedule
	_, report, _ := n.scenario().Preset(engine.ReportPresetName)
	isPrelude := slices.Equal(own, report[:min(len(report), n.scenario().Prelude)])
	return n.Step == len(own) && (len(own) == 0 || isPrelude) && n.goal() != ""
}

// reproduction returns a sentence that says so if an attempt has had the reported failure by the step, or "".
func (n Narrative) reproduction() string {
	if !n.isAttempt() || !n.Account.Summarize(n.Step).IsReported {
		return ""
	}
	if patched := n.Account.UnderRole(engine.SetupPatched); patched != n.Account && n.Account.Summarize(n.Step).FailsPatched { // the ticket's patch would avoid the ticket's bug
		return ""
	}
	return "This run reproduces " + n.scenario().Issue + "."
}

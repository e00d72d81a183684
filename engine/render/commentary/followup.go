package commentary

import (
	"interleave/engine/answer"
	"interleave/engine/verdict/patch"
)

// FollowUp returns the follow-up that all nodes have, if the run has ended well by the step.
func (n Commentary) FollowUp() (column patch.Column, ok bool) {
	grid, i, ok := n.finishedFollowUp()
	if !ok {
		return column, false
	}
	return grid.Columns[i], true
}

// finishedFollowUp returns [Commentary.FollowUp] as a column of the grid.
func (n Commentary) finishedFollowUp() (grid patch.Grid, column int, ok bool) {
	f := n.extended()
	if n.Step != f.Trace.Len() || !f.EndsWell() || !n.Verdict.GivesEndings {
		return grid, 0, false
	}
	plan := patch.Of(n.scenario())
	if column, ok = plan.FollowUpOf(f.Setup); ok {
		grid = plan.Compare(n.Result.Searched)
	}
	return grid, column, ok
}

// explainFollowUp returns the explanation at the end of a run with a follow-up, or nil.
func (n Commentary) explainFollowUp() *explanation {
	grid, column, ok := n.finishedFollowUp()
	if !ok {
		return nil
	}
	return &explanation{patchTitle: "The follow-up", patch: grid.Explain(column), failure: -1}
}

// IsStatedLimit reports whether the run's failure is a limit of the patch that the ticket states.
func (n Commentary) IsStatedLimit() bool {
	preset := n.Result.Summarize(n.extended().Marks.Failure).Limit
	return preset != "" && answer.KindOfPreset(n.scenario().Answer, preset) == answer.Limit
}

package commentary

import (
	"interleave/engine/answer"
	"interleave/engine/verdict/patch"
)

// FollowUp returns the follow-up that all nodes have, if the run has ended well by the step.
func (com Commentary) FollowUp() (column patch.Column, ok bool) {
	grid, i, ok := com.finishedFollowUp()
	if !ok {
		return column, false
	}
	return grid.Columns[i], true
}

// finishedFollowUp returns [Commentary.FollowUp] as a column of the grid.
func (com Commentary) finishedFollowUp() (grid patch.Grid, column int, ok bool) {
	f := com.extended()
	if com.Step != f.Trace.Len() || !f.EndsWell() || !com.Verdict.GivesEndings {
		return grid, 0, false
	}
	plan := patch.Of(com.scenario())
	if column, ok = plan.FollowUpOf(f.Setup); ok {
		grid = plan.Compare(com.Result.Searched)
	}
	return grid, column, ok
}

// explainFollowUp returns the explanation at the end of a run with a follow-up, or nil.
func (com Commentary) explainFollowUp() *explanation {
	grid, column, ok := com.finishedFollowUp()
	if !ok {
		return nil
	}
	return &explanation{patchTitle: "The follow-up", patch: grid.Explain(column), failure: -1}
}

// IsStatedLimit reports whether the run's failure is a limit of the patch that the ticket states.
func (com Commentary) IsStatedLimit() bool {
	preset := com.Result.Summarize(com.extended().Marks.Failure).Limit
	return preset != "" && answer.KindOfPreset(com.scenario().Answer, preset) == answer.Limit
}

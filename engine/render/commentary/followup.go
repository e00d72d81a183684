package commentary

import (
	"cmp"
	"strings"

	"interleave/engine"
	"interleave/engine/patchspec"
	"interleave/engine/verdict/patch"
)

// followUpOf returns the follow-up that all nodes of a setup have.
func followUpOf(setup engine.Setup) (column patch.Column, ok bool) {
	plan := patch.Of(setup.Scenario())
	i, ok := plan.FollowUpOf(setup)
	if ok {
		column.Column = plan.Table.Grid.Columns[i]
	}
	return column, ok
}

// FollowUpTag returns "+ follow-up" or "+ follow-ups" if all nodes of a setup have one whose own name is too long to
// repeat on each node. Otherwise it returns "".
func FollowUpTag(setup engine.Setup) string {
	followUp, ok := followUpOf(setup)
	if !ok || len(followUp.Title) <= maxTagLength {
		return ""
	}
	if strings.Contains(followUp.Addition(), "follow-ups") {
		return "+ follow-ups"
	}
	return "+ follow-up"
}

// maxTagLength is the length of a name that is as easy to read as "+ follow-ups", such as "KIP-279".
const maxTagLength = 12

// shortenTitles gives short titles to the boxes of the patch and of a follow-up, if the third box has one.
func (com Commentary) shortenTitles(boxes []Outcome) {
	if len(boxes) < 3 || com.extended().MayUpgrade() {
		return
	}
	if tag := FollowUpTag(com.Verdict.Boxes[2].Setup); tag != "" {
		boxes[1].ShortTitle = "Patch alone"
		boxes[2].ShortTitle = "Patch " + tag
	}
}

func (o Outcome) boxTitle() string { return cmp.Or(o.ShortTitle, o.Title) }

// NameFollowUp returns the sentence with the full name of a follow-up.
func NameFollowUp(followUp patch.Column) string {
	return "This is the patch plus " + followUp.Addition() + "."
}

// nameUnfinishedFollowUp returns [NameFollowUp] for the story, or "" once the headline has that sentence.
func (com Commentary) nameUnfinishedFollowUp() string {
	setup := com.extended().Setup
	if FollowUpTag(setup) == "" {
		return ""
	}
	if _, isFinished := com.FollowUp(); isFinished {
		return ""
	}
	followUp, _ := followUpOf(setup)
	return NameFollowUp(followUp)
}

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
	followUp, ok := com.FollowUp()
	if !ok {
		return nil
	}
	return &explanation{patchTitle: "The follow-up", patch: followUp.Explain(), failure: -1}
}

// IsStatedLimit reports whether the run's failure is a limit of the patch that the ticket states.
func (com Commentary) IsStatedLimit() bool {
	preset := com.Result.Summarize(com.extended().Landmarks.Failure).Limit
	return preset != "" && patchspec.KindOfPreset(com.scenario().AnswerText, preset) == patchspec.Limit
}

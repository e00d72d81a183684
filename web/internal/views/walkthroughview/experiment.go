package walkthroughview

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/render/pseudocode"
	"interleave/engine/report/fix"
	"interleave/engine/sentences"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/page"
)

var trialTones = map[string]fix.Tone{"✕": fix.Bad, "✓": fix.Good}

// shownTrial returns the cell of the experiment whose run the page shows, or nil.
func (l shownChapter) shownTrial() *walkthrough.Trial { return l.Experiment.Trial(l.at.Answer) }

// votedTrial returns the cell on which a class is voting, or nil. The address names it in Guess. When the cell is
// then tried, Answer names it too, and Guess stays so that the page knows which vote to reveal.
func (l shownChapter) votedTrial() *walkthrough.Trial {
	if l.at.Answer != "" {
		return nil
	}
	return l.Experiment.Trial(l.at.Guess)
}

func fails(t *walkthrough.Trial) bool { return t.Mark == "✕" }

// restingTrial returns the cell whose run has played to its end on the page, or nil. Unlike shownTrial, it returns
// nil while the run is still playing.
func (l shownChapter) restingTrial() *walkthrough.Trial {
	if l.at.HasStep {
		return nil
	}
	return l.shownTrial()
}

// trialAt returns the cell in a row and a column, or nil.
func (l shownChapter) trialAt(row, column int) *walkthrough.Trial {
	for i, t := range l.Experiment.Trials {
		if t.Row == row && t.Column == column {
			return &l.Experiment.Trials[i]
		}
	}
	return nil
}

// hasShortRowLabels reports whether no row of the experiment has a longer label than "Unpatched".
func (l shownChapter) hasShortRowLabels() bool {
	return !slices.ContainsFunc(l.Experiment.Rows, func(label string) bool { return len(label) > len("Unpatched") })
}

func (l shownChapter) isNewRow(row int) bool {
	return slices.ContainsFunc(l.Experiment.Trials, func(t walkthrough.Trial) bool { return t.Row == row && !t.IsKnown })
}

func (l shownChapter) trialAddress(t *walkthrough.Trial) address.Chapter {
	at := l.withProgress().Plain()
	at.Answer = t.Key
	if !l.offersMarks() {
		at.Guess = t.Key
	}
	return at
}

// experimentAttrs returns the attributes of the grid that its scripts need.
func (l shownChapter) experimentAttrs() templ.Attributes {
	start := withoutProgress(l.at.Plain())
	start.Guess = l.at.Guess
	a := templ.Attributes{
		"data-name":        l.at.Scenario.ID + "/" + l.Name,
		"data-start":       l.addressURL(start),
		"data-votes-marks": !l.votesOnEachCell(),
	}
	if t := l.shownTrial(); t != nil && l.at.HasStep {
		a["data-rests"] = strings.Trim(fmt.Sprint(l.trialRests(t)), "[]")
		a["data-known"] = l.lastKnownStep(t)
	}
	return a
}

// trialName returns the row and the column of a cell: "Unpatched · after the flush".
func (l shownChapter) trialName(t *walkthrough.Trial) string {
	return l.Experiment.Rows[t.Row] + " · " + l.Experiment.Columns[t.Column]
}

// trialFixName returns "fix A" if the run shown is in a row such as "A: trust the marker", and otherwise "".
func (l shownChapter) trialFixName() string {
	if t := cmp.Or(l.shownTrial(), l.votedTrial()); t != nil {
		if letter, _, ok := strings.Cut(l.Experiment.Rows[t.Row], ": "); ok && len(letter) == 1 {
			return "fix " + letter
		}
	}
	return ""
}

func trialResult(t *walkthrough.Trial) page.Result {
	return page.Result{Mark: t.Mark, Tone: trialTones[t.Mark], Says: t.Result}
}

// trialAttrs returns the attributes of a cell's link.
func (l shownChapter) trialAttrs(t *walkthrough.Trial) templ.Attributes {
	a := templ.Attributes{"id": "try-" + t.Key}
	maps.Copy(a, l.playbackAttrsFor(l.trialAddress(t)))
	if !t.IsKnown && l.votesOnEachCell() {
		vote := l.withProgress().Plain()
		vote.Guess = t.Key
		vote.Marks = ""
		a["data-vote"] = l.addressURL(vote)
	}
	if t == cmp.Or(l.shownTrial(), l.votedTrial()) {
		a["aria-current"] = "true"
	}
	return a
}

// trialCode returns the pseudocode of the fix that a cell has tried, or nil.
func (l shownChapter) trialCode() templ.Component {
	t := l.restingTrial()
	isSwitched := func(sw engine.Switch) bool { return t.At.Setup.Get(sw.Key) != l.Before.At.Setup.Get(sw.Key) }
	if t == nil || !slices.ContainsFunc(l.at.Scenario.Switches, isSwitched) {
		return nil
	}
	return pseudocode.Diff(t.At.Setup, t.Trace(), t.At.Step)
}

// trialCaption returns the event of the step shown, in the words of the story.
func (l shownChapter) trialCaption() string {
	t := l.shownTrial()
	step := l.shownState().Step
	if step == t.From {
		return watchPrompt
	}
	return sentences.Spell(l.at.Scenario, cmp.Or(t.Trace().KeyEvent(step).Caption, l.stepSentence(step)))
}

// predictions are the two choices of a class's vote on a cell. The first is right if the cell fails.
var predictions = [2]string{"It fails", "It does not fail"}

func rightPrediction(t *walkthrough.Trial) int {
	if fails(t) {
		return 0
	}
	return 1
}

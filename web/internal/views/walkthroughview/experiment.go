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
	"interleave/engine/report/assess"
	"interleave/engine/sentences"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/page"
)

var trialTones = map[string]assess.Tone{"✕": assess.Bad, "✓": assess.Good}

// shownTrial returns the cell of the experiment whose run the page shows, or nil.
func (ch shownChapter) shownTrial() *walkthrough.Trial { return ch.Experiment.Trial(ch.addr.Answer) }

// votedTrial returns the cell on which a class is voting, or nil. The address names it in Guess. When the cell is
// then tried, Answer names it too, and Guess stays so that the page knows which vote to reveal.
func (ch shownChapter) votedTrial() *walkthrough.Trial {
	if ch.addr.Answer != "" {
		return nil
	}
	return ch.Experiment.Trial(ch.addr.Guess)
}

func fails(t *walkthrough.Trial) bool { return t.Mark == "✕" }

// restingTrial returns the cell whose run has played to its end on the page, or nil. Unlike shownTrial, it returns
// nil while the run is still playing.
func (ch shownChapter) restingTrial() *walkthrough.Trial {
	if ch.addr.HasStep {
		return nil
	}
	return ch.shownTrial()
}

// trialAt returns the cell in a row and a column, or nil.
func (ch shownChapter) trialAt(row, column int) *walkthrough.Trial {
	for i, t := range ch.Experiment.Trials {
		if t.Row == row && t.Column == column {
			return &ch.Experiment.Trials[i]
		}
	}
	return nil
}

// hasShortRowLabels reports whether no row of the experiment has a longer label than "Unpatched".
func (ch shownChapter) hasShortRowLabels() bool {
	return !slices.ContainsFunc(ch.Experiment.Rows, func(label string) bool { return len(label) > len("Unpatched") })
}

func (ch shownChapter) isNewRow(row int) bool {
	return slices.ContainsFunc(ch.Experiment.Trials, func(t walkthrough.Trial) bool { return t.Row == row && !t.IsKnown })
}

func (ch shownChapter) trialAddress(t *walkthrough.Trial) address.Chapter {
	at := ch.withProgress().Plain()
	at.Answer = t.Key
	if !ch.offersMarks() {
		at.Guess = t.Key
	}
	return at
}

// experimentAttrs returns the attributes of the grid that its scripts need.
func (ch shownChapter) experimentAttrs() templ.Attributes {
	start := withoutProgress(ch.addr.Plain())
	start.Guess = ch.addr.Guess
	a := templ.Attributes{
		"data-name":        ch.addr.Scenario.ID + "/" + ch.Name,
		"data-start":       ch.addressURL(start),
		"data-votes-marks": !ch.votesOnEachCell(),
	}
	if t := ch.shownTrial(); t != nil && ch.addr.HasStep {
		a["data-rests"] = strings.Trim(fmt.Sprint(ch.trialRests(t)), "[]")
		a["data-known"] = ch.lastKnownStep(t)
	}
	return a
}

// trialName returns the row and the column of a cell: "Unpatched · after the flush".
func (ch shownChapter) trialName(t *walkthrough.Trial) string {
	return ch.Experiment.Rows[t.Row] + " · " + ch.Experiment.Columns[t.Column]
}

// trialFixName returns "fix A" if the run shown is in a row such as "A: trust the marker", and otherwise "".
func (ch shownChapter) trialFixName() string {
	if t := cmp.Or(ch.shownTrial(), ch.votedTrial()); t != nil {
		if letter, _, ok := strings.Cut(ch.Experiment.Rows[t.Row], ": "); ok && len(letter) == 1 {
			return "fix " + letter
		}
	}
	return ""
}

func trialResult(t *walkthrough.Trial) page.Result {
	return page.Result{Mark: t.Mark, Tone: trialTones[t.Mark], Says: t.Result}
}

// trialAttrs returns the attributes of a cell's link.
func (ch shownChapter) trialAttrs(t *walkthrough.Trial) templ.Attributes {
	a := templ.Attributes{"id": "try-" + t.Key}
	maps.Copy(a, ch.playbackAttrsFor(ch.trialAddress(t)))
	if !t.IsKnown && ch.votesOnEachCell() {
		vote := ch.withProgress().Plain()
		vote.Guess = t.Key
		vote.Marks = ""
		a["data-vote"] = ch.addressURL(vote)
	}
	if t == cmp.Or(ch.shownTrial(), ch.votedTrial()) {
		a["aria-current"] = "true"
	}
	return a
}

// trialCode returns the pseudocode of the fix that a cell has tried, or nil.
func (ch shownChapter) trialCode() templ.Component {
	t := ch.restingTrial()
	isSwitched := func(sw engine.Switch) bool { return t.Address.Setup.Get(sw.Key) != ch.Before.Address.Setup.Get(sw.Key) }
	if t == nil || !slices.ContainsFunc(ch.addr.Scenario.Switches, isSwitched) {
		return nil
	}
	return pseudocode.Diff(t.Address.Setup, t.Trace(), t.Address.Step)
}

// trialCaption returns the event of the step shown, in the words of the story.
func (ch shownChapter) trialCaption() string {
	t := ch.shownTrial()
	step := ch.shownState().Step
	if step == t.From {
		return watchPrompt
	}
	return sentences.HumanizeSettings(ch.addr.Scenario, cmp.Or(t.Trace().KeyEvent(step).Caption, ch.stepSentence(step)))
}

// predictions are the two choices of a class's vote on a cell. The first is right if the cell fails.
var predictions = [2]string{"It fails", "It does not fail"}

func rightPrediction(t *walkthrough.Trial) int {
	if fails(t) {
		return 0
	}
	return 1
}

package storyview

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/export"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/engine/walk"
	"interleave/web/internal/page"
)

var trialTones = map[string]fix.Tone{"✕": fix.Bad, "✓": fix.Good}

// shownTrial returns the cell of the experiment whose run the page shows, or nil.
func (l lessonChapter) shownTrial() *walk.Trial { return l.Experiment.Trial(l.at.Answer) }

// votedTrial returns the cell on which a class is voting, or nil.
func (l lessonChapter) votedTrial() *walk.Trial { return l.Experiment.Trial(l.at.Guess) }

// restingTrial is like shownTrial, but returns nil while the run plays.
func (l lessonChapter) restingTrial() *walk.Trial {
	if l.at.Way {
		return nil
	}
	return l.shownTrial()
}

// nextPoint returns the cell to which "Show me" leads. It goes through the cells that have IsPoint set: it returns
// the next such cell after the cell shown, or the first if no such cell is shown. It returns nil after the last.
func (l lessonChapter) nextPoint() *walk.Trial {
	shown := l.shownTrial()
	if shown == nil || !shown.IsPoint {
		return l.Experiment.Trial(address.Revealed)
	}
	later := l.Experiment.Trials[1+slices.IndexFunc(l.Experiment.Trials, func(t walk.Trial) bool { return t.Key == shown.Key }):]
	if i := slices.IndexFunc(later, func(t walk.Trial) bool { return t.IsPoint }); i >= 0 {
		return &later[i]
	}
	return nil
}

// trialAt returns the cell in a row and a column, or nil.
func (l lessonChapter) trialAt(row, column int) *walk.Trial {
	for i, t := range l.Experiment.Trials {
		if t.Row == row && t.Column == column {
			return &l.Experiment.Trials[i]
		}
	}
	return nil
}

func (l lessonChapter) isNewRow(row int) bool {
	return slices.ContainsFunc(l.Experiment.Trials, func(t walk.Trial) bool { return t.Row == row && !t.IsKnown })
}

func (l lessonChapter) trialAddress(t *walk.Trial) address.Chapter {
	at := l.at.Plain()
	at.Answer = t.Key
	return at
}

// trialName returns the row and the column of a cell: "Unpatched · after the flush".
func (l lessonChapter) trialName(t *walk.Trial) string {
	return l.Experiment.Rows[t.Row] + " · " + l.Experiment.Columns[t.Column]
}

// trialFixName returns "fix A" if the run shown is in a row such as "A: trust the marker", and otherwise "".
func (l lessonChapter) trialFixName() string {
	if t := cmp.Or(l.shownTrial(), l.votedTrial()); t != nil {
		if letter, _, ok := strings.Cut(l.Experiment.Rows[t.Row], ": "); ok && len(letter) == 1 {
			return "fix " + letter
		}
	}
	return ""
}

// showsResultOf reports whether the rendered page shows how a cell ends. The page's script remembers the other cells
// that the reader has tried.
func (l lessonChapter) showsResultOf(t *walk.Trial) bool { return t.IsKnown || t == l.restingTrial() }

func trialResult(t *walk.Trial) page.Result {
	return page.Result{Mark: t.Mark, Tone: trialTones[t.Mark], Says: t.Result}
}

// trialAttrs returns the attributes of a cell's link.
func (l lessonChapter) trialAttrs(t *walk.Trial) templ.Attributes {
	a := templ.Attributes{"id": "try-" + t.Key, "data-point": t.IsPoint}
	maps.Copy(a, l.playbackAttrsFor(l.trialAddress(t)))
	if !t.IsKnown && l.votesOnEachCell() {
		vote := l.at.Plain()
		vote.Guess = t.Key
		a["data-vote"] = l.addressURL(vote)
	}
	if t == cmp.Or(l.shownTrial(), l.votedTrial()) {
		a["aria-current"] = "true"
	}
	return a
}

// trialCode returns the pseudocode of the fix that a cell has tried, or nil.
func (l lessonChapter) trialCode() templ.Component {
	t := l.restingTrial()
	isSwitched := func(sw engine.Switch) bool { return t.At.Setup.Get(sw.Key) != l.Before.At.Setup.Get(sw.Key) }
	if t == nil || !slices.ContainsFunc(l.at.Scenario.Switches, isSwitched) {
		return nil
	}
	return export.Pseudocode(t.At.Setup, t.Trace(), t.At.Step)
}

// trialCaption returns the event of the step shown, in the words of the story.
func (l lessonChapter) trialCaption() string {
	t, step := l.shownTrial(), l.shownState().Step
	if step == t.From {
		return watchPrompt
	}
	return sentences.Spell(l.at.Scenario, cmp.Or(t.Trace().KeyEvent(step).Caption, l.stepSentence(step)))
}

// predictions are what a class votes on. The first is right for a cell that fails.
var predictions = [2]string{"It fails", "It does not fail"}

func rightPrediction(t *walk.Trial) int {
	if t.Mark == "✕" {
		return 0
	}
	return 1
}

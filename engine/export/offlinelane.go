package export

import (
	"fmt"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/fix"
	"interleave/engine/internal/narrative"
	"interleave/engine/sentences"
	"interleave/engine/stage"
	"interleave/engine/timeline"
)

// lane is one run of a saved page.
type lane struct {
	Setup    string
	Number   int               // among the runs of the script's data
	Last     int               // its last step
	Outcome  narrative.Outcome // the zero value without a story
	Timeline *timeline.Run
	Steps    []sheetStep
	Legend   templ.Component
	Shown    laneStep
	Values   []valueTable
	setup    engine.Setup
}

func (l lane) hasStory() bool { return l.Outcome.Title != "" }

// laneStep is what a lane shows at one step.
type laneStep struct {
	Headline, Stage, Story string // HTML
	Wrong                  []string
	signs                  stage.Signs
}

type laneOptions struct {
	isCompared  bool
	index       int  // 1 for the second of two compared runs
	shown       int  // the step that is in the markup, or -1
	offersPatch bool // the page has the patched run
}

func (o laneOptions) stageID() string    { return fmt.Sprint("run", o.index, "-") }
func (o laneOptions) bannerName() string { return []string{"verdict", "second-verdict"}[o.index] }

// newStoryLane returns the run of a model with its tail.
func newStoryLane(t textTable, account *analysis.Account, o laneOptions) lane {
	told, story := narrative.NewSaved(account), ""
	f, s, annotator := account.Forecast, account.At.Scenario, stage.NewAnnotator(account)
	l := lane{Setup: f.Setup.Words(), Last: max(f.Own, min(f.Trace.Len(), address.MaxEvents)), Outcome: told.Outcome(), Timeline: told.Timeline, setup: f.Setup}
	options, isUnchecked := stage.Options{ID: o.stageID(), Label: "the system: " + l.Setup}, account.Run().Status() == analysis.Unchecked
	l.encodeSteps(t, s, f.Trace, o.shown, func(n int) laneStep {
		told.Step = n
		drawn := stage.New(s, f.Trace, n, max(0, n-1))
		annotator.Annotate(drawn, n)
		b := narrative.Banner{Headline: told.Headline(drawn.Scene), Name: o.bannerName(), Stage: drawn}
		b.Text, b.Line = sentences.Spell(s, b.Text), sentences.Spell(s, b.Line)
		if isUnchecked {
			b.Headline = narrative.Headline{Text: b.Text}
		}
		if n == 0 {
			b.Premise = s.Premise
		}
		if 0 <= f.Marks.Harm && f.Marks.Harm <= n && !o.isCompared {
			b.Links = whyLink()
		}
		if first, last, ok := told.PatchedSteps(); ok && o.offersPatch {
			b.Sequel = withPatchButton(first, last)
		}
		if !told.KeepsStory() {
			story = renderString(told.Render(NarrativeControls{Step: stepAnchor}))
		}
		return laneStep{Headline: renderString(b.Render()), Stage: renderString(drawn.Render(options)), Story: story, signs: drawn.UsedSigns(options)}
	})
	for n := 1; n <= l.Last; n++ {
		l.Steps = append(l.Steps, sheetStep{n: n, says: stepHeadline(f.Trace, f, n)})
	}
	return l
}

// newPlainLane returns a run without a story or a tail, such as that of an opened file.
func newPlainLane(t textTable, account *analysis.Account, o laneOptions) lane {
	r, s := account.Run(), account.At.Scenario
	l := lane{Setup: r.Setup.Words(), Last: r.Trace.Len(), Timeline: timeline.OfTrace(s, r.Trace)}
	frames := newFrameDrawer(account, l.Timeline.Band(l.Last))
	l.encodeSteps(t, s, r.Trace, o.shown, func(n int) laneStep {
		f := frames.drawFrame(o.stageID(), n)
		h := narrative.Headline{Text: fmt.Sprintf("Step %d: %s", n, stepSentence(r.Trace, n)), Line: f.Verdict, Tone: fix.Tone(f.Tone)}
		return laneStep{Headline: renderString(narrative.Banner{Headline: h, Name: o.bannerName()}.Render()),
			Stage: renderString(f.Stage), Wrong: violationLines(r, n), signs: f.signs}
	})
	if s.FromFile() {
		l.Legend = stage.TreeLegend(false)
	}
	return l
}

// encodeSteps adds each step to the script's data, and keeps the shown one. A model's view has the same
// cells at every step.
func (l *lane) encodeSteps(t textTable, s *engine.Scenario, trace engine.Trace, shown int, draw func(step int) laneStep) {
	var run encodedRun
	var cells []int
	shown, signs := min(shown, l.Last), l.Timeline.Band(l.Last).Signs()
	spliceHeadline, spliceStage, spliceStory := t.newSplicer(), t.newSplicer(), t.newSplicer()
	for n := range l.Last + 1 {
		drawn := draw(n)
		if signs |= drawn.signs; n == shown {
			l.Shown = drawn
		}
		step := encodedStep{Headline: spliceHeadline(drawn.Headline), Stage: spliceStage(drawn.Stage), Story: spliceStory(drawn.Story),
			Wrong: t.internAll(drawn.Wrong), Log: t.internAll(messageAndLogLines(s, trace, n))}
		for i, w := range cellTexts(trace.View(n)) {
			switch text := t.intern(w); {
			case n == 0:
				cells, run.Start = append(cells, text), append(run.Start, text)
			case i < len(cells) && cells[i] != text:
				cells[i], step.Cells = text, append(step.Cells, i, text)
			}
		}
		run.Steps = append(run.Steps, step)
	}
	l.Number, l.Legend, l.Values = len(t.data.Runs), signs.Legend(), valueTables(trace.View(max(0, shown)))
	t.data.Runs = append(t.data.Runs, run)
}

// stepHeadline is like stepSentence, but says what a model does instead of an event that cannot
// happen.
func stepHeadline(t engine.Trace, forecast *analysis.Forecast, n int) string {
	if forecast == nil || t.Steps[n].Happened() {
		return stepSentence(t, n)
	}
	return sentences.Escape(forecast.Headline(n))
}

// stepSentence returns step n as a sentence, with the reason if its event did not happen.
func stepSentence(t engine.Trace, n int) string {
	switch {
	case n == 0:
		return "the start"
	case !t.Steps[n].Happened():
		return sentences.Escape(t.PageWords(n).Sentence + ": " + didNotHappen + t.Steps[n].Reason)
	}
	return sentences.Escape(t.PageWords(n).Sentence)
}

func violationLines(r *analysis.Run, n int) []string {
	var all []string
	for _, v := range r.Violations(n) {
		all = append(all, sentences.Escape("Violated: "+v.Title+". "+v.Reason))
	}
	return all
}

// messageAndLogLines returns a line for each message and each log line of step n.
func messageAndLogLines(s *engine.Scenario, t engine.Trace, n int) []string {
	var all []string
	for _, p := range t.Passages(n) {
		all = append(all, sentences.Escape(s.PassageLine(p)))
	}
	for _, l := range t.Steps[n].Effects.Log {
		all = append(all, s.Written(l))
	}
	return all
}

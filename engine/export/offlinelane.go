package export

import (
	"cmp"
	"fmt"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/render/commentary"
	"interleave/engine/render/diagram"
	"interleave/engine/render/timeline"
	"interleave/engine/sentences"
	"interleave/engine/traceinfo"
)

// lane is one run of a saved page.
type lane struct {
	Setup    string
	Number   int                // among the runs of the script's data
	Last     int                // its last step
	Outcome  commentary.Outcome // the zero value without a story
	Timeline *timeline.Run
	Steps    []sheetStep
	Legend   templ.Component
	Shown    laneStep
	Values   []valueTable
	setup    engine.Setup
	isOwn    bool // it follows no preset
}

func (l lane) hasStory() bool { return l.Outcome.Title != "" }

// laneStep is what a lane shows at one step.
type laneStep struct {
	Headline, Diagram, Story string // HTML
	Wrong                    []string
	signs                    diagram.Signs
}

type laneOptions struct {
	pair    *address.Address      // of both runs, if two are compared
	index   int                   // 1 for the second of two compared runs
	shown   int                   // the step that is in the markup, or -1
	patched *analysis.ExtendedRun // the page's patched run, or nil
}

func (o laneOptions) diagramID() string  { return fmt.Sprint("run", o.index, "-") }
func (o laneOptions) bannerName() string { return []string{"verdict", "second-verdict"}[o.index] }

// stepLinks returns a function that gives the address of step n of a lane, whose state has the given view. That of two
// compared runs has no digest, which would take a replay for each step. Nor has that of an excerpt, which would take the
// whole state.
func (o laneOptions) stepLinks(result *analysis.Result) func(n int, view engine.View) address.Address {
	own := len(result.Address.Schedule)
	at := cmp.Or(o.pair, &result.Address).WithCachedCodes()
	return func(n int, view engine.View) address.Address {
		switch {
		case o.pair != nil && n > own:
			return at.InTail(n - own)
		case o.pair != nil:
			return at.InTail(0).AtStep(n)
		case traceinfo.Of(at.Scenario).Excerpts != nil:
			return at.AtStep(n)
		case n > own:
			return result.Extended.AddressAt(at, n).Stamped(view.Digest())
		}
		return at.InTail(0).AtStep(n).Stamped(view.Digest())
	}
}

// newStoryLane returns the run of a model with its tail.
func newStoryLane(t *textTable, result *analysis.Result, o laneOptions) lane {
	told := commentary.NewSaved(result)
	story := ""
	f := result.Extended
	l := lane{
		Setup:    f.Setup.Label(),
		Last:     max(f.StepsBeforeTail, min(f.Trace.Len(), address.MaxEvents)),
		Outcome:  told.Outcome(),
		Timeline: told.FoldTimeline(told.Timeline),
		setup:    f.Setup,
		isOwn:    told.IsOwn,
	}
	frames := newFrameDrawer(told, f.Trace)
	draw := func(n int) laneStep {
		told.Step = n
		drawn := frames.drawFrame(o.diagramID(), n)
		drawn.evidence = findingsLink()
		if 0 <= f.Landmarks.Failure && f.Landmarks.Failure <= n && o.pair == nil {
			drawn.banner.Links = whyLink()
		}
		if _, _, ok := told.PatchedSteps(); ok && o.patched != nil {
			first, last := commentary.StepsOfPatch(o.patched)
			drawn.banner.Sequel = withPatchButton(first, last, told.PatchOpening(first))
		}
		if !told.KeepsStory() {
			story = renderString(told.Render(commentary.Controls{Step: stepAnchor}))
		}
		return laneStep{
			Headline: drawn.renderBanner(o.bannerName()),
			Diagram:  renderString(drawn.Diagram),
			Story:    story,
			signs:    drawn.signs,
		}
	}
	l.encodeSteps(newStepEncoder(t, result, f.Trace, o, draw), o)
	for n := 1; n <= l.Last; n++ {
		says := stepSentence(f.Trace, n)
		if !f.Trace.Steps[n].Happened() { // the model may do something else instead
			says = sentences.Escape(f.Headline(n))
		}
		l.Steps = append(l.Steps, sheetStep{n: n, says: says})
	}
	return l
}

// newPlainLane returns a run without a story or a tail, such as that of an opened file.
func newPlainLane(t *textTable, result *analysis.Result, o laneOptions) lane {
	r := result.Run()
	told := commentary.NewPlain(result)
	l := lane{Setup: r.Setup.Label(), Last: r.Trace.Len(), Timeline: told.Timeline}
	l.encodeSteps(newPlainEncoder(t, told, o), o)
	if result.Address.Scenario.FromFile() {
		l.Legend = diagram.TreeLegend(false)
	}
	return l
}

func newPlainEncoder(t *textTable, told commentary.Commentary, o laneOptions) *stepEncoder {
	r := told.Result.Run()
	trace := r.Trace
	if excerpts := traceinfo.Of(told.Result.Address.Scenario).Excerpts; excerpts != nil {
		trace.Machine = excerpts(r.Setup)
	}
	frames := newFrameDrawer(told, trace)
	return newStepEncoder(t, told.Result, r.Trace, o, func(n int) laneStep {
		drawn := frames.drawFrame(o.diagramID(), n)
		return laneStep{
			Headline: drawn.renderBanner(o.bannerName()),
			Diagram:  renderString(drawn.Diagram),
			Wrong:    violationLines(r, n),
			signs:    drawn.signs,
		}
	})
}

// encodeSteps adds each step to the script's data, and keeps the shown one.
func (l *lane) encodeSteps(e *stepEncoder, o laneOptions) {
	var steps []encodedStep
	shown := min(o.shown, l.Last)
	signs := diagram.BandSigns(l.Timeline.Band(l.Last))
	for n := range e.texts.out.steps(0, l.Last) {
		step, drawn := e.encode(n)
		steps = append(steps, step)
		signs |= drawn.signs
		if n == shown {
			l.Shown = drawn
		}
	}
	data := e.texts.data
	l.Number = len(data.Runs)
	l.Legend = signs.Legend()
	l.Values = valueTables(e.trace.View(max(0, shown)), e.cells.violatedAt(e.trace, max(0, shown)))
	data.Runs = append(data.Runs, encodedRun{Start: e.start, Steps: steps})
}

// stepSentence returns step n as a sentence, with the reason if its event did not happen.
func stepSentence(t engine.Trace, n int) string {
	switch {
	case n == 0:
		return "the start"
	case !t.Steps[n].Happened():
		return sentences.Escape(t.Words(n).Sentence + ": " + didNotHappen + t.Steps[n].Reason)
	}
	return sentences.Escape(t.Words(n).Sentence)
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
	for _, p := range t.MessageEvents(n) {
		all = append(all, sentences.Escape(s.PassageLine(p)))
	}
	for _, l := range t.Steps[n].Effects.Log {
		all = append(all, s.Written(l))
	}
	return all
}

package export

import (
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/traceinfo"
)

// A stepEncoder encodes each step of a lane as edits of the step that it has encoded before. It must begin with step 0.
// A model's view has the same cells at every step.
type stepEncoder struct {
	scenario *engine.Scenario
	trace    engine.Trace
	draw     func(step int) laneStep
	link     func(step int, view engine.View) address.Address
	texts    *textTable
	cells    cellEncoder
	start    []int // the text of each cell at step 0

	spliceHeadline, spliceDiagram, spliceStory, spliceQuery func(string) [][]int
}

func newStepEncoder(t *textTable, result *analysis.Result, trace engine.Trace, o laneOptions, draw func(int) laneStep) *stepEncoder {
	return &stepEncoder{
		scenario:       result.Address.Scenario,
		trace:          trace,
		draw:           draw,
		link:           o.stepLinks(result),
		texts:          t,
		cells:          cellEncoder{texts: t},
		spliceHeadline: t.newSplicer(markupPieces),
		spliceDiagram:  t.newSplicer(markupPieces),
		spliceStory:    t.newSplicer(markupPieces),
		spliceQuery:    t.newSplicer(func(query string) []string { return strings.SplitAfter(query, "&") }),
	}
}

// encode returns step n for the script's data, and as it is drawn.
func (e *stepEncoder) encode(n int) (encodedStep, laneStep) {
	drawn := e.draw(n)
	step := encodedStep{
		Headline: e.spliceHeadline(drawn.Headline),
		Diagram:  e.spliceDiagram(drawn.Diagram),
		Story:    e.spliceStory(drawn.Story),
		Wrong:    e.texts.internAll(drawn.Wrong),
		Log:      e.texts.internAll(messageAndLogLines(e.scenario, e.trace, n)),
	}
	view := e.view(n)
	step.Query = e.spliceQuery(e.link(n, view).Query())
	if n == 0 {
		e.start = e.cells.start(view)
	} else {
		step.Cells = e.cells.update(view)
	}
	step.Violated = e.cells.violatedAt(e.trace, n)
	return step, drawn
}

// view returns the view of step n. In a log that is drawn in excerpts, it may lack the cells that have not changed.
func (e *stepEncoder) view(n int) engine.View {
	if n > 0 && traceinfo.Of(e.scenario).Excerpts != nil {
		return e.trace.ChangedView(n)
	}
	return e.trace.View(n)
}

package recorded

import (
	"sync"

	"interleave/engine"
)

// A drawer draws the states of a file in one setup. It is safe for concurrent use.
type drawer struct {
	*processLayout
	hidden map[string]bool // the variables that the setup hides
	reads  propertyReads

	// These look at the whole trace, so they are computed when the first state is drawn.
	forms    func() map[string]*form // by variable
	svgFrame func() string           // see measureSVGFrame
}

// newDrawer returns a drawer that hides nothing, and knows no property.
func newDrawer(layout *processLayout) *drawer {
	c := &drawer{processLayout: layout}
	c.forms = sync.OnceValue(c.measureForms)
	c.svgFrame = sync.OnceValue(func() string { return layout.trace.measureSVGFrame() })
	return c
}

// forSetup returns a drawer of the same trace for a setup. It puts first what the violated property reads; property may
// be nil. If layout is that of c, the two drawers share what they measure in the trace.
func (c *drawer) forSetup(layout *processLayout, hidden map[string]bool, property *engine.Definition) *drawer {
	if layout != c.processLayout {
		c = newDrawer(layout)
	}
	own := *c
	own.hidden = hidden
	own.reads = newPropertyReads(property)
	return &own
}

// A runPosition is the step of a run that is drawn. States are given by their numbers in the trace or the graph.
type runPosition struct {
	state   int
	step    int                // the number of steps that have led to the state
	stateAt func(step int) int // returns the state after a step of the run
}

// previousState returns the state of the step before, or the same state at the start.
func (p runPosition) previousState() int {
	if p.step == 0 {
		return p.state
	}
	return p.stateAt(p.step - 1)
}

// stepFacts says what is known about a step apart from its changes.
type stepFacts struct {
	actor     string // the process that takes the step
	transits  []engine.Transit
	isFailure bool // the step leads to the state that violates the property
}

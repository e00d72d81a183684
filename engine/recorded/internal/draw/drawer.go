package draw

import (
	"sync"

	"interleave/engine"
	"interleave/engine/recorded/internal/infer"
	"interleave/engine/traceinfo"
)

// A Drawer draws the states of a file in one setup. It is safe for concurrent use.
type Drawer struct {
	*infer.Topology
	hidden map[string]bool // the variables that the setup hides
	reads  propertyReads

	// These look at the whole trace, so they are computed when the first state is drawn.
	forms    func() map[string]*form // by variable
	svgFrame func() string           // see measureSVGFrame
}

// New returns a drawer that hides nothing, and knows no property.
func New(topology *infer.Topology) *Drawer {
	c := &Drawer{Topology: topology}
	c.forms = sync.OnceValue(c.measureForms)
	c.svgFrame = sync.OnceValue(func() string { return measureSVGFrame(topology.Trace) })
	return c
}

// ForSetup returns a drawer of the same trace for a setup. It puts first what the violated property reads; property may
// be nil. If layout is that of dr, the two drawers share what they measure in the trace.
func (dr *Drawer) ForSetup(topology *infer.Topology, hidden map[string]bool, property *traceinfo.Definition) *Drawer {
	if topology != dr.Topology {
		dr = New(topology)
	}
	own := *dr
	own.hidden = hidden
	own.reads = newPropertyReads(property)
	return &own
}

// A Position is the step of a run that is drawn. States are given by their numbers in the trace or the graph.
type Position struct {
	State   int
	Step    int                // the number of steps that have led to the state
	StateAt func(step int) int // returns the state after a step of the run
}

// previousState returns the state of the step before, or the same state at the start.
func (p Position) previousState() int {
	if p.Step == 0 {
		return p.State
	}
	return p.StateAt(p.Step - 1)
}

// Step says what is known about a step apart from its changes.
type Step struct {
	Actor     string // the process that takes the step
	Transits  []engine.Transit
	IsFailure bool // the step leads to the state that violates the property
}

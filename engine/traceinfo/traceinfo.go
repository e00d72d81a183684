// Package traceinfo describes a file of another tool that was opened as a scenario: a trace, a log or a state graph.
// Package [interleave/engine/recorded] reads such files.
package traceinfo

import (
	"interleave/engine"
	"interleave/engine/value"
)

// A Recording has what is known of an opened file, apart from its states and its run.
type Recording struct {
	Origin    Origin   // the kind of file
	Recorded  string   // the tool that wrote a trace or a log, such as "TLC"
	Graph     string   // the tool that wrote a state graph
	Finding   *Finding // the verdict of the counterexample that came with a state graph, or nil
	Traces    []Trace  // all traces of a file that has several, including this one
	Numbers   []int    // for each step, the number that the file gives its state
	Truncated bool     // the file of a trace or a state graph ends early
	Fleeting  bool     // the file is too large to store, so its links work only until the server stops
	// ViolatesAction is true if the last step of the run violates an action property, which no single state does.
	ViolatesAction bool
	// MayBeCounterexample is set if a trace has no verdict, but may have lost one with the name of its file.
	MayBeCounterexample bool
	// Reread is set if the file was stored by a release that read it differently. A link without a digest
	// may then have shown another state.
	Reread bool
	// StartName is set if the file of a trace lacks its first states. Pages then call step 0 by this name, such as
	// "state 5", and not "the start".
	StartName string
	// TabName tells the file from others of the same specification in a browser's tabs. It is the name of the
	// violated property, or else of the file, and may be empty.
	TabName string
	// Coverage returns how much of its model the state graph of a setup has. It may be nil.
	Coverage func(engine.Setup) Coverage
	// Variables returns a state as its file has it: a record with a field for each variable.
	Variables func(engine.Setup, engine.State) value.Value
	// VariableTypes has the type of each variable, if the file is in ITF and gives them.
	VariableTypes map[string]string
	// Loop is the step from which the run repeats forever, or nil. It is the last step if the run ends in stuttering.
	Loop *int
	// Excerpts is set for a log whose states are too large to draw them all. Its machine is that of the scenario, except
	// that a scene has only the processes and fields around its step. A saved page draws those scenes.
	Excerpts func(engine.Setup) engine.Machine
	// Definition is the violated property as the specification has it, or nil.
	Definition *Definition
	// Causes takes a step of a log's run, and reads the vector clock of its log line. For each other process,
	// it returns the last step that the clock knows of. ok is false if the line has no vector clock. Causes
	// may be nil.
	Causes func(step int) (steps []int, ok bool)
}

// IsRecording lets a Recording stand in [engine.Scenario.Recording].
func (*Recording) IsRecording() {}

// Of returns the recording of a scenario. For a model it is an empty one, whose Origin is [OriginModel].
func Of(s *engine.Scenario) *Recording {
	if r, ok := s.Recording.(*Recording); ok {
		return r
	}
	return &Recording{}
}

// MayLackViolation reports whether r is a trace whose file ends early, so that the violating step may be missing.
func (r *Recording) MayLackViolation() bool { return r.Truncated && r.Origin == OriginTrace }

// A Finding holds a model checker's verdict on the counterexample that was opened with a state
// graph. The counterexample is the scenario's Run, in the first version of the graph.
type Finding struct {
	Title  string // the title of the property, such as the name of an invariant
	Reason string // the checker's verdict, without a full stop

	// Property names the reachability property that is met in the violating state. It is empty if
	// the verdict is about the whole run, as for liveness.
	Property string
}

// A Definition holds the text of a property in the specification that was opened with its
// counterexample. The text is searched for names, and never evaluated.
type Definition struct {
	Name      string   // empty: it is a formula that the checker has written
	Text      string   // if the property only renames an operator, that operator's text follows
	Operators []string // the definitions that it uses, directly or not
	Variables []string // the variables in Text, and then the variables in Operators
	Lacks     []string // the modules that the specification builds on, and that were not opened
}

// Coverage says how much of a model's state space a state graph has.
type Coverage int

// The values of Coverage. A graph alone never proves that it is complete.
const (
	CoverageUnknown  Coverage = iota
	CoveragePartial           // the file is truncated, or the checker stopped early
	CoverageFinished          // the checker's output says that it finished its search
)

// CoverageOf returns whether the setup's state graph, opened from a model checker's file, comes from a
// finished search or is partial. It returns [CoverageUnknown] if the scenario does not say.
func CoverageOf(setup engine.Setup) Coverage {
	if coverage := Of(setup.Scenario()).Coverage; coverage != nil {
		return coverage(setup)
	}
	return CoverageUnknown
}

// Trace is one of several traces in a file. Each is a scenario of its own.
type Trace struct {
	ID    string
	Title string
	// IsViolation is true if the file reports that this trace violates a property.
	IsViolation bool

	// Open returns the scenario. It builds it once, and is safe for concurrent use.
	Open func() (*engine.Scenario, error)
}

package read

import (
	"slices"

	"interleave/engine/recorded/internal/trace"
)

// A ParsedTrace is a trace together with what its file says about it, such as the checker's verdict.
type ParsedTrace struct {
	trace.Trace
	Tool    string // the program that wrote the file, such as "TLC"
	Module  string // name of the specification; empty: the file does not say
	Finding Finding
	Note    string // what was taken for processes and events in a log, as sentences

	// Warnings say what the reader has skipped or found missing, in a sentence each.
	Warnings []string

	// ahead is the number of steps that a scenario has before the first state. Readers leave it 0.
	StepsAhead int

	HelperVars map[string]bool   // variables that the tool has added, which are hidden at first
	VarTypes   map[string]string // the types that a file in ITF gives, by full name
	Search     *Search           // what TLC says of the search that found the run, or nil
	IsCut      bool              // states may be missing at the end
	MayViolate bool              // it has no verdict, but may be a counterexample of Apalache under another name

	LacksBeginning bool  // states are missing before the first one
	itfIndexes     []int // by state: the index that ITF gives it, if LacksBeginning; State.Number is its position

	formula     string // that violates the invariant, uncut; Finding.Text has its beginning
	isOfAction  bool   // the violated property is an action property, whose Finding.Kind is Property
	lacksStatus bool   // it is in ITF, and has no status that gives a verdict

	fullNames map[string]string // the names of variables with their module prefix, by short name
	toolVars  [][]trace.Var     // by state: Quint's own variables, which were turned into the state's Action
	messages  [][]loggedMessage // by state: those in the line of a log

	// These decide the ID of the file; see [fileCollection.marker].
	reading         string // how the file was read, if that is part of its ID
	unsortedReading string // the value that reading had in release 0.5, which did not sort logs
	wasMisread      bool   // release 0.21 may have given it other steps
	isRegrouped     bool   // it is a log to which release 0.22 may have given other processes, messages or values
	hasNewNodes     bool   // it is a log to which release 0.23 may have given other processes
	hasThreads      bool   // it is a log with tid and start, which unthreadedEdition reads differently
}

// newRun returns a run of a tool that has no states yet, and no loop.
func newRun(tool string) *ParsedTrace { return &ParsedTrace{Trace: trace.Trace{Loop: -1}, Tool: tool} }

// NumberOnPages returns the number by which a reader finds state i in the file.
func (r *ParsedTrace) NumberOnPages(i int) int {
	if r.itfIndexes != nil {
		return r.itfIndexes[i]
	}
	return r.States[i].Number
}

// HasViolation reports whether the file presents the run as a counterexample.
func (r *ParsedTrace) HasViolation() bool {
	return !r.Log && r.Finding.Kind != Passed && r.Finding.Kind != Unjudged
}

// LoopStep returns [engine.Scenario.Loop].
func (r *ParsedTrace) LoopStep() *int {
	switch r.Ends {
	case trace.Looping:
		return new(r.StepsAhead + r.Loop)
	case trace.Stuttering:
		return new(r.StepsAhead + r.StepCount())
	}
	return nil
}

// OriginalVars returns the variables of a state as the file has them.
func (r *ParsedTrace) OriginalVars(state int) []trace.Var {
	if r.fullNames == nil {
		return r.VarsAt(state)
	}
	vars := slices.Concat(r.VarsAt(state), r.toolVars[state])
	for i, v := range vars {
		vars[i].Name = r.fullNames[v.Name]
	}
	return vars
}

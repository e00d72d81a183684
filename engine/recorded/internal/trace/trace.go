package trace

import "interleave/engine/value"

// Trace holds the states of a recorded run and the steps between them. Every state has the same variables.
type Trace struct {
	States  []State
	Loop    int    // position of the state that follows the last one; -1: none does
	Back    Action // the action that leads from the last state to the state at Loop
	Ends    End
	Log     bool     // it is the log of a program, which no checker has judged
	Journal *Journal // has the values of a log, whose states after the first have no Vars

	// These are by variable. FindStableKeys sets them.
	Keys         [][]string // its keys if they are the same in all states, or else nil
	ChangingKeys [][]string // if its keys change: all keys that it ever has, if they could be processes

	IsSample  bool      // its states are a sample of a graph, and do not follow each other
	LacksSets bool      // it is TLC's JSON, which writes sets as sequences
	NamedEnds EndFields // the sender and receiver fields that the user has named

	MayHaveWholeStates bool // it is a log whose lines seem to have the values of all processes

	// These say how earlier releases read the file, which decides the revision of its cells.
	IsRevised      bool // its cells or events differ from those in revision 1
	IsCorrected    bool // its values differ from those in revision 4
	SkipsConstants bool // the file has a state of constants before the first state
}

// State is one state of a run, with what led to it.
type State struct {
	Number int // in the file
	Action Action
	Vars   []Var // in the order of the file, the same in each state
}

// Var is a variable of a specification.
type Var struct {
	Name  string
	Value value.Value
}

// End says why a run has no further state.
type End int8

// The ends.
const (
	Stopped    End = iota // the checker stopped here
	Deadlocked            // nothing more can happen
	Stuttering            // it may stay as it is forever
	Looping               // it goes on at Loop
)

// StepCount returns the number of steps of a trace, including the step back of a loop.
func (t *Trace) StepCount() int {
	if t.Ends == Looping {
		return len(t.States)
	}
	return len(t.States) - 1
}

// Successor returns the state that follows state i and the action that leads there, or false at the
// end of the run.
func (t *Trace) Successor(i int) (to int, a Action, more bool) {
	switch {
	case i+1 < len(t.States):
		return i + 1, t.States[i+1].Action, true
	case t.Ends == Looping:
		return t.Loop, t.Back, true
	}
	return 0, Action{}, false
}

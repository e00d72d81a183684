package recorded

import (
	"slices"
	"strings"

	"interleave/engine/value"
)

// stateTrace holds the states of a recorded run and the steps between them. Every state has the same variables.
type stateTrace struct {
	States  []State
	Loop    int    // position of the state that follows the last one; -1: none does
	Back    Action // the action that leads from the last state to the state at Loop
	Ends    End
	Log     bool     // it is the log of a program, which no checker has judged
	journal *journal // has the values of a log, whose states after the first have no Vars

	// These are by variable. findStableKeys sets them.
	keys         [][]string // its keys if they are the same in all states, or else nil
	changingKeys [][]string // if its keys change: all keys that it ever has, if they could be processes

	sampled   bool          // its states are a sample of a graph, and do not follow each other
	lacksSets bool          // it is TLC's JSON, which writes sets as sequences
	ends      endFieldNames // the sender and receiver fields that the user has named

	// These say how earlier releases read the file, which decides the revision of its cells.
	isRevised      bool // its cells or events differ from those in revision 1
	isCorrected    bool // its values differ from those in revision 4
	skipsConstants bool // the file has a state of constants before the first state
}

// hasViolation reports whether the file presents the run as a counterexample.
func (t *Trace) hasViolation() bool {
	return !t.Log && t.Finding.Kind != Passed && t.Finding.Kind != Unjudged
}

// loopStep returns [engine.Scenario.Loop].
func (t *Trace) loopStep() *int {
	switch t.Ends {
	case Looping:
		return new(t.ahead + t.Loop)
	case Stuttering:
		return new(t.ahead + t.stepCount())
	}
	return nil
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

// Action is the step that led to a state. The first state has none.
type Action struct {
	Name  string
	Args  []string
	Picks []string // the values that the action chose nondeterministically, such as "n = n2"
	Place Place
}

// argumentsAndPicks returns the values that the action was given or has chosen.
func (a Action) argumentsAndPicks() []string {
	all := slices.Clone(a.Args)
	for _, pick := range a.Picks {
		_, chosen, _ := strings.Cut(pick, " = ")
		all = append(all, chosen)
	}
	return all
}

// String returns the action as its file has it, such as "Vote(n1)".
func (a Action) String() string {
	if len(a.Args) == 0 {
		return a.Name
	}
	return a.Name + "(" + strings.Join(a.Args, ", ") + ")"
}

// Place locates an action in the specification, by module and lines.
type Place struct {
	Module      string
	First, Last int // 0: not said
}

// End says why a run has no further state.
type End int8

// The ends.
const (
	Stopped    End = iota // the checker stopped here
	Deadlocked            // nothing more can happen
	Stuttering            // it may stay as it is for ever
	Looping               // it goes on at Loop
)

// Finding holds the checker's verdict on a run.
type Finding struct {
	Kind Kind
	Rule string // name of the rule; empty: the file does not say
	Text string // the checker's own words: an error, or the formula that violates an invariant
}

// Kind is a kind of finding.
type Kind int8

// The kinds of findings.
const (
	Unsaid    Kind = iota // the file has the run alone
	Invariant             // a rule of each state
	Property              // a rule of whole runs
	Deadlock
	Error    // the specification itself could not be evaluated
	Passed   // a test has passed, or a simulation has found no violation
	Unjudged // the run is an example, and nothing is said about rules
)

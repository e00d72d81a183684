// Package recorded opens the runs that other tools have written: counterexamples of TLC,
// Apalache and Quint. A format is one file of this package.
package recorded

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine/value"
)

// Trace is a recorded run.
type Trace struct {
	Tool    string // "TLC"; who has written the file
	Module  string // name of the specification; empty: the file does not say
	Finding Finding
	States  []State
	Loop    int    // position of the state that follows the last one; -1: none does
	Back    Action // what leads there
	Ends    End
	keys    [][]string // of each variable that has the same in all states
	journal *journal   // has the values of a log, whose states after the first have no Vars
	sampled bool       // its states are a sample of a graph, and do not follow each other
	ahead   int        // steps of the scenario that come before the first state
	Log     bool       // it is the log of a program, which no checker has judged
	Note    string     // what was taken for processes and events in a log, as sentences
	More    int        // further runs in the same file, which are left out

	// Warnings say what the reader has skipped or found missing, in a sentence each.
	Warnings []string

	helpers map[string]bool // variables that the tool has added, which are hidden at first
}

// hasViolation reports whether the file presents the run as a counterexample.
func (t *Trace) hasViolation() bool {
	return !t.Log && t.Finding.Kind != Passed && t.Finding.Kind != Unjudged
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

// Action is what led to a state. The first state has none.
type Action struct {
	Name  string
	Args  []string
	Picks []string // "n = n2": what was chosen on the way, where it may not be an argument
	Place Place
}

// named are the values that the action was given or has chosen.
func (a Action) named() []string {
	all := slices.Clone(a.Args)
	for _, pick := range a.Picks {
		_, chosen, _ := strings.Cut(pick, " = ")
		all = append(all, chosen)
	}
	return all
}

// String is the action as its file has it: "Vote(n1)".
func (a Action) String() string {
	if len(a.Args) == 0 {
		return a.Name
	}
	return a.Name + "(" + strings.Join(a.Args, ", ") + ")"
}

// Place is where an action stands in the specification, by line.
type Place struct {
	Module      string
	First, Last int // 0: not said
}

// End says why a run has no further state.
type End int8

// The ends.
const (
	Stopped    End = iota // the checker had seen enough
	Deadlocked            // nothing more can happen
	Stuttering            // it may stay as it is for ever
	Looping               // it goes on at Loop
)

// Finding is what the checker said of the run.
type Finding struct {
	Kind Kind
	Rule string // name of the rule; empty: the file does not say
	Text string // of an Error: the checker's own words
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

// Sentence is the finding as a headline. step counts from 0, the first state.
func (t *Trace) Sentence() string {
	step := len(t.States) - 1 + t.ahead
	if t.Log {
		return fmt.Sprintf("This log has %d events.", step)
	}
	switch f := t.Finding; f.Kind {
	case Invariant:
		if step == 0 {
			return fmt.Sprintf("Invariant %s is violated at the start.", f.Rule)
		}
		return fmt.Sprintf("Invariant %s is violated in step %d.", f.Rule, step)
	case Property:
		return t.repeats() + " " + t.never()
	case Deadlock:
		return fmt.Sprintf("Deadlock: nothing more can happen after step %d.", step)
	case Error:
		return fmt.Sprintf("%s stopped after step %d: %s", t.Tool, step, f.Text)
	}
	if t.Ends == Looping || t.Ends == Stuttering {
		return t.repeats() + " The file does not say which rule is broken."
	}
	return fmt.Sprintf("The run ends in step %d. The file does not say which rule is broken.", step)
}

// repeats says how the end of a run lasts for ever.
func (t *Trace) repeats() string {
	last := len(t.States) - 1 + t.ahead
	switch {
	case t.Ends == Looping && t.Loop+t.ahead == last:
		return fmt.Sprintf("Step %d repeats for ever.", last)
	case t.Ends == Looping:
		return fmt.Sprintf("Steps %d to %d repeat for ever.", t.Loop+t.ahead+1, last+1)
	case t.Ends == Stuttering:
		return fmt.Sprintf("After step %d nothing has to happen any more.", last)
	}
	return fmt.Sprintf("The run ends in step %d.", last)
}

func (t *Trace) never() string {
	if t.Finding.Rule == "" {
		return "That breaks a rule about whole runs."
	}
	return "That violates " + t.Finding.Rule + "."
}

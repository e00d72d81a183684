package explore

import "interleave/engine"

// Result is what a search has found out about one setup.
type Result struct {
	States      int // states found, including the first
	Transitions int // edges from expanded states, including self-loops
	Depth       int // events to the farthest state that was found
	Step        int // a copy of Options.Step
	Within      int // every schedule of so many events was judged; -1: not even the first state
	Ends        int // states in which no event can happen, proper ends and dead ends
	Ended       Ending
	Bound       Bound // what ended it, with Bounded
	Complete    bool  // every reachable state was found and judged; an eventually-property may still be unknown
	Answers     []Answer
	// Failure is there when a function of the model panicked: nothing is decided.
	Failure *engine.Failure
	// Widest is the field with the most values, if that was asked for and may explain a large search.
	Widest engine.Spread
	// Unused has the actions that happen in no state, if that was asked for and the search is complete.
	Unused []string
	// Distances is there when it was asked for and the search is complete.
	Distances *Distances
	// Simulation is there if the result is one of random runs. They count no states and prove
	// nothing: an answer is broken, reached or unknown.
	Simulation *Simulation
}

// Ending says how a search ended.
type Ending string

// The endings.
const (
	Exhausted Ending = "exhausted" // every question is answered
	Bounded   Ending = "bound"     // a limit was reached
	Cancelled Ending = "cancelled"
	Failed    Ending = "failed" // a function of the model panicked
)

// Bound is a limit that ended a search.
type Bound string

// The bounds.
const (
	NoBound     Bound = ""
	BoundStates Bound = "states"
	BoundDepth  Bound = "depth"
	BoundTime   Bound = "time"
	BoundMemory Bound = "memory"
	BoundRuns   Bound = "runs" // a simulation has made all its runs
)

// Answer is what is known of one property.
type Answer struct {
	Name  string
	Title string
	Kind  engine.Kind
	Again bool // an eventually-property must be met again and again
	// Unpromised means that the system does not promise the property in this setup.
	Unpromised bool
	// Inapplicable says why the property cannot fail in this setup.
	Inapplicable string
	Verdict      engine.Outcome
	Reason       string // the clause that fails at the end of the schedule; empty without one, or when it was reached
	States       int    // states found that break an always-property or meet a reachable one
	Runs         int    // random runs that break the property, or meet a reachable one
	// Schedule begins where the search began: a shortest counterexample of an
	// always-property, a shortest witness of a reachable one, for an eventually-
	// property a way on which it is never met. It is nil when there is none, and
	// empty when the first state is one already. That of a simulation need not be a shortest one.
	Schedule engine.Schedule
	Finish   Finish
	// Loop is the step to which the last step of the schedule leads back, or -1.
	Loop int
}

// unknownAnswer returns the answer about a rule of which nothing is known yet.
func unknownAnswer(v engine.Verdict) Answer {
	return Answer{Name: v.Property, Title: v.Title, Kind: v.Kind, Again: v.Again, Unpromised: v.Unpromised, Inapplicable: v.Inapplicable, Verdict: engine.Unknown, Loop: -1}
}

// Finish says why a schedule is over that breaks an eventually-property.
type Finish = engine.Finish

// The ways.
const (
	NoFinish   = engine.NoFinish
	Loop       = engine.Loop
	DeadEnd    = engine.DeadEnd
	Standstill = engine.Standstill
)

// Found reports whether the answer has a schedule.
func (a Answer) Found() bool { return a.Schedule != nil }

// Failed reports whether the property is broken, or is a reachable-property that no schedule
// reaches.
func (a Answer) Failed() bool {
	return a.Verdict == engine.Broken || a.Verdict == engine.NotReached
}

// Failed reports whether any answer has failed.
func (r Result) Failed() bool {
	for _, a := range r.Answers {
		if a.Failed() {
			return true
		}
	}
	return false
}

// Unknown reports whether any answer is unknown.
func (r Result) Unknown() bool {
	for _, a := range r.Answers {
		if a.Verdict == engine.Unknown {
			return true
		}
	}
	return false
}

// Answer returns the answer for the named property, and whether there is one.
func (r Result) Answer(property string) (Answer, bool) {
	for _, a := range r.Answers {
		if a.Name == property {
			return a, true
		}
	}
	return Answer{}, false
}

// Package challenge scores a player's attempt at a challenge. The score depends only on the setup, the schedule
// and the help that was used, so anybody can replay a result from its link.
package challenge

import (
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/sentences"
)

// Hints is the number of hints that a challenge has. Price is the penalty, in events, for each hint
// taken, and for wrongly claiming that no schedule exists.
const (
	Hints     = 3
	hintPrice = 2
)

// Taken records the help that a player has used.
type Taken struct {
	Hints int
	None  bool // the player has claimed that no schedule reaches the goal
}

// A Score is the result of a player's attempt at a challenge.
type Score struct {
	Solved bool
	Used   int // events up to the violation, or components with another version
	Cost   int // the penalty for hints and for a wrong claim, in events
	Best   int // the lowest possible value of Used; 0: there is no solution
	// Why says why the run still fails, in a challenge whose goal is to prevent a failure.
	Why string
}

// Total returns the events used plus the penalties. A player's aim is to get it down to s.Best.
func (s Score) Total() int { return s.Used + s.Cost }

// Judge scores an attempt at a challenge. t is the trace of the events that were played in the
// given setup.
func Judge(c engine.ParsedChallenge, setup engine.Setup, t engine.Trace, taken Taken) Score {
	s := Score{Cost: hintPrice * taken.Hints, Best: best(c)}
	t = t.Finalized()
	if c.Mends() {
		s.Used = len(changed(c, setup))
		s.Why = describeFailure(c, t)
		if s.Why == "" {
			s.Why = describeUnavoidableFailure(setup, t)
		}
		s.Solved = s.Why == ""
		return s
	}
	if c.Solution == "" {
		s.Solved = taken.None
		return s
	}
	if taken.None {
		s.Cost += hintPrice
	}
	var p progress
	for n := len(c.Events); n <= t.Len() && !s.Solved; n++ {
		p = p.advance(c, t.Steps[n].State, t.Steps[n].Properties)
		if p.meetsGoal(c, t.Machine) {
			s.Solved = true
			s.Used = n - len(c.Events)
		}
	}
	return s
}

// best returns how many events the solution has or, if the challenge is to mend a run, how many
// components it changes. It returns 0 if there is no solution.
func best(c engine.ParsedChallenge) int {
	switch {
	case c.Solution == "":
		return 0
	case c.Mends():
		setup, err := c.Setup.Scenario().Setup(c.Challenge.Setup + " " + c.Solution)
		if err != nil {
			panic(err) // the scenario's lint has read it
		}
		return len(changed(c, setup))
	}
	return strings.Count(c.Solution, ".") + 1
}

// changed returns the version choices in which setup differs from the challenge's setup.
func changed(c engine.ParsedChallenge, setup engine.Setup) []engine.Assignment {
	var all []engine.Assignment
	for _, a := range setup.Against(c.Setup) {
		for _, sw := range setup.Scenario().Switches {
			if sw.Key == a.Key && sw.Version {
				all = append(all, a)
			}
		}
	}
	return all
}

// describeFailure returns why a run fails, or "" if it does not. A run fails if it violates a required property, or
// if the property c.Completes is not met in the end. Events that cannot happen are ignored.
func describeFailure(c engine.ParsedChallenge, t engine.Trace) string {
	if n := compare.FirstViolation(t, ""); n >= 0 {
		for _, v := range t.Violations(n) {
			if v.IsRequiredViolation() {
				return "“" + v.Title + "” is violated: " + v.Reason
			}
		}
	}
	for _, v := range t.Steps[t.Len()].Properties {
		if v.Property == c.Completes && v.Result != engine.Reached && v.Reason != "" {
			return "nothing is violated, but “" + v.Title + "” is not met"
		}
	}
	return ""
}

// describeUnavoidableFailure returns a clause about the inevitable failure of a run that has violated nothing yet. It
// returns "" unless every interleaving of the remaining events leads to a failure.
func describeUnavoidableFailure(setup engine.Setup, t engine.Trace) string {
	var schedule engine.Schedule
	for n := 1; n <= t.Len(); n++ {
		schedule = append(schedule, t.Event(n).Event)
	}
	at := address.Of(setup.Scenario(), setup, schedule)
	f := analysis.Analyze(analysis.ReplayOnly(), at).Extended
	if f == nil || f.IsKnown(f.StepsBeforeTail) {
		return ""
	}
	f = analysis.Analyze(nil, at).Extended
	if f.OutcomeAt(f.StepsBeforeTail) != analysis.Inevitable {
		return ""
	}
	return sentences.Uncapitalize(strings.TrimSuffix(f.Line(f.StepsBeforeTail), "."))
}

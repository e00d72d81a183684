// Package challenge judges what somebody has played: from a setup, a schedule and the
// hints taken alone, so that a result is a link that anybody can replay.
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
	Hints = 3
	Price = 2
)

// Taken records the help that a player has used.
type Taken struct {
	Hints int
	None  bool // has said that no schedule does it
}

// A Score is the result of a player's attempt at a challenge.
type Score struct {
	Solved bool
	Used   int // events up to the violation, or components with another version
	Cost   int // of hints, and of what was said wrongly, in events
	Best   int // what Used is at the least; 0: no schedule does it
	// Why says of a schedule that is to be made harmless why it is not.
	Why string
}

// Total returns the events used plus the penalties. A player's aim is to get it down to s.Best.
func (s Score) Total() int { return s.Used + s.Cost }

// Judge scores an attempt at a challenge. t is the trace of the events that were played in the
// given setup.
func Judge(c engine.Posed, setup engine.Setup, t engine.Trace, taken Taken) Score {
	s, t := Score{Cost: Price * taken.Hints, Best: Best(c)}, t.Ended()
	if c.Mends() {
		s.Used = len(Changed(c, setup))
		if s.Why = describeHarm(c, t); s.Why == "" {
			s.Why = describeUnavoidableHarm(setup, t)
		}
		s.Solved = s.Why == ""
		return s
	}
	if c.Solution == "" {
		s.Solved = taken.None
		return s
	}
	if taken.None {
		s.Cost += Price
	}
	var p progress
	for n := len(c.Events); n <= t.Len() && !s.Solved; n++ {
		p = p.advance(c, t.Steps[n].State, t.Steps[n].Verdicts)
		if p.meetsGoal(c, t.Machine) {
			s.Solved, s.Used = true, n-len(c.Events)
		}
	}
	return s
}

// Best returns how many events the solution has or, if the challenge is to mend a run, how many
// components it changes. It returns 0 if there is no solution.
func Best(c engine.Posed) int {
	switch {
	case c.Solution == "":
		return 0
	case c.Mends():
		setup, err := c.Setup.Scenario().Setup(c.Challenge.Setup + " " + c.Solution)
		if err != nil {
			panic(err) // the scenario's lint has read it
		}
		return len(Changed(c, setup))
	}
	return strings.Count(c.Solution, ".") + 1
}

// Changed returns the choices of the version switches in which a setup differs from that of the
// challenge.
func Changed(c engine.Posed, setup engine.Setup) []engine.Assignment {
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

// describeHarm returns why a run is not harmless, or "" if it is. Either a promised rule breaks, or
// the property that the run must complete is not met in the end. It ignores events that cannot
// happen.
func describeHarm(c engine.Posed, t engine.Trace) string {
	if n := compare.Breaks(t, ""); n >= 0 {
		for _, v := range t.Broken(n) {
			if v.Defect() {
				return "“" + v.Title + "” breaks: " + v.Reason
			}
		}
	}
	for _, v := range t.Steps[t.Len()].Verdicts {
		if v.Property == c.Completes && v.Outcome != engine.Reached && v.Reason != "" {
			return "nothing breaks, but “" + v.Title + "” is not met"
		}
	}
	return ""
}

// describeUnavoidableHarm returns a clause on the harm that must follow a run which has broken
// nothing yet. It returns "" unless every order of the remaining events does harm.
func describeUnavoidableHarm(setup engine.Setup, t engine.Trace) string {
	var schedule engine.Schedule
	for n := 1; n <= t.Len(); n++ {
		schedule = append(schedule, t.Event(n).Event)
	}
	at := address.Of(setup.Scenario(), setup, schedule)
	f := analysis.NewAccount(analysis.Replaying(), at).Forecast
	if f == nil || f.IsKnown(f.Own) {
		return ""
	}
	if f = analysis.NewAccount(nil, at).Forecast; f.At(f.Own) != analysis.Decided {
		return ""
	}
	return sentences.Uncapitalize(strings.TrimSuffix(f.Line(f.Own), "."))
}

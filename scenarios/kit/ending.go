package kit

import (
	"slices"
	"strings"

	"interleave/engine"
)

// Text returns words for an [engine.Ending] that are true in every run.
func Text(words string) func(engine.Moment) string {
	return func(engine.Moment) string { return words }
}

// TextIf returns words for an [engine.Ending] that appear only where they are true.
func TextIf(isTrue func(engine.Moment) bool, words string) func(engine.Moment) string {
	return func(at engine.Moment) string { return Only(isTrue(at), words) }
}

// FirstStep returns the first step of a run whose state passes a test, or -1.
func FirstStep[S any](t engine.Trace, passes func(*S) bool) int { return NextStep(t, 0, passes) }

// NextStep returns the first step from a given one on whose state passes a test, or -1.
func NextStep[S any](t engine.Trace, from int, passes func(*S) bool) int {
	s := new(S)
	for n := from; n <= t.Len(); n++ {
		if *s = t.Steps[n].State.(S); passes(s) {
			return n
		}
	}
	return -1
}

// Onset returns the latest step up to last at which a test begins to pass, or -1 if no state up to
// there passes it. It returns 0 for a test that has passed from the start.
func Onset(last int, passes func(step int) bool) int {
	n := last
	for n >= 0 && !passes(n) {
		n--
	}
	for n > 0 && passes(n-1) {
		n--
	}
	return n
}

// Happens reports whether the event of a step is of one of some actions, and has happened.
func Happens(t engine.Trace, step int, actions ...string) bool {
	return step > 0 && t.Steps[step].Happened() && slices.Contains(actions, t.Event(step).Action)
}

// Keeps reports whether no step of a run breaks a rule.
func Keeps(t engine.Trace, rule string) bool {
	breaks := func(v engine.Verdict) bool { return v.Property == rule && v.Outcome == engine.Broken }
	return !slices.ContainsFunc(t.Steps, func(s engine.Step) bool { return slices.ContainsFunc(s.Verdicts, breaks) })
}

// Blames reports whether the rule of a moment points to a cell where it is broken. So the words of
// an ending can be about the same node as the rule's own reason.
func Blames(at engine.Moment, cell string) bool { return slices.Contains(blamedCells(at), cell) }

// BlamesNode is [Blames] for any cell of a component.
func BlamesNode(at engine.Moment, component string) bool {
	return slices.ContainsFunc(blamedCells(at), func(cell string) bool { return strings.HasPrefix(cell, component+"/") })
}

func blamedCells(at engine.Moment) []string {
	for _, v := range at.Trace.Steps[max(at.Harm, 0)].Verdicts {
		if v.Property == at.Rule {
			return v.Cells
		}
	}
	return nil
}

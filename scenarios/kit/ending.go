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

// TextIf returns words for an [engine.Ending] that appear only at the moments for which isTrue returns true.
func TextIf(isTrue func(engine.Moment) bool, words string) func(engine.Moment) string {
	return func(at engine.Moment) string { return Only(isTrue(at), words) }
}

// FirstStep returns the first step of a run whose state passes a test, or -1.
func FirstStep[S any](t engine.Trace, passes func(*S) bool) int { return NextStep(t, 0, passes) }

// NextStep returns the first step, at or after from, whose state passes a test, or -1.
func NextStep[S any](t engine.Trace, from int, passes func(*S) bool) int {
	s := new(S)
	for n := from; n <= t.Len(); n++ {
		*s = t.Steps[n].State.(S)
		if passes(s) {
			return n
		}
	}
	return -1
}

// Onset returns the latest step up to last at which a test begins to pass. If steps 2, 3, 6 and 7 pass and
// last is 8, it returns 6. It returns 0 if the test has passed from the start, and -1 if no step up to last
// passes.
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

// Happens reports whether the event of a step has happened, and belongs to one of the given actions.
func Happens(t engine.Trace, step int, actions ...string) bool {
	return step > 0 && t.Steps[step].Happened() && slices.Contains(actions, t.Event(step).Action)
}

// Keeps reports whether no step of a run violates the property.
func Keeps(t engine.Trace, property string) bool {
	violates := func(v engine.PropertyStatus) bool { return v.Property == property && v.Result == engine.Violated }
	return !slices.ContainsFunc(t.Steps, func(s engine.Step) bool { return slices.ContainsFunc(s.Properties, violates) })
}

// Blames reports whether the violation of the property at.Rule, at step at.Harm, names the given cell. An
// ending can use it to describe the same node as the property's own reason does.
func Blames(at engine.Moment, cell string) bool { return slices.Contains(blamedCells(at), cell) }

// BlamesNode is [Blames] for any cell of a component.
func BlamesNode(at engine.Moment, component string) bool {
	return slices.ContainsFunc(blamedCells(at), func(cell string) bool { return strings.HasPrefix(cell, component+"/") })
}

func blamedCells(at engine.Moment) []string {
	for _, v := range at.Trace.Steps[max(at.Harm, 0)].Properties {
		if v.Property == at.Rule {
			return v.Cells
		}
	}
	return nil
}

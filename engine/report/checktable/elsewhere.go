package checktable

import (
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/report/assess"
)

// A Violation is a setup in which a search has found a property violated.
type Violation struct {
	Setup  engine.Setup
	Answer explore.PropertyResult
}

// ViolationsElsewhere returns a violation for each declared setup that has one, and that runs the same code as setup with
// other settings. It does not panic if the model does.
func (t *Table) ViolationsElsewhere(setup engine.Setup, lookup assess.ResultLookup) (all []Violation) {
	s := setup.Scenario()
	for _, declared := range s.Setups {
		other, _ := s.Named(declared.Name)
		isKnown := slices.ContainsFunc(all, func(v Violation) bool { return v.Setup == other })
		if other == setup || isKnown || !runsSameCode(setup, other) {
			continue
		}
		r, isSearched := lookup(other)
		if a, ok := t.chooseViolation(other, r); isSearched && ok {
			all = append(all, Violation{other, a})
		}
	}
	return all
}

// chooseViolation prefers a required property, and among those one that fails. A counterexample that only waits or reaches
// a bound must not hide the failure of a later property.
func (t *Table) chooseViolation(setup engine.Setup, r explore.Result) (a explore.PropertyResult, ok bool) {
	isRequired := func(a explore.PropertyResult) bool { return a.Failed() && !a.Optional }
	fails := func(a explore.PropertyResult) bool {
		if !isRequired(a) {
			return false
		}
		judged := Judgement{Fails: true} // a counterexample in which the model panics has no excuse
		_ = engine.CatchPanic(func() { judged = t.JudgeAnswer(setup, a) })
		return judged.Fails
	}
	for _, isPreferred := range []func(explore.PropertyResult) bool{fails, isRequired, explore.PropertyResult.Failed} {
		if i := slices.IndexFunc(r.Answers, isPreferred); i >= 0 {
			return r.Answers[i], true
		}
	}
	return a, false
}

// runsSameCode reports whether two setups run the same code. Each switch that both have must have the same choice.
// A component that only one setup has must run a version that a shared component also runs.
func runsSameCode(a, b engine.Setup) bool {
	var shared, extra []string
	for _, sw := range a.Scenario().Switches {
		inA := sw.Absent == nil || sw.Absent(a) == ""
		inB := sw.Absent == nil || sw.Absent(b) == ""
		if inA && inB && a.Get(sw.Key) != b.Get(sw.Key) {
			return false
		}
		if !sw.Version {
			continue
		}
		switch {
		case inA && inB:
			shared = append(shared, a.Get(sw.Key))
		case inA:
			extra = append(extra, a.Get(sw.Key))
		case inB:
			extra = append(extra, b.Get(sw.Key))
		}
	}
	return !slices.ContainsFunc(extra, func(version string) bool { return !slices.Contains(shared, version) })
}

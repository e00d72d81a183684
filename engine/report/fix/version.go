package fix

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
)

// Scope returns in a few words which cases a search of a setup covers, or "" if its scenario
// does not say.
func Scope(setup engine.Setup) string {
	switch s := setup.Scenario(); {
	case s.Scope != nil:
		return s.Scope(setup)
	case s.Bounds != nil:
		return s.Bounds(setup)
	}
	return ""
}

// Failure is a declared setup in which a version violates a property.
type Failure struct {
	Setup    engine.Setup
	Settings string         // in which it differs from the setup that was asked about: "threads=2"
	Answer   explore.Answer // of the first violated property, required ones first
}

// FailuresElsewhere returns the declared setups that run the same code as setup with other
// settings, and in which a search has found a violation.
func FailuresElsewhere(setup engine.Setup, found Found) []Failure {
	var all []Failure
	s := setup.Scenario()
	for _, n := range s.Setups {
		other, _ := s.Named(n.Name)
		if other == setup || !runsSameCode(setup, other) || slices.ContainsFunc(all, func(f Failure) bool { return f.Setup == other }) {
			continue
		}
		r, searched := found(other)
		if a, ok := firstFailure(r); searched && ok {
			all = append(all, Failure{other, Settings(other, setup), a})
		}
	}
	return all
}

// firstFailure returns the first required property that fails, or else the first of any.
func firstFailure(r explore.Result) (explore.Answer, bool) {
	i := slices.IndexFunc(r.Answers, func(a explore.Answer) bool { return a.Failed() && !a.Optional })
	if i < 0 {
		i = slices.IndexFunc(r.Answers, explore.Answer.Failed)
	}
	if i < 0 {
		return explore.Answer{}, false
	}
	return r.Answers[i], true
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

// Settings returns the choices other than versions in which setup differs from base, as --set
// takes them: "threads=2, time=on".
func Settings(setup, base engine.Setup) string {
	var words []string
	for _, a := range setup.Against(base) {
		if !slices.ContainsFunc(setup.Scenario().Switches, func(sw engine.Switch) bool { return sw.Version && sw.Key == a.Key }) {
			words = append(words, a.Key+"="+a.Choice)
		}
	}
	return strings.Join(words, ", ")
}

// CountFailures counts the required properties that fail, and the properties without an answer.
func CountFailures(r explore.Result) (failed, undecided int) {
	for _, a := range r.Answers {
		switch {
		case a.Failed() && !a.Optional:
			failed++
		case a.Verdict == engine.Unknown:
			undecided++
		}
	}
	return failed, undecided
}

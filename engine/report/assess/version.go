package assess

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

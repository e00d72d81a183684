// Package stored decides which stored search results a program may show. For a static site, it repeats the
// searches whose stored results cannot be trusted.
package stored

import (
	"context"
	"fmt"
	"reflect"
	"runtime"
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
)

// TrustBuiltIn sets VerdictsAreCurrent in each built-in report that matches its fingerprint. Only a
// program that imports package scenarios has the fingerprints.
func TrustBuiltIn(all []*engine.Scenario) {
	for _, s := range all {
		if isUntrusted(s) && isBuiltIn(s) && results.MatchesFingerprint(s) {
			s.VerdictsAreCurrent = true
		}
	}
}

// isBuiltIn reports whether s.Build is a function of the built-in report that has the ID of s. That is false
// for a copy of the report in another module, and if a program has replaced Build.
func isBuiltIn(s *engine.Scenario) bool {
	builder := runtime.FuncForPC(reflect.ValueOf(s.Build).Pointer()).Name()
	return strings.HasPrefix(builder, "interleave/scenarios/"+strings.ReplaceAll(s.ID, "-", "")+".")
}

// DropUntrusted removes the stored results of each scenario whose model may have changed since they were
// stored. It returns a warning for each removed proof on an abstraction, because only tests can repeat such a
// proof.
func DropUntrusted(all []*engine.Scenario) (warnings []string) {
	for _, s := range all {
		if !isUntrusted(s) {
			continue
		}
		if s.AbstractVerdicts != "" {
			warnings = append(warnings, s.ID+": the stored proof on an abstraction is ignored, because the model may have changed: "+
				"run its tests, and set VerdictsAreCurrent")
		}
		s.Verdicts = ""
		s.ReportVerdicts = ""
		s.AbstractVerdicts = ""
	}
	return warnings
}

// isUntrusted reports whether s has stored results that are not marked as current by VerdictsAreCurrent.
func isUntrusted(s *engine.Scenario) bool {
	hasResults := s.Verdicts != "" || s.ReportVerdicts != "" || s.AbstractVerdicts != ""
	return hasResults && !s.VerdictsAreCurrent
}

// Results holds the search results of one scenario, in the same format as its stored results.
type Results struct {
	Declared string `json:"declared"`
	Report   string `json:"report"`
	Abstract string `json:"abstract,omitempty"` // only a report whose stored results are current keeps these
}

// Apply replaces the stored results of s.
func (r Results) Apply(s *engine.Scenario) {
	s.Verdicts = r.Declared
	s.ReportVerdicts = r.Report
	s.AbstractVerdicts = r.Abstract
	s.VerdictsAreCurrent = true
}

// Search searches the declared setups of s, the setup of its report's run and the rows of Check's tables, and stores
// the results in s. It skips a declared setup that has more than maxStates states or in which the model fails, and
// returns a warning for each skipped setup. For the rows, see [SearchRows]. The only error that it returns is ctx.Err().
func Search(ctx context.Context, s *engine.Scenario, maxStates int) (r Results, warnings []string, err error) {
	Results{}.Apply(s)
	if f := engine.CatchPanic(func() {
		r.Declared, warnings = searchDeclared(ctx, s, maxStates)
		withoutTable := *s // CheckReport gives up at the first row that is too large
		withoutTable.AnswerText = ""
		if r.Report, err = results.CheckReport(ctx, &withoutTable); err != nil {
			warnings = append(warnings, fmt.Sprintf("the setup of the report's run is published as not checked: %v", err))
		}
	}); f != nil {
		warnings = append(warnings, "searches are missing, because "+f.Error())
	}
	r.Apply(s)
	for _, setup := range results.ReportSetups(s) {
		if _, isTooLarge := results.ReadSimulations(s)[setup]; isTooLarge {
			warnings = append(warnings, fmt.Sprintf("the setup %q of the report's run is too large to search, and is published with random runs only", setup.Label()))
		}
	}
	r, ofRows, err := SearchRows(ctx, s, maxStates)
	return r, append(warnings, ofRows...), err
}

func searchDeclared(ctx context.Context, s *engine.Scenario, maxStates int) (text string, warnings []string) {
	complete := *s // Print takes the names of the results from Setups
	complete.Setups = nil
	var searched []explore.Result
	found := map[engine.Setup]explore.Result{} // two names may have one setup
	for _, n := range s.Setups {
		setup, _ := s.Named(n.Name)
		r, ok := found[setup]
		if !ok {
			r = explore.Search(ctx, setup.Machine(), explore.Options{MaxStates: maxStates, MaxMemory: results.MaxMemory})
			found[setup] = r
		}
		if r.Ended == explore.Exhausted {
			complete.Setups = append(complete.Setups, n)
			searched = append(searched, r)
		} else {
			warnings = append(warnings, fmt.Sprintf("the setup %s is published as not checked: %s", n.Name, r.Summary()))
		}
	}
	text, _ = results.Print(&complete, searched) // it fails only for an incomplete search
	return text, warnings
}

// Package stored decides which stored search results a program may show, and repeats the searches
// of the others for a static site.
package stored

import (
	"context"
	"fmt"
	"reflect"
	"runtime"
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/verdicts"
)

// TrustBuiltIn sets VerdictsAreCurrent in each built-in report that matches its fingerprint. Only a
// program that imports package scenarios has the fingerprints.
func TrustBuiltIn(all []*engine.Scenario) {
	for _, s := range all {
		if isUntrusted(s) && isBuiltIn(s) && verdicts.MatchesFingerprint(s) {
			s.VerdictsAreCurrent = true
		}
	}
}

// isBuiltIn reports whether the built-in report with the ID of s builds its machines. That is false for
// a copy in another module, and if a program has replaced Build.
func isBuiltIn(s *engine.Scenario) bool {
	builder := runtime.FuncForPC(reflect.ValueOf(s.Build).Pointer()).Name()
	return strings.HasPrefix(builder, "interleave/scenarios/"+strings.ReplaceAll(s.ID, "-", "")+".")
}

// DropUntrusted removes the stored results of each scenario whose model may have changed since. It
// returns a warning about each proof on an abstraction, which only tests can repeat.
func DropUntrusted(all []*engine.Scenario) (warnings []string) {
	for _, s := range all {
		if !isUntrusted(s) {
			continue
		}
		if s.AbstractVerdicts != "" {
			warnings = append(warnings, s.ID+": the stored proof on an abstraction is ignored, because the model may have changed: "+
				"run its tests, and set VerdictsAreCurrent")
		}
		s.Verdicts, s.ReportVerdicts, s.AbstractVerdicts = "", "", ""
	}
	return warnings
}

// isUntrusted reports whether s has stored results for which nobody vouches.
func isUntrusted(s *engine.Scenario) bool {
	return !s.VerdictsAreCurrent && (s.Verdicts != "" || s.ReportVerdicts != "" || s.AbstractVerdicts != "")
}

// Results holds new results of one scenario, in the format of its stored ones.
type Results struct {
	Declared string `json:"declared"`
	Report   string `json:"report"`
}

// Apply replaces the stored results of s.
func (r Results) Apply(s *engine.Scenario) {
	s.Verdicts, s.ReportVerdicts, s.AbstractVerdicts, s.VerdictsAreCurrent = r.Declared, r.Report, "", true
}

// Search searches the declared setups of s and the setup of its report's run, and applies the results.
// It leaves out a declared setup with more than maxStates states, or in which the model fails, and
// returns a warning about each. The only error is that of ctx.
func Search(ctx context.Context, s *engine.Scenario, maxStates int) (r Results, warnings []string, err error) {
	Results{}.Apply(s)
	if f := engine.Contain(func() {
		r.Declared, warnings = searchDeclared(ctx, s, maxStates)
		if r.Report, err = verdicts.CheckReport(ctx, s); err != nil {
			warnings = append(warnings, fmt.Sprintf("the setup of the report's run is published as not checked: %v", err))
		}
	}); f != nil {
		warnings = append(warnings, "searches are missing, because "+f.Error())
	}
	r.Apply(s)
	for _, setup := range verdicts.ReportSetups(s) {
		if _, isTooLarge := verdicts.ReadSimulations(s)[setup]; isTooLarge {
			warnings = append(warnings, fmt.Sprintf("the setup %q of the report's run is too large to search, and is published with random runs only", setup.Words()))
		}
	}
	return r, warnings, ctx.Err()
}

func searchDeclared(ctx context.Context, s *engine.Scenario, maxStates int) (text string, warnings []string) {
	complete := *s // Print takes the names of the results from Setups
	complete.Setups = nil
	var results []explore.Result
	found := map[engine.Setup]explore.Result{} // two names may have one setup
	for _, n := range s.Setups {
		setup, _ := s.Named(n.Name)
		r, ok := found[setup]
		if !ok {
			r = explore.Search(ctx, setup.Machine(), explore.Options{MaxStates: maxStates, MaxMemory: verdicts.MaxMemory})
			found[setup] = r
		}
		if r.Ended == explore.Exhausted {
			complete.Setups, results = append(complete.Setups, n), append(results, r)
		} else {
			warnings = append(warnings, fmt.Sprintf("the setup %s is published as not checked: %s", n.Name, r.Summary()))
		}
	}
	text, _ = verdicts.Print(&complete, results) // it fails only for an incomplete search
	return text, warnings
}

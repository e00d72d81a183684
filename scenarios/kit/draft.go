package kit

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
)

// draftSearchLimits are the limits, in states, of the searches that [withReportRun] tries in turn. A search
// goes on after a violation, so trying small limits first keeps the start of the program quick.
var draftSearchLimits = []int{5_000, 50_000, 500_000}

// withReportRun fills in the preset "report" of a draft with a shortest counterexample, if the preset has no
// events. If it finds no counterexample, it removes the preset and adds a warning.
func withReportRun(s *engine.Scenario) (*engine.Scenario, error) {
	i := slices.IndexFunc(s.Presets, engine.Preset.IsReport)
	if !s.Draft || i < 0 || s.Presets[i].Events != "" {
		return s, nil
	}
	draft := *s
	draft.Presets = slices.Clone(s.Presets)
	report := &draft.Presets[i]
	setup, _, _ := s.Preset(report.Name) // Ready has parsed it
	if a, problem := findCounterexample(setup, report.Headline); problem == "" {
		report.Events = s.Codes(a.Schedule)
		report.Headline = a.Name
		report.Title = cmp.Or(report.Title, a.Reason)
		report.Label = cmp.Or(report.Label, "The counterexample") // a search found this run, so it is not the run of a ticket
	} else {
		draft.FixRule = cmp.Or(s.FixRule, report.Headline)
		draft.Warnings = append(slices.Clip(s.Warnings), "The preset report is left out: "+problem+".")
		draft.Presets = slices.Delete(draft.Presets, i, i+1)
	}
	return draft.Ready()
}

// findCounterexample returns the violation of a property, or why there is none. If property is empty,
// it takes the invariant that fails soonest, or else a liveness property.
func findCounterexample(setup engine.Setup, property string) (found explore.PropertyResult, problem string) {
	subject := "no property fails"
	if property != "" {
		subject = fmt.Sprintf("no property %q fails", property)
	}
	for _, limit := range draftSearchLimits {
		r := explore.Search(context.Background(), setup.Machine(), explore.Options{MaxStates: limit, Threads: 1})
		if r.Panic != nil {
			return found, "the model has an error, which check describes"
		}
		violations := slices.DeleteFunc(r.Answers, func(a explore.PropertyResult) bool {
			isViolated := a.Verdict == engine.Violated && a.Schedule != nil
			isWanted := property == a.Name || property == "" && !a.Optional
			return !isViolated || !isWanted
		})
		if len(violations) > 0 {
			return slices.MinFunc(violations, compareViolations), ""
		}
		if r.Ended == explore.Exhausted {
			return found, subject + " in its setup"
		}
		problem = fmt.Sprintf("%s in the first %s states. Give it the events of a run that check prints", subject, explore.FormatNumber(limit))
	}
	return found, problem
}

func compareViolations(a, b explore.PropertyResult) int {
	switch {
	case a.Kind == b.Kind:
		return len(a.Schedule) - len(b.Schedule)
	case a.Kind == engine.KindAlways:
		return -1
	}
	return 1
}

package searches

import (
	"context"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/report/claimcheck"
)

// ReplayClaims returns the results of a report's claims that need no search. A run that a claim lacks, or that has a
// mistake, is the zero address.
func ReplayClaims(s *engine.Scenario) (all []claimcheck.Row) {
	for _, c := range s.Claims {
		if claimcheck.Of(c) == claimcheck.BySearch {
			continue
		}
		row, _ := claimcheck.Execute(context.Background(), s, c, nil) // the Report shows the error
		all = append(all, row)
	}
	return all
}

// beforeSkippedSteps returns the step at which a page should open a claim's run. It panics if the model does.
//
// A question often tries events that cannot happen, above all in the control run. The headline "Skipped: …" would hide
// what the run shows, so the page opens before those steps, in the same state. A step stays if the model says what
// its version does instead, since that is the difference which the claim is about.
func beforeSkippedSteps(run address.Address) address.Address {
	if run.Scenario == nil || run.Step == 0 {
		return run
	}
	f := analysis.Analyze(analysis.ReplayOnly(), run).Extended
	step := run.Step
	for step > 0 && !f.Trace.Steps[step].Happened() && !hasOwnHeadline(f, step) {
		step--
	}
	return run.AtStep(step)
}

// hasOwnHeadline reports whether the model says what happens instead of the skipped event of a step.
func hasOwnHeadline(f *analysis.ExtendedRun, step int) bool {
	s := f.Setup.Scenario()
	if s.Ending == nil {
		return false
	}
	instead := s.Ending(f.Setup).Instead
	return instead != nil && instead(engine.Moment{Trace: f.Trace, Step: step, Harm: -1, Acts: f.Landmarks.Acts}) != ""
}

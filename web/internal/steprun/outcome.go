package steprun

import (
	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/verdict"
)

// Analysis returns the violations of r's own steps. Every kind of page has it.
func (r *Run) Analysis() *analysis.Run { return r.analysis }

// Result returns all that is known about r. It is nil unless the page offers [FeatureResult].
func (r *Run) Result() *analysis.Result { return r.result }

// OwnExtendedRun returns r with its tail, even if Next follows a counterexample: see [Run.Ahead]. It is nil if r has no
// [Run.Result].
func (r *Run) OwnExtendedRun() *analysis.ExtendedRun { return r.extended }

// Verdict returns the box of each version. It is nil unless the page offers [FeatureVerdict].
func (r *Run) Verdict() *verdict.Verdict { return r.verdict }

// HasFailed reports whether r has had a failure by the step shown.
func (r *Run) HasFailed() bool {
	return 0 <= r.extended.Landmarks.Failure && r.extended.Landmarks.Failure <= r.addr.Step
}

// EndsPatchedRun reports whether the step shown is the last one of a run in which a patch has acted.
func (r *Run) EndsPatchedRun() bool {
	return r.addr.Step == r.extended.Trace.Len() && r.extended.Landmarks.Acts >= 0
}

// EndsApart reports whether the step shown is the end of a patched run whose replicas stay different through no
// fault of the code, for example because their data is lost.
func (r *Run) EndsApart() bool {
	f := r.extended
	n := r.addr.Step
	patched, _ := compare.WithRole(r.setup, engine.SetupPatched)
	hasComeToRest := n > 0 && n == f.Trace.Len() && f.Stop == analysis.AtRest
	return hasComeToRest && patched == r.setup && f.DiffersRightly(n)
}

// FirstViolationStep returns the step of the run's first violation, or -1.
func (r *Run) FirstViolationStep() int {
	if v, ok := r.analysis.FirstViolation(); ok {
		return v.Step
	}
	return -1
}

// ViolatesProperty reports whether step n violates a required property that held before. The timeline asks
// that of every step, so it allocates nothing.
func (r *Run) ViolatesProperty(n int) bool {
	verdicts := r.trace.Steps[n].Properties
	for i := range verdicts {
		if verdicts[i].IsRequiredViolation() && (n == 0 || r.trace.Steps[n-1].Properties[i].Result != engine.Violated) {
			return true
		}
	}
	return false
}

// Outlook returns whether a failure can still happen after the step shown. It returns nil if the step
// has no outlook, for an opened file, and in a challenge.
func (r *Run) Outlook() *analysis.Outlook {
	if !r.Offers(FeatureResult | FeatureFuture) {
		return nil
	}
	o := r.result.Outlook()
	if o != nil && o.Panic != nil {
		r.onPanic(o.Panic)
	}
	return o
}

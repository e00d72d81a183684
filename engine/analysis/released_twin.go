package analysis

import (
	"slices"

	"interleave/engine"
)

// [Predict] returns the forecast for JSON and the terminal, and caches hold only that forecast. For most runs,
// pages need only other words for it. But a run with a wait (wait.go) or an exemption (promise.go) has other
// outcomes on pages. Such a run gets a second forecast, its twin, and each of the two points to the other.

// ForPages returns f as pages judge and word it: see [NewPageAccount]. f may be nil.
func (f *Forecast) ForPages() *Forecast { return f.forAudience(pages) }

// forAudience returns f as the given audience judges and words it. If f is for that audience already, it returns
// f itself, so that caches still recognize it.
func (f *Forecast) forAudience(readers audience) *Forecast {
	if f == nil || f.audience == readers {
		return f
	}
	if f.twin != nil {
		return f.twin
	}
	reworded := *f
	reworded.audience = readers
	return &reworded
}

// addTwin gives a new forecast its twin, if it needs one. own is the replay of schedule, without the tail.
func (f *Forecast) addTwin(replay Replayer, own engine.Trace, schedule engine.Schedule) {
	mayWait := resultOrZero(f.mayWait)
	exemptions := resultOrZero(func() []exemption { return f.findExemptions(replay) })
	if !mayWait && len(exemptions) == 0 {
		return
	}
	onPages := newForecast(f.Setup, own, schedule, mayWait)
	onPages.exempt(exemptions)
	f.pairWith(onPages.complete(replay).ForPages())
}

// mayWait reports whether some step has a fault that could excuse it from making progress.
func (f *Forecast) mayWait() bool {
	if !f.hasRemedies() || len(f.roles) > maxRules {
		return false
	}
	w := newWalker(f.Trace.Machine)
	return slices.ContainsFunc(f.Trace.Steps, func(s engine.Step) bool { return len(f.findExcuses(w, s.State)) > 0 })
}

// pairWith makes two new forecasts of one run each other's twin. A cache holds only one of them, so
// they are searched together.
func (f *Forecast) pairWith(twin *Forecast) {
	f.twin = twin
	twin.twin = f
	f.IsPending = f.IsPending || twin.IsPending
	twin.IsPending = f.IsPending
}

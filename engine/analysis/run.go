package analysis

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
)

// Run is a schedule, replayed to its end and judged. Callers must not modify it.
type Run struct {
	Setup  engine.Setup
	Trace  engine.Trace // includes the steps after the one that the address shows
	Second *Run         // the other run of an address that compares two, or nil

	raw            engine.Trace // Trace without the verdicts of [engine.Trace.Finalized] and of an external checker
	presetProperty string       // the property that the address's preset is about
	replay         Replayer
	reported       engine.Trace // like Trace, but the last step of a cut trace has the checker's finding
	firstViolated  int          // the first step with a violation, or -1

	// goesOn reports whether a run that stops at a step is merely waiting, so that Peek must not judge it as
	// ended. It may be nil.
	goesOn func(engine.Step) bool
}

// Replayer returns what [engine.Replay] returns for the machine of a setup. A server passes one
// that has a cache. The steps that it returns are never modified.
type Replayer func(engine.Setup, engine.Schedule) engine.Trace

// Replay replays the whole schedule of an address, in both setups if it compares two.
func Replay(a address.Address) *Run { return ReplayWith(replayUncached, a) }

func replayUncached(setup engine.Setup, schedule engine.Schedule) engine.Trace {
	return engine.Replay(setup.Machine(), schedule)
}

// ReplayWith is like [Replay], but gets its steps from replay.
func ReplayWith(replay Replayer, a address.Address) *Run {
	base := &Run{replay: replay}
	for _, p := range a.Scenario.Presets {
		if p.Name == a.Preset {
			base.presetProperty = p.Headline
		}
	}
	r := base.newRunFromTrace(a.Setup, replay(a.Setup, a.Schedule))
	if a.Compares() {
		r.Second = base.newRunFromTrace(a.Second, replay(a.Second, a.Schedule))
	}
	return r
}

// Variant replays schedule under setup, for comparison with r. If r ends by violating a
// liveness property, the result continues with fair events: a run that merely stops earlier must not
// look like a fix.
func (r *Run) Variant(setup engine.Setup, schedule engine.Schedule) *Run {
	trace := r.replay(setup, schedule)
	isLiveness := func(v engine.PropertyStatus) bool { return v.Kind == engine.KindEventually }
	if slices.ContainsFunc(r.Violations(r.Trace.Len()), isLiveness) {
		trace, _ = Continue(trace)
	}
	return r.newRunFromTrace(setup, trace)
}

// Peek returns the step to which an event would lead after step n, judged as the end of a run.
func (r *Run) Peek(n int, event engine.Event) engine.Step {
	prefix := engine.Trace{Machine: r.raw.Machine, Steps: r.raw.Steps[:n+1]}
	next := prefix.Further(engine.Schedule{event})
	ended := stepWithCheckerFinding(r.Setup, next.Finalized(), n+1)
	if ended.HasViolation() && callDeclared(r.goesOn, ended) {
		return next.Steps[n+1]
	}
	return ended
}

// newRunFromTrace returns trace as a [Run], judged as if no event followed it. The run takes from r
// its [Replayer] and the property that the preset is about.
func (r *Run) newRunFromTrace(setup engine.Setup, trace engine.Trace) *Run {
	judged := traceWithCheckerFinding(setup, trace.Finalized())
	return &Run{
		Setup:          setup,
		Trace:          withoutBlame(setup.Scenario(), judged),
		reported:       judged,
		raw:            trace,
		presetProperty: r.presetProperty,
		replay:         r.replay,
		firstViolated:  compare.FirstViolation(judged, ""),
	}
}

package analysis

import (
	"context"
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
	"interleave/engine/explore"
)

// Result answers all questions about one run at the step shown: whether it has failed, how it ends,
// whether it can still fail, and why. Pages, the terminal, JSON, exports and walkthroughs all take
// their results from it.
//
// Its methods ask the [Backend] for the searches that they need, so an output pays only for what it
// prints. It is not safe for concurrent use.
type Result struct {
	// Address is the address of this run, without the second run of a comparison.
	Address address.Address
	// Extended has the outcome of each step, the tail and the landmarks. It is nil for an opened
	// file, which has only a status.
	Extended *ExtendedRun
	// Second is the result of the other run if the address compares two, or nil.
	Second *Result

	*resultCache
	run     *Run
	outlook *Outlook
	origin  *origin // see Preset
}

// A resultCache is shared by the results of one run under different versions.
type resultCache struct {
	backend   Backend
	results   []*Result
	presets   []*ExtendedRun // see extendPreset
	isPending bool
}

// Analyze returns the [Result] of the run, setup and step in the given address. The backend
// performs and may cache its replays and searches. If it is nil, searches run without a time limit.
func Analyze(backend Backend, at address.Address) *Result {
	if backend == nil {
		backend = Searching(context.Background())
	}
	c := &resultCache{backend: backend}
	a := c.getOrCreate(at.SingleRun(false)).ensureInevitableSteps()
	if at.Compares() {
		a.Second = c.getOrCreate(at.SingleRun(true)).ensureInevitableSteps()
	}
	return a
}

// getOrCreate returns the cached result for the given address, or creates one without starting a
// search.
func (c *resultCache) getOrCreate(at address.Address) *Result {
	for _, a := range c.results {
		if a.isOf(at) {
			return a
		}
	}
	a := &Result{Address: at, resultCache: c}
	if !at.Scenario.FromFile() {
		a.Extended = c.extend(at.Setup, at.Schedule)
	}
	c.results = append(c.results, a)
	return a
}

// isOf reports whether r is the result of an address: the same setup, events and step.
func (r *Result) isOf(at address.Address) bool {
	isSameStep := r.Address.Step == at.Step && r.Address.Tail == at.Tail
	if r.Address.Setup != at.Setup || !isSameStep {
		return false
	}
	if r.Extended == nil { // an opened file has only one run, which may be very long
		return len(r.Address.Schedule) == len(at.Schedule)
	}
	return slices.Equal(r.Address.Schedule, at.Schedule)
}

// extend returns the backend's extended run of a run.
func (c *resultCache) extend(setup engine.Setup, schedule engine.Schedule) *ExtendedRun {
	return c.backend.Extend(setup, schedule)
}

// extendPreset is like predict, but keeps the result: a saved page asks for it at every step.
func (c *resultCache) extendPreset(setup engine.Setup, schedule engine.Schedule) *ExtendedRun {
	for _, f := range c.presets {
		if f.Setup == setup && slices.Equal(f.Schedule[:f.StepsBeforeTail], schedule) {
			return f
		}
	}
	f := c.extend(setup, schedule)
	c.presets = append(c.presets, f)
	return f
}

// ensureInevitableSteps asks the [Backend] to run [ExtendedRun.Search] on r's extended run, if the extended run is still pending. If
// the backend declines, [Result.isPending] becomes true. It returns r.
func (r *Result) ensureInevitableSteps() *Result {
	if r.Extended != nil && r.Extended.IsPending {
		r.Extended = r.backend.Decide(r.Extended)
		r.isPending = r.isPending || r.Extended.IsPending
	}
	return r
}

// IsPending reports whether results are missing because the [Backend] has declined a search. That may be a search for
// this result, or for the same run under another setup.
func (r *Result) IsPending() bool { return r.isPending }

// shownStep returns the number of the step that r's address selects, which may lie in the tail. The
// result must have an extended run.
func (r *Result) shownStep() int { return min(r.Address.Step+r.Address.Tail, r.Extended.Trace.Len()) }

// Run returns the steps of the address's schedule, without the tail, with their status and violations.
func (r *Result) Run() *Run {
	if r.run == nil {
		r.run = ReplayWith(r.backend.Replay, r.Address)
		if f := r.Extended; f != nil {
			f.excuseStops(r.run)
			f.applyExemptions(r.run)
		}
	}
	return r.run
}

// Runs is like [Result.Run], but the result also has the second run of a comparison.
func (r *Result) Runs() *Run {
	if r.Second == nil {
		return r.Run()
	}
	both := *r.Run()
	both.Second = r.Second.Run()
	return &both
}

// WithSetup returns the result of the same run and step under another setup. Each setup has its own tail.
// So if the reader has gone three steps past the end of a preset, the result is three steps into the
// other setup's tail.
func (r *Result) WithSetup(setup engine.Setup) *Result {
	if setup == r.Address.Setup {
		return r
	}
	at := r.WithoutTail()
	if entered := r.Address.Step + r.Address.Tail - at.Step; entered > 0 {
		at = at.InTail(entered)
	}
	return r.getOrCreate(at.WithSetup(setup))
}

// WithRole is like [Result.WithSetup], with r's versions replaced by the unpatched or the patched ones,
// as role says. It returns nil if the scenario has no such versions, or the model panics with them.
func (r *Result) WithRole(role engine.SetupRole) *Result {
	setup, ok := compare.WithRole(r.Address.Setup, role)
	if !ok {
		return nil
	}
	return resultOrZero(func() *Result { return r.WithSetup(setup) })
}

// WithoutOutlooks returns the same run with a backend that declines each search for an outlook. It suits a list of
// many versions, which cannot wait for so many searches.
func (r *Result) WithoutOutlooks() *Result {
	c := &resultCache{backend: noOutlooks{r.backend, r.resultCache}}
	return c.getOrCreate(r.Address)
}

// WithoutTail returns r's address without the tail steps that a reader has added to a preset. If the schedule is a
// preset's events followed by the start of that preset's tail, it is cut back to the preset's events. Any other
// address is returned unchanged.
func (r *Result) WithoutTail() address.Address {
	at := r.Address
	preset, own := r.Preset()
	if preset == "" || r.Extended == nil || own >= len(at.Schedule) {
		return at
	}
	if whole := r.extendPreset(at.Setup, at.Schedule[:own:own]).Schedule; !whole.HasPrefix(at.Schedule) {
		return at
	}
	return cutAt(at, own)
}

// cutAt removes the steps that follow the last step of a run's preset.
func cutAt(at address.Address, last int) address.Address {
	cut := at.AtStep(last).Truncated().AtStep(min(last, at.Step))
	cut.Display.Ending = cut.Preset == "" // an address that names no preset needs this mark for findOrigin to recognize one
	return cut
}

// RunEnding returns how the run ends if the system is left alone after it. The result must have an
// extended run.
func (r *Result) RunEnding() Ending {
	if r.Extended.End == Open {
		r.ensureInevitableSteps()
	}
	var baseline *ExtendedRun
	if r.Extended.End == OK || isPatched(r.Address.Setup) {
		baseline = r.baselineRun()
	}
	e := r.Extended.Ending(baseline)
	if baseline == nil && e.Outcome == OK {
		e.MissesBug = r.Extended.isTailComplete()
	}
	if e.IsPending {
		e.Conclusion = Conclusion{Kind: SearchPending}
	}
	return e
}

// baselineRun returns the extended run to compare r's ending with, or nil if there is none.
//
// That is normally the same run unpatched. The exception is a regression, where the patched run may end badly and the
// unpatched run does not. If r's version ends well and behaves differently from the unpatched version, it has avoided
// that regression, so it is compared with the patched run.
func (r *Result) baselineRun() *ExtendedRun {
	settled := func(role engine.SetupRole) *ExtendedRun {
		other := r.WithRole(role)
		if other == nil || other.Address.Setup == r.Address.Setup {
			return nil
		}
		if other.Extended.End == Open {
			other.ensureInevitableSteps()
		}
		return other.Extended
	}
	unpatched := settled(engine.SetupUnpatched)
	if unpatched == nil || r.Extended.End != OK {
		return unpatched
	}
	if unpatched.mayEndBadly() || r.Extended.hasSameStates(unpatched) {
		return unpatched
	}
	if patched := settled(engine.SetupPatched); patched != nil && patched.mayEndBadly() {
		return patched
	}
	return unpatched
}

// hasSameStates reports whether both extended runs pass through the same states, tails included.
func (ext *ExtendedRun) hasSameStates(other *ExtendedRun) bool {
	return slices.EqualFunc(ext.Trace.Steps, other.Trace.Steps, func(a, b engine.Step) bool { return a.State == b.State })
}

// MissingPatches returns the components that also need the patch for the run and its tail to pass. The list is
// minimal: no single component can be left out. It returns nil unless the run or its tail fails, some components have
// the patch already, and patching the others helps.
func (r *Result) MissingPatches() (components []string) {
	unpatched := r.WithRole(engine.SetupUnpatched)
	patched := r.WithRole(engine.SetupPatched)
	causesFailure := r.Extended != nil && r.Extended.Landmarks.Failure >= 0
	patchHelps := causesFailure && patched != nil && patched.Extended.passes()
	if !patchHelps || unpatched == nil {
		return nil
	}
	patches := patched.Address.Setup.Against(unpatched.Address.Setup)
	missing := slices.DeleteFunc(slices.Clone(patches), func(p engine.Assignment) bool { return r.Address.Setup.Is(p.Key, p.Choice) })
	helps := func(more []engine.Assignment) bool {
		setup, err := r.Address.Setup.With(more...)
		return err == nil && r.WithSetup(setup).Extended.passes()
	}
	if len(missing) == 0 || len(missing) == len(patches) || !helps(missing) {
		return nil
	}
	for i := len(missing) - 1; i >= 0 && len(missing) > 1; i-- {
		if fewer := slices.Delete(slices.Clone(missing), i, i+1); helps(fewer) {
			missing = fewer
		}
	}
	for _, sw := range r.Address.Scenario.Switches {
		if slices.ContainsFunc(missing, func(p engine.Assignment) bool { return p.Key == sw.Key }) {
			components = append(components, sw.Component)
		}
	}
	return components
}

// ViolationStep returns the step at which the run violates the property that it is about. If the run's main
// violation is of another property, it returns the step of the failure instead, because that other property
// may only describe a cause. ok is then false unless the failure occurs within the run's own events.
func (r *Result) ViolationStep(property string) (step int, ok bool) {
	v, ok := r.Run().MainViolation()
	f := r.Extended
	if !ok || v.Property == property || f == nil {
		return v.Step, ok
	}
	return f.Landmarks.Failure, f.Landmarks.Failure >= 0 && f.Landmarks.Failure <= f.StepsBeforeTail
}

// Searched returns the result of an earlier search of a setup, as far as the run's backend knows one.
func (r *Result) Searched(setup engine.Setup) (explore.Result, bool) {
	return r.backend.Searched(setup)
}

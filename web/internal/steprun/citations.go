package steprun

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/report/fix"
	"interleave/web/internal/places"
	"interleave/web/internal/searches"
)

// A CitationSource returns the runs of the Report that have the setup of an address, and with which its events begin.
type CitationSource func(address.Address, *searches.Snapshot) []places.Citation

// Citations returns what the Report says about r, if r is a run that it cites. The run is recognized by its setup and
// its events, so stepping keeps the citations, even into the tail. Any other event, version or setting removes them.
//
// A page that hides how the run ends has none. Nor has a preset, since readers also open it from the menu of runs.
func (r *Run) Citations() []places.Citation {
	if r.cachedCitations == nil {
		r.cachedCitations = new([]places.Citation)
		r.TryModelCall(func() { *r.cachedCitations = r.findCitations() })
	}
	return *r.cachedCitations
}

func (r *Run) findCitations() []places.Citation {
	if r.citations == nil || !r.Offers(WithResult|WithFuture) {
		return nil
	}
	if r.addr.Compares() || !r.addr.Look.Found && r.isMenuRun() {
		return nil
	}
	all := r.citations(r.addr, r.searches.snapshot)
	all = slices.DeleteFunc(all, func(c places.Citation) bool { return !r.staysOn(c.Run) })
	if len(all) == 0 {
		return nil
	}
	return r.withClosestClaims(all)
}

// withClosestClaims keeps only the claims that best fit the step shown, and all other citations. A link does not name
// its claim, and the run of one claim may be the beginning of another's. So the longest run counts. If some of its
// claims are about the step shown, only those count.
func (r *Run) withClosestClaims(all []places.Citation) []places.Citation {
	longest := 0
	for _, c := range all {
		if c.IsClaim() {
			longest = max(longest, len(c.Run.Schedule))
		}
	}
	all = slices.DeleteFunc(all, func(c places.Citation) bool { return c.IsClaim() && len(c.Run.Schedule) < longest })

	isClaimOnStep := func(c places.Citation) bool { return c.IsClaim() && r.onlySkipsUntil(c.Run.Step) }
	if !slices.ContainsFunc(all, isClaimOnStep) {
		return all
	}
	return slices.DeleteFunc(all, func(c places.Citation) bool { return c.IsClaim() && !isClaimOnStep(c) })
}

// onlySkipsUntil reports whether a step is the one shown, or only skipped steps lead from there to it.
func (r *Run) onlySkipsUntil(step int) bool {
	if step < r.addr.Step {
		return false
	}
	between := r.result.Extended.Trace.Steps[r.addr.Step+1 : step+1]
	return !slices.ContainsFunc(between, engine.Step.Happened)
}

// isMenuRun reports whether r is a preset or its tail, in the preset's settings or in those that the menu offers.
func (r *Run) isMenuRun() bool {
	preset, ok := r.MatchingPreset()
	if !ok || !IsReadyMade(r.result) {
		return false
	}
	own, _, _ := r.addr.Scenario.Preset(preset.Name)
	return fix.Settings(own, r.setup) == "" || fix.Settings(places.OfferedSetup(r.addr.Scenario, preset), r.setup) == ""
}

// staysOn reports whether r, which begins with the events of a run, adds only steps of that run's tail.
func (r *Run) staysOn(run address.Address) bool {
	if len(r.addr.Schedule) == len(run.Schedule) {
		return true
	}
	withTail := analysis.Analyze(r.replays.Known(), run.InTail(0)).Extended
	return withTail.Schedule.HasPrefix(r.addr.Schedule)
}

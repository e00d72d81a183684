package steprun

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/report/assess"
	"interleave/web/internal/searches"
	"interleave/web/internal/urls"
)

// A CitationSource returns the runs of the Report that have the setup of an address, and with which its events begin.
type CitationSource func(address.Address, *searches.Snapshot) []urls.Citation

// Citations returns what the Report says about r, if r is a run that it cites. The run is recognized by its setup and
// its events, so stepping keeps the citations, even into the tail. Any other event, version or setting removes them.
//
// A page that hides how the run ends has none. Nor has a preset, since readers also open it from the menu of runs.
func (r *Run) Citations() []urls.Citation {
	if r.cachedCitations == nil {
		r.cachedCitations = new([]urls.Citation)
		r.TryModelCall(func() { *r.cachedCitations = r.findCitations() })
	}
	return *r.cachedCitations
}

func (r *Run) findCitations() []urls.Citation {
	if r.citations == nil || !r.Offers(FeatureResult|FeatureFuture) {
		return nil
	}
	if r.addr.Compares() || !r.addr.Display.Found && r.isMenuRun() {
		return nil
	}
	all := r.citations(r.addr, r.searches.snapshot)
	all = slices.DeleteFunc(all, func(c urls.Citation) bool { return !r.staysOn(c.Run) })
	if len(all) == 0 {
		return nil
	}
	return r.withClosestClaims(all)
}

// withClosestClaims keeps only the claims that best fit the step shown, and all other citations. A link does not name
// its claim, and the run of one claim may be the beginning of another's. So the longest run counts. If some of its
// claims are about the step shown, only those count.
func (r *Run) withClosestClaims(all []urls.Citation) []urls.Citation {
	longest := 0
	for _, c := range all {
		if c.IsClaim() {
			longest = max(longest, len(c.Run.Schedule))
		}
	}
	all = slices.DeleteFunc(all, func(c urls.Citation) bool { return c.IsClaim() && len(c.Run.Schedule) < longest })

	isClaimOnStep := func(c urls.Citation) bool { return c.IsClaim() && r.onlySkipsUntil(c.Run.Step) }
	if !slices.ContainsFunc(all, isClaimOnStep) {
		return all
	}
	return slices.DeleteFunc(all, func(c urls.Citation) bool { return c.IsClaim() && !isClaimOnStep(c) })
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
	return assess.Settings(own, r.setup) == "" || assess.Settings(urls.OfferedSetup(r.addr.Scenario, preset), r.setup) == ""
}

// staysOn reports whether r, which begins with the events of a run, adds only steps of that run's tail.
func (r *Run) staysOn(run address.Address) bool {
	if len(r.addr.Schedule) == len(run.Schedule) {
		return true
	}
	withTail := analysis.Analyze(r.replays.CachedOnly(), run.InTail(0)).Extended
	return withTail.Schedule.HasPrefix(r.addr.Schedule)
}

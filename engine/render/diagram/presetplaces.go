package diagram

import (
	"slices"
	"sync"
	"weak"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/scene"
)

// A presetRun stands for all presets with the same events. They have the same columns, so that nothing
// moves when the reader changes a version or a setting.
type presetRun struct {
	names    []string
	schedule engine.Schedule

	once   sync.Once
	places []string // see failurePlaces
}

// presetRuns caches a []*presetRun for the surveyScope of each scenario.
var presetRuns sync.Map

// loadPresetRuns returns the runs of a scenario's presets, the longest first.
func loadPresetRuns(s *engine.Scenario) (runs []*presetRun) {
	key := surveyScope{scenario: weak.Make(s)}
	if cached, ok := presetRuns.Load(key); ok {
		return cached.([]*presetRun)
	}
	for _, preset := range s.Presets {
		_, schedule, err := s.Preset(preset.Name)
		if err != nil || len(schedule) == 0 {
			continue
		}
		i := slices.IndexFunc(runs, func(run *presetRun) bool { return slices.Equal(run.schedule, schedule) })
		if i < 0 {
			i = len(runs)
			runs = append(runs, &presetRun{schedule: schedule})
		}
		runs[i].names = append(runs[i].names, preset.Name)
	}
	slices.SortStableFunc(runs, func(a, b *presetRun) int { return len(b.schedule) - len(a.schedule) })
	presetRuns.Store(key, runs)
	dropUnusedScopes(&presetRuns)
	return runs
}

// isOriginOf reports whether an address comes from this preset run: it names one of the presets, or the reader has
// branched off from the run. Having the same events is not enough, or columns would vanish while a reader builds that
// run by hand.
func (run *presetRun) isOriginOf(at address.Address) bool {
	if at.Preset != "" || len(at.Branches) == 0 {
		return slices.Contains(run.names, at.Preset)
	}
	begins := func(path engine.Schedule) bool {
		return slices.Equal(run.schedule, path[:min(len(path), len(run.schedule))])
	}
	return begins(at.Schedule) || slices.ContainsFunc(at.Branches, func(b address.Branch) bool { return begins(at.Path(b)) })
}

// findPreset returns the preset that a run follows or has branched off from, or nil.
func findPreset(result *analysis.Result) *presetRun {
	at := result.Address
	at.Preset, _ = result.Preset()
	for _, run := range loadPresetRuns(at.Scenario) {
		if run.isOriginOf(at) {
			return run
		}
	}
	return nil
}

// failurePlaces returns the keys of the places that show the run's failure and its cause. It replays each preset
// with its own versions, unpatched and patched.
func (run *presetRun) failurePlaces(s *engine.Scenario) []string {
	run.once.Do(func() {
		backend := analysis.ReplayOnly()
		for _, name := range run.names {
			setup, schedule, _ := s.Preset(name)
			_ = engine.CatchPanic(func() { // the page reports a panic of the model
				run.places = append(run.places, failurePlacesInVersions(analysis.Analyze(backend, address.Of(s, setup, schedule)))...)
			})
		}
	})
	return run.places
}

func failurePlacesInVersions(own *analysis.Result) (places []string) {
	for _, result := range []*analysis.Result{own, own.WithRole(engine.SetupUnpatched), own.WithRole(engine.SetupPatched)} {
		if result != nil {
			places = append(places, failurePlacesOf(result.Extended)...)
		}
	}
	return places
}

// failurePlacesOf returns the keys of the places that have the badges at the first failure of a run or its tail.
func failurePlacesOf(f *analysis.ExtendedRun) (places []string) {
	if f.Landmarks.Failure < 0 {
		return nil
	}
	drawing := sceneFlaggedByOutcome(f, f.Landmarks.Failure)
	for _, flag := range []scene.Flag{scene.Harm, scene.Cause} {
		if spots := flaggedSpots(drawing, flag); len(spots) > 0 {
			places = append(places, spots[0].place)
		}
	}
	return places
}

package urls

import (
	"slices"
	"sync"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/report/assess"
	"interleave/web/internal/page"
)

// A presetIndex replays each preset of a scenario at its first use. The start page needs one preset of each report,
// and only a report's own pages need the menu, which replays them all.
type presetIndex struct {
	open    map[string]func(analysis.Backend) openedPreset // by name; only the first call uses its source
	entries func() []menuEntry
	menu    func() []page.MenuGroup
}

// An openedPreset has what a replay tells about a preset.
type openedPreset struct {
	at address.Address // where the preset opens
	// failure is the step at which a known limitation fails, which may be in the tail. It is zero for other presets.
	failure address.Address

	hasExtendedRun bool
	fails          bool
	logs           bool // some step, even in the tail, writes a log line
}

func (p *URLs) newPresetIndex(s *engine.Scenario, note func(*engine.Panic)) presetIndex {
	index := presetIndex{open: map[string]func(analysis.Backend) openedPreset{}}
	for _, preset := range s.Presets {
		var once sync.Once
		var opened openedPreset
		index.open[preset.Name] = func(backend analysis.Backend) openedPreset {
			once.Do(func() { opened = replayPreset(backend, s, preset, note) })
			return opened
		}
	}
	index.entries = sync.OnceValue(func() []menuEntry { return p.newEntries(s) })
	index.menu = sync.OnceValue(func() []page.MenuGroup { return p.newMenu(s) })
	return index
}

// openPreset returns false if the scenario has no such preset, or is an opened file.
func (p *URLs) openPreset(s *engine.Scenario, name string) (openedPreset, bool) {
	open, ok := p.presets[s.ID].open[name]
	if !ok {
		return openedPreset{}, false
	}
	return open(analysis.ReplayOnly()), true
}

// Preset returns the address at which a preset opens, if the scenario has it.
func (p *URLs) Preset(s *engine.Scenario, name string) (a address.Address, ok bool) {
	opened, ok := p.openPreset(s, name)
	return opened.at, ok
}

// Logs reports whether some preset of a scenario writes a log line.
func Logs(p *URLs, s *engine.Scenario) bool {
	return slices.ContainsFunc(s.Presets, func(preset engine.Preset) bool {
		opened, _ := p.openPreset(s, preset.Name)
		return opened.logs
	})
}

// replayPreset finds the step at which a preset opens. That is the step that [analysis.Result.ViolationStep] returns, with the remaining
// events still ahead, or else the preset's end. If the model fails, the preset opens at its start.
func replayPreset(backend analysis.Backend, s *engine.Scenario, preset engine.Preset, note func(*engine.Panic)) (opened openedPreset) {
	setup, events, err := s.Preset(preset.Name)
	if err != nil {
		panic(err) // the scenario has parsed its presets before
	}
	opened.at = address.Of(s, setup, events)
	opened.at.Preset = preset.Name
	panicked := engine.CatchPanic(func() {
		run := analysis.Analyze(backend, opened.at)
		if f := run.Extended; f != nil {
			opened.logs = slices.ContainsFunc(f.Trace.Steps, func(step engine.Step) bool { return step.Effects.Log != nil })
			if at, fails := f.Failure(); fails && preset.IsLimit() {
				at.Preset = preset.Name
				opened.failure = at
			}
		}
		if step, ok := run.ViolationStep(preset.Headline); ok {
			opened.at = opened.at.AtStep(step)
			opened.fails = true
		} else if assess.Violates(backend.Replay(setup, events), preset.Headline) == assess.Yes {
			opened.fails = true // the violation comes only later, or this version does not require the property
		}
		opened.hasExtendedRun = run.Extended != nil
	})
	if panicked != nil {
		note(panicked.In(s.ID))
		opened.at = opened.at.AtStep(0)
	}
	return opened
}

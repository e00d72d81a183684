package places

import (
	"slices"
	"sync"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/fix"
	"interleave/web/internal/page"
	"interleave/web/internal/setupwords"
)

// A presetIndex replays each preset of a scenario at its first use. The start page needs one preset of each report,
// and only a report's own pages need the menu, which replays them all.
type presetIndex struct {
	open map[string]func(analysis.Source) openedPreset // by name; only the first call uses its source
	menu func() []page.MenuGroup
}

// An openedPreset has what a replay tells about a preset.
type openedPreset struct {
	at address.Address // where the preset opens
	// Each of these three is the zero value if it does not apply.
	failure  address.Address // the step at which a known limitation fails, which may be in the tail
	ending   address.Address // the end of the tail, for a run that passes because of its version
	adjusted address.Address // the failure in the run to which an impact adjusts the preset

	fails bool
	logs  bool // some step, even in the tail, writes a log line
}

func (p *Places) newPresetIndex(s *engine.Scenario, note func(*engine.Failure)) presetIndex {
	index := presetIndex{open: map[string]func(analysis.Source) openedPreset{}}
	for _, preset := range s.Presets {
		var once sync.Once
		var opened openedPreset
		index.open[preset.Name] = func(source analysis.Source) openedPreset {
			once.Do(func() { opened = replayPreset(source, s, preset, note) })
			return opened
		}
	}
	index.menu = sync.OnceValue(func() []page.MenuGroup { return p.newMenu(s) })
	return index
}

// openPreset returns false if the scenario has no such preset, or is an opened file.
func (p *Places) openPreset(s *engine.Scenario, name string) (openedPreset, bool) {
	open, ok := p.presets[s.ID].open[name]
	if !ok {
		return openedPreset{}, false
	}
	return open(analysis.Replaying()), true
}

// Preset returns the address at which a preset opens, if the scenario has it.
func (p *Places) Preset(s *engine.Scenario, name string) (a address.Address, ok bool) {
	opened, ok := p.openPreset(s, name)
	return opened.at, ok
}

// LimitRun returns the address that shows a known limitation. That is the step of its failure, even if the
// failure comes only in the tail, after the preset's own events. For a limitation without a failure, it is
// the address at which the preset opens.
func LimitRun(p *Places, s *engine.Scenario, preset string) (a address.Address, ok bool) {
	opened, ok := p.openPreset(s, preset)
	if opened.failure.Scenario != nil {
		return opened.failure, true
	}
	return opened.at, ok
}

// OfferedRun returns the address to which the menu of runs leads for a preset. A run that shows the patch at work opens
// at the end of its tail, where the headline has the verdict and any warning. A run of the bug opens as an impact has
// adjusted it, if one has. Other runs open where the preset does.
func OfferedRun(p *Places, s *engine.Scenario, preset engine.Preset) address.Address {
	opened, _ := p.openPreset(s, preset.Name)
	group := groupOfRun(preset, opened.at.Setup, opened.fails)
	if group == patchAtWorkGroup && opened.ending.Scenario != nil {
		return opened.ending
	}
	if group == bugGroup && opened.adjusted.Scenario != nil {
		return opened.adjusted
	}
	return opened.at
}

// Logs reports whether some preset of a scenario writes a log line.
func Logs(p *Places, s *engine.Scenario) bool {
	return slices.ContainsFunc(s.Presets, func(preset engine.Preset) bool {
		opened, _ := p.openPreset(s, preset.Name)
		return opened.logs
	})
}

// Runs returns the presets of a scenario, grouped by version and by whether they break a rule.
func (p *Places) Runs(s *engine.Scenario) []page.MenuGroup {
	if index, ok := p.presets[s.ID]; ok {
		return index.menu()
	}
	return nil
}

// replayPreset finds the step at which a preset opens. That is the step that brokenStep returns, with the remaining
// events still ahead, or else the preset's end. If the model fails, the preset opens at its start.
func replayPreset(source analysis.Source, s *engine.Scenario, preset engine.Preset, note func(*engine.Failure)) (opened openedPreset) {
	setup, events, err := s.Preset(preset.Name)
	if err != nil {
		panic(err) // the scenario has parsed its presets before
	}
	opened.at = address.Of(s, setup, events)
	opened.at.Preset = preset.Name
	failure := engine.Contain(func() {
		run := analysis.NewAccount(source, opened.at)
		if f := run.Forecast; f != nil {
			opened.logs = slices.ContainsFunc(f.Trace.Steps, func(step engine.Step) bool { return step.Effects.Log != nil })
			if at, fails := f.Failure(); fails && preset.IsLimit() {
				at.Preset = preset.Name
				opened.failure = at
			}
			if f.Marks.Acts >= 0 && f.Marks.Harm < 0 {
				opened.ending = f.StepInto(opened.at, min(f.Trace.Len(), address.MaxEvents))
			}
		}
		if step, ok := brokenStep(run, preset); ok {
			opened.at = opened.at.At(step)
			opened.fails = true
		} else if fix.Breaks(source.Replay(setup, events), preset.Headline) == fix.Yes {
			opened.fails = true // the violation comes only later, or this version does not promise the property
		}
		opened.adjusted = adjustedFailure(source, s, preset)
	})
	if failure != nil {
		note(failure.In(s.ID))
		opened.at = opened.at.At(0)
	}
	return opened
}

// brokenStep returns the step at which a preset violates the property that it is about. If the run's main
// violation is of another property, it returns the step of the failure instead, because that other property
// may only describe a cause. ok is then false unless the failure occurs within the preset's own events.
func brokenStep(run *analysis.Account, preset engine.Preset) (step int, ok bool) {
	v, ok := run.Run().MainViolation()
	if !ok || v.Property == preset.Headline {
		return v.Step, ok
	}
	f := run.Forecast
	if f == nil {
		return v.Step, true
	}
	return f.Marks.Harm, f.Marks.Harm >= 0 && f.Marks.Harm <= f.Own
}

func (p *Places) newMenu(s *engine.Scenario) []page.MenuGroup {
	all := []page.MenuGroup{
		{Title: "The bug"},
		{Title: "Orders that do not fail"},
		{Title: "The patch at work"},
		{Title: "Limits of the patch"},
		{Title: "Partial upgrades and other versions"},
	}
	source := analysis.Replaying()
	for _, preset := range s.Presets {
		opened := p.presets[s.ID].open[preset.Name](source)
		group := &all[groupOfRun(preset, opened.at.Setup, opened.fails)]
		item := page.MenuItem{
			Label: preset.Name,
			Note:  setupwords.Ticket(preset.Title),
			Tag:   preset.Tag(),
			Href:  p.Href(OfferedRun(p, s, preset)),
		}
		group.Items = append(group.Items, item)
	}
	return slices.DeleteFunc(all, func(g page.MenuGroup) bool { return g.Items == nil })
}

// The groups of the menu, in its order.
const (
	bugGroup = iota
	harmlessGroup
	patchAtWorkGroup
	limitGroup
	otherGroup
)

// groupOfRun returns the index of a preset's group in the menu.
func groupOfRun(preset engine.Preset, setup engine.Setup, fails bool) int {
	patched, _ := compare.WithRole(setup, engine.SetupPatched)
	_, hasPatch := setup.Scenario().Patched()
	switch isPatched := hasPatch && setup == patched; {
	case preset.IsLimit(), isPatched && fails:
		return limitGroup
	case isPatched:
		return patchAtWorkGroup
	case !isShipped(setup):
		return otherGroup
	case fails:
		return bugGroup
	}
	return harmlessGroup
}

// isShipped reports whether every component runs the version that shipped.
func isShipped(u engine.Setup) bool {
	isChangedVersion := func(sw engine.Switch) bool { return sw.Version && !u.Is(sw.Key, sw.Choices[0].Key) }
	return !slices.ContainsFunc(u.Scenario().Switches, isChangedVersion)
}

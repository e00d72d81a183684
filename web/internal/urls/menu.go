package urls

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/verdict"
	"interleave/web/internal/page"
	"interleave/web/internal/setupwords"
)

// A menuEntry is a preset as the menu of runs has it.
type menuEntry struct {
	preset engine.Preset
	at     address.Address // the step that the preset is about
	group  engine.PresetGroup
	result page.RunResult
}

var groupTitles = [...]string{
	engine.GroupMain:        "The bug",
	engine.GroupTrigger:     "Other triggers",
	engine.GroupConsequence: "Consequences",
	engine.GroupControl:     "Runs without this bug",
	engine.GroupPatch:       "What the patch does",
	engine.GroupLimit:       "Limits of the patch",
	engine.GroupOther:       "Other fixes and versions",
}

// signClasses has the CSS class that colours each sign.
var signClasses = map[analysis.Sign]string{
	analysis.Bad:     "x",
	analysis.Warning: "w",
	analysis.Good:    "o",
	analysis.NoSign:  "dim",
}

// Runs returns the presets of a scenario, in the groups of the menu of runs.
func (p *URLs) Runs(s *engine.Scenario) []page.MenuGroup {
	index, ok := p.presets[s.ID]
	if !ok {
		return nil
	}
	return index.menu()
}

func (p *URLs) newMenu(s *engine.Scenario) []page.MenuGroup {
	groups := make([]page.MenuGroup, len(groupTitles))
	for _, entry := range p.presets[s.ID].entries() {
		item := page.MenuItem{
			Label:  entry.preset.Name,
			Kind:   setupwords.RunTitle(s, entry.preset),
			Note:   entry.preset.Title,
			Tag:    entry.preset.Tag(),
			Href:   p.Href(entry.at),
			Result: entry.result,
		}
		// Other pages speak of "the ticket’s run", so the reader must be able to tell which entry that is.
		if entry.preset.IsReport() && item.Kind != "The "+setupwords.ReportRun(s) {
			item.Tag = "the ticket’s main run"
		}
		group := &groups[entry.group]
		group.Title = groupTitles[entry.group]
		group.Items = append(group.Items, item)
	}
	return slices.DeleteFunc(groups, func(g page.MenuGroup) bool { return g.Items == nil })
}

// newEntries replays all presets of a scenario. Those of one group keep their order in the menu. If the model
// fails, an entry has no result, and opens where its preset does.
func (p *URLs) newEntries(s *engine.Scenario) []menuEntry {
	backend := analysis.DecidingEnds()
	byRank := func(a, b engine.Preset) int { return cmp.Compare(menuRank(a), menuRank(b)) }
	var all []menuEntry
	for _, preset := range slices.SortedStableFunc(slices.Values(s.Presets), byRank) {
		opened := p.presets[s.ID].open[preset.Name](backend)
		entry := menuEntry{preset: preset, at: opened.at, group: groupOf(preset, opened)}
		_ = engine.CatchPanic(func() { // the page of the run reports a model that panics
			if opened.hasExtendedRun {
				entry.at = offeredStep(backend, preset, opened)
				entry.result = resultOf(backend, entry)
			}
		})
		all = append(all, entry)
	}
	return all
}

// resultOf says how the run of an entry ends, as its box does. The menu cannot wait for the search of a whole setup, so
// an entry that needs one has no result.
func resultOf(backend analysis.Backend, entry menuEntry) page.RunResult {
	box := verdict.OfEnding(analysis.Analyze(backend, entry.at)).Own()
	if box.Kind == verdict.Pending {
		return page.RunResult{}
	}
	words := strings.TrimSpace(string(box.Sign) + " " + box.Label) // a label alone may not say whether the run fails
	return page.RunResult{Words: words, Class: signClasses[box.Sign]}
}

// groupOf returns a preset's group in the menu.
func groupOf(preset engine.Preset, opened openedPreset) engine.PresetGroup {
	setup := opened.at.Setup
	_, hasImpact := offeredImpact(setup.Scenario(), preset)
	switch {
	case preset.Group >= engine.GroupMain && preset.Group <= engine.GroupOther:
		return preset.Group
	case preset.IsReport(), preset.Name == firstLook(setup.Scenario()):
		return engine.GroupMain
	case preset.IsLimit(), isPatched(setup) && opened.fails:
		return engine.GroupLimit
	case isPatched(setup):
		return engine.GroupPatch
	case !isUnpatched(setup):
		return engine.GroupOther
	case hasImpact:
		return engine.GroupConsequence
	case opened.fails:
		return engine.GroupTrigger
	}
	return engine.GroupControl
}

// isPatched reports whether the scenario has a patch, and every component runs it.
func isPatched(setup engine.Setup) bool {
	patched, _ := compare.WithRole(setup, engine.SetupPatched)
	_, hasPatch := setup.Scenario().Patched()
	return hasPatch && setup == patched
}

// isUnpatched reports whether every component runs the unpatched version.
func isUnpatched(setup engine.Setup) bool {
	isChangedVersion := func(sw engine.Switch) bool { return sw.Version && !setup.Is(sw.Key, sw.Choices[0].Key) }
	return !slices.ContainsFunc(setup.Scenario().Switches, isChangedVersion)
}

// The kinds of run in a group, in the order of the menu.
const (
	standardRun = iota
	ticketsRun
	modelsFinding
	shortenedRun
)

func menuRank(p engine.Preset) int {
	switch p.Name {
	case engine.ReportPresetName, "control", "patched", "limit":
		return standardRun
	case "lesson", "shortest", "minimal":
		return shortenedRun
	}
	if p.Tag() != "" {
		return modelsFinding
	}
	return ticketsRun
}

package stepview

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
	"interleave/web/internal/setupwords"
)

// runName returns the short name of r for the top bar: "Your run" if it is neither a preset nor found by Apply, and
// otherwise the preset's label. A label may tell how the preset ends, so in another setup it is "Like “LABEL”".
func runName(r *Run) string {
	if r.addr.Look.Found {
		return "Found by Apply"
	}
	preset, ok := matchingPreset(r)
	if !ok {
		return "Your run"
	}
	if hasOfferedSetup(r) {
		return presetLabel(preset)
	}
	at, _ := r.places.Preset(r.addr.Scenario, preset.Name)
	report, _ := r.places.Preset(r.addr.Scenario, engine.ReportPresetName)
	switch label := presetLabel(preset); {
	case at.Setup == r.setup, isFirstLook(preset) && fix.Settings(at.Setup, r.setup) == "":
		return label
	case slices.Equal(at.Schedule, report.Schedule) && fix.Settings(at.Setup, report.Setup) == "":
		return "The " + setupwords.ReportRun(r.addr.Scenario)
	default:
		return "Like “" + label + "”"
	}
}

// hasOfferedSetup reports whether r is a preset in the setup in which the menu of runs offers it.
func hasOfferedSetup(r *Run) bool {
	preset, ok := matchingPreset(r)
	return ok && places.OfferedRun(r.places, r.addr.Scenario, preset).Setup == r.setup
}

// isFirstLook reports whether a preset is a short run that the start page may play in place of the ticket's.
func isFirstLook(p engine.Preset) bool { return p.Name == "lesson" || p.Name == "shortest" }

// isMainRun reports whether a preset is the ticket's run, or one that the start page may play in its place.
func isMainRun(p engine.Preset) bool { return p.IsReport() || isFirstLook(p) }

// presetLabel returns p.Label, or else one that is made from the preset's name.
func presetLabel(p engine.Preset) string {
	return cmp.Or(p.Label, commonLabels[p.Name], sentences.Capitalize(strings.ReplaceAll(p.Name, "-", " ")))
}

// commonLabels has the labels of the presets that most reports have.
var commonLabels = map[string]string{
	engine.ReportPresetName: "The ticket’s run", "lesson": "A short run", "shortest": "The shortest run",
	"minimal": "A minimal run", "control": "The control run", "patched": "The patched run", "limit": "A limitation",
}

// matchingPreset returns the preset with which r begins. A run that a reader has built does not count as a
// preset, even if it has the same events.
func matchingPreset(r *Run) (engine.Preset, bool) {
	return presetNamed(r.addr.Scenario, r.presetName())
}

func presetNamed(s *engine.Scenario, name string) (engine.Preset, bool) {
	if i := slices.IndexFunc(s.Presets, func(p engine.Preset) bool { return p.Name == name }); i >= 0 {
		return s.Presets[i], true
	}
	return engine.Preset{}, false
}

// presetName returns the name of r's preset, even if a switch has inserted events into it, or "".
func (r *Run) presetName() string {
	if r.account == nil {
		return r.addr.Preset
	}
	name, _ := r.account.Preset()
	return name
}

// maxUnfoldedRuns is the number of presets up to which the menu folds none.
const maxUnfoldedRuns = 5

// runList is the menu of a report's runs.
type runList struct {
	current    string          // the name of the preset that the page shows, or ""
	first      []page.MenuItem // the ticket's run, and the current one
	groups     []page.MenuGroup
	isUnfolded bool
}

func newRunList(r *Run) runList {
	s := r.addr.Scenario
	list := runList{isUnfolded: len(s.Presets) <= maxUnfoldedRuns}
	if preset, ok := matchingPreset(r); ok {
		list.current = preset.Name
	}
	for _, g := range r.places.Runs(s) {
		g.Items = slices.DeleteFunc(slices.Clone(g.Items), func(item page.MenuItem) bool {
			i := slices.IndexFunc(s.Presets, func(p engine.Preset) bool { return p.Name == item.Label })
			item.Kind = presetLabel(s.Presets[i])
			switch item.Label {
			case engine.ReportPresetName:
				list.first = slices.Insert(list.first, 0, item)
			case list.current:
				list.first = append(list.first, item)
			default:
				return false
			}
			return true
		})
		if len(g.Items) > 0 {
			list.groups = append(list.groups, g)
		}
	}
	return list
}

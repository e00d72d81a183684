package stepview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
	"interleave/web/internal/setupwords"
)

// runName returns what the bar calls the run: that of the report, another preset, or the reader's.
// The title of a preset says how it ends, which other versions or settings may change.
func runName(u *Run) string {
	preset, ok := followedPreset(u)
	if !ok {
		return "Your run"
	}
	at, _ := u.places.Preset(u.a.Scenario, preset.Name)
	report, _ := u.places.Preset(u.a.Scenario, engine.ReportPresetName)
	switch title := sentences.Capitalize(preset.Title); {
	case at.Setup == u.setup && !preset.IsReport():
		return title
	case slices.Equal(at.Schedule, report.Schedule) && fix.Settings(at.Setup, report.Setup) == "":
		return "The report’s run"
	default:
		return "Based on “" + title + "”"
	}
}

// followedPreset returns the preset that the run follows, with any versions. Fair events after its end do
// not make it another run.
func followedPreset(u *Run) (found engine.Preset, ok bool) {
	longest := 0
	for _, preset := range u.a.Scenario.Presets {
		if preset.Name == u.a.Preset {
			return preset, true
		}
	}
	for _, preset := range u.a.Scenario.Presets {
		at, _ := u.places.Preset(u.a.Scenario, preset.Name)
		n := len(at.Schedule)
		if n < longest || n == longest && at.Setup != u.setup || n == 0 || n > len(u.a.Schedule) || !slices.Equal(at.Schedule, u.a.Schedule[:n]) {
			continue
		}
		if fix.Settings(at.Setup, u.setup) == "" && isFairAfter(u, n) && (n > longest || !found.IsReport()) {
			found, longest = preset, n
		}
	}
	return found, longest > 0
}

func isFairAfter(u *Run, step int) bool {
	for n := step + 1; n <= u.trace.Len(); n++ {
		if !u.trace.Event(n).Fair {
			return false
		}
	}
	return true
}

// changedSettings names the settings that differ from the default, or is empty.
func changedSettings(u *Run) string {
	return setupwords.Line(setupwords.Settings(u.setup, u.a.Scenario.Default()))
}

// runList is the menu of a report's runs.
type runList struct {
	own    string // the URL of the empty run
	groups []page.MenuGroup
}

func newRunList(u *Run) runList {
	return runList{u.places.Href(address.Of(u.a.Scenario, u.a.Scenario.Default(), nil)), runGroups(u)}
}

// firstPresets name the runs that most readers want, in the order of the menu.
var firstPresets = []string{engine.ReportPresetName, "shortest", "minimal", "control", "patched", "limit"}

// runGroups returns the presets for the menu, with the few that matter in a group before the others.
func runGroups(u *Run) []page.MenuGroup {
	rank := func(i page.MenuItem) int { return slices.Index(firstPresets, i.Label) }
	groups := []page.MenuGroup{{Title: "Begin with these"}}
	for _, g := range u.places.Runs(u.a.Scenario) {
		rest := page.MenuGroup{Title: g.Title}
		for _, item := range g.Items {
			if rank(item) < 0 {
				rest.Items = append(rest.Items, item)
				continue
			}
			item.Kind = presetKinds[item.Label]
			groups[0].Items = append(groups[0].Items, item)
		}
		groups = append(groups, rest)
	}
	slices.SortFunc(groups[0].Items, func(a, b page.MenuItem) int { return rank(a) - rank(b) })
	return slices.DeleteFunc(groups, func(g page.MenuGroup) bool { return len(g.Items) == 0 })
}

// presetKinds say what each of the first presets is for.
var presetKinds = map[string]string{
	engine.ReportPresetName: "The report’s run", "shortest": "A short run", "minimal": "A short run",
	"control": "A run without harm", "patched": "With the patch", "limit": "A known limit",
}

package stepview

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
)

// runName returns the short name of r for the top bar: "Your run" if no preset matches, and otherwise
// the preset's label. A label may tell how the preset ends, so in another setup it is "Like “LABEL”".
func runName(r *Run) string {
	preset, ok := matchingPreset(r)
	if !ok {
		return "Your run"
	}
	at, _ := r.places.Preset(r.addr.Scenario, preset.Name)
	report, _ := r.places.Preset(r.addr.Scenario, engine.ReportPresetName)
	fitsAnyVersion := preset.Name == "lesson" || preset.Name == "shortest"
	switch label := presetLabel(preset); {
	case at.Setup == r.setup, fitsAnyVersion && fix.Settings(at.Setup, r.setup) == "":
		return label
	case slices.Equal(at.Schedule, report.Schedule) && fix.Settings(at.Setup, report.Setup) == "":
		return commonLabels[engine.ReportPresetName]
	default:
		return "Like “" + label + "”"
	}
}

// presetLabel returns p.Label, or else one that is made from the preset's name.
func presetLabel(p engine.Preset) string {
	return cmp.Or(p.Label, commonLabels[p.Name], sentences.Capitalize(strings.ReplaceAll(p.Name, "-", " ")))
}

// commonLabels has the labels of the presets that most reports have.
var commonLabels = map[string]string{
	engine.ReportPresetName: "The report’s run", "lesson": "The lesson’s run", "shortest": "The shortest run",
	"minimal": "A short run", "control": "The control run", "patched": "The patched run", "limit": "A limitation",
}

// matchingPreset returns the preset that r's address names. Otherwise it returns the longest preset
// that has r's settings, and whose events begin r and are followed only by fair events. Versions
// may differ. ok is false if there is none.
func matchingPreset(r *Run) (found engine.Preset, ok bool) {
	longest := 0
	for _, preset := range r.addr.Scenario.Presets {
		if preset.Name == r.addr.Preset {
			return preset, true
		}
	}
	for _, preset := range r.addr.Scenario.Presets {
		at, _ := r.places.Preset(r.addr.Scenario, preset.Name)
		n := len(at.Schedule)
		if n < longest || n == longest && at.Setup != r.setup || n == 0 || n > len(r.addr.Schedule) || !slices.Equal(at.Schedule, r.addr.Schedule[:n]) {
			continue
		}
		if fix.Settings(at.Setup, r.setup) == "" && onlyFairEventsAfter(r, n) && (n > longest || !found.IsReport()) {
			found, longest = preset, n
		}
	}
	return found, longest > 0
}

func onlyFairEventsAfter(r *Run, step int) bool {
	for n := step + 1; n <= r.trace.Len(); n++ {
		if !r.trace.Event(n).Fair {
			return false
		}
	}
	return true
}

// firstPresets lists the presets that most readers want, in the order of the menu.
var firstPresets = []string{engine.ReportPresetName, "lesson", "shortest", "minimal", "control", "patched", "limit"}

// maxFirstRuns is the number of presets up to which the menu collapses none.
const maxFirstRuns = 5

// runList is the menu of a report's runs.
type runList struct {
	emptyRunURL string
	featured    []page.MenuItem  // those that most readers want
	groups      []page.MenuGroup // the others, under "more runs"
	otherCount  int
}

func newRunList(r *Run) runList {
	s := r.addr.Scenario
	list := runList{emptyRunURL: r.places.Href(address.Of(s, r.setup, nil)), featured: featuredRuns(r.places.Runs(s))}
	for _, g := range r.places.Runs(s) {
		g.Items = slices.DeleteFunc(slices.Clone(g.Items), func(item page.MenuItem) bool {
			return slices.ContainsFunc(list.featured, func(first page.MenuItem) bool { return first.Label == item.Label })
		})
		if len(g.Items) > 0 {
			list.groups, list.otherCount = append(list.groups, g), list.otherCount+len(g.Items)
		}
	}
	return list
}

// featuredRuns returns the presets of groups that head the menu of runs: at most one for each
// heading in presetKinds, such as "A short run". Up to maxFirstRuns presets, it returns them all.
func featuredRuns(groups []page.MenuGroup) []page.MenuItem {
	var all, first []page.MenuItem
	for _, g := range groups {
		all = append(all, g.Items...)
	}
	for _, name := range firstPresets {
		i := slices.IndexFunc(all, func(item page.MenuItem) bool { return item.Label == name })
		if i >= 0 && !slices.ContainsFunc(first, func(item page.MenuItem) bool { return item.Kind == presetKinds[name] }) {
			all[i].Kind = presetKinds[name]
			first, all = append(first, all[i]), slices.Delete(all, i, i+1)
		}
	}
	if len(first)+len(all) <= maxFirstRuns {
		return append(first, all...)
	}
	return first
}

// presetKinds maps each of firstPresets to its heading in the menu.
var presetKinds = map[string]string{
	engine.ReportPresetName: "The report’s run", "lesson": "A short run", "shortest": "A short run", "minimal": "A short run",
	"control": "A run that does not fail", "patched": "Patched", "limit": "A known limitation",
}

package topbar

import (
	"slices"

	"interleave/engine"
	"interleave/web/internal/page"
	"interleave/web/internal/steprun"
)

// maxUnfoldedRuns is the number of presets up to which the menu folds none.
const maxUnfoldedRuns = 5

// runList is the menu of a report's runs.
type runList struct {
	current    string          // the name of the preset that the page shows, or ""
	first      []page.MenuItem // the ticket's run, and the current one
	groups     []page.MenuGroup
	isUnfolded bool
}

func newRunList(r *steprun.Run) runList {
	s := r.Addr().Scenario
	list := runList{isUnfolded: len(s.Presets) <= maxUnfoldedRuns}
	if preset, ok := r.MatchingPreset(); ok && !hasAddedEvent(r) {
		list.current = preset.Name
	}
	for _, g := range r.Places().Runs(s) {
		g.Items = slices.DeleteFunc(slices.Clone(g.Items), func(item page.MenuItem) bool {
			i := slices.IndexFunc(s.Presets, func(p engine.Preset) bool { return p.Name == item.Label })
			item.Kind = steprun.PresetLabel(s.Presets[i])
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

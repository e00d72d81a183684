package reportview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/explore/rollout"
	"interleave/engine/report/checktable"
)

// fixesThatFailToo is for a regression with a partial upgrade, and returns nil for any other entry. It replays the
// entry's run with each other fix on the upgraded nodes, and returns the titles of those that violate its property.
// A search could not tell: while some node is unpatched, it finds the ticket's bug with any fix.
func (r *replayedEntry) fixesThatFailToo(table *checktable.Table) (titles []string) {
	mixed := r.run.Setup
	unpatched := withoutPatch(mixed)
	if r.topic != topicWorsens || mixed == unpatched || mixed == withPatch(mixed) || table.Grid.Columns == nil {
		return nil
	}
	var upgraded []string
	for _, a := range mixed.Against(unpatched) {
		upgraded = append(upgraded, componentOf(mixed.Scenario(), a))
	}
	for _, column := range table.Grid.Columns[rollout.PatchColumn+1:] {
		everywhere, isAllowed := column.In(unpatched)
		if !isAllowed {
			continue
		}
		setup, err := unpatched.With(slices.DeleteFunc(everywhere.Against(unpatched), func(a engine.Assignment) bool {
			return !slices.Contains(upgraded, componentOf(mixed.Scenario(), a))
		})...)
		if err == nil && violates(setup, r.run.Schedule, r.property) {
			titles = append(titles, column.Title)
		}
	}
	return titles
}

// componentOf returns the component whose switch an assignment sets.
func componentOf(s *engine.Scenario, a engine.Assignment) string {
	return s.Switches[slices.IndexFunc(s.Switches, func(sw engine.Switch) bool { return sw.Key == a.Key })].Component
}

package stage

import (
	"slices"

	"github.com/a-h/templ"
)

// UsedLegend explains only the looks and signs that the stage shows with some options.
func (s *Stage) UsedLegend(o Options) templ.Component {
	r := &renderer{Stage: s, Options: o}
	var used []string
	for _, n := range s.Scene.Nodes {
		for _, p := range r.places(n) {
			if r.isBlank(n, p.Place) {
				continue
			}
			for _, item := range slices.Concat(p.rows...) {
				used = append(used, looks[item.Look].class, flagClasses[item.Flag], when(item.isNew, "changed"))
			}
		}
	}
	return legendList(slices.DeleteFunc(slices.Clone(legend), func(e legendEntry) bool { return !slices.Contains(used, e.class) }))
}

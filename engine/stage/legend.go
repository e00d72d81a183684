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
	var signs Signs
	for _, e := range legend {
		if slices.Contains(used, e.class) {
			signs |= e.sign
		}
	}
	return signs.Legend()
}

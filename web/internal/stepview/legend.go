package stepview

import (
	"slices"

	"github.com/a-h/templ"

	"interleave/engine/analysis"
	"interleave/engine/stage"
)

// legend lists the signs of the page's drawings, and those of its bands and events.
func (p *Page) legend(drawn stage.Signs) templ.Component {
	signs := drawn
	for _, u := range p.Runs {
		signs |= u.bandTo(p.position.last).Signs()
	}
	if slices.ContainsFunc(p.Next, func(e Event) bool { return e.Breaks != "" }) {
		signs |= stage.SignBreaking
	}
	labels := slices.DeleteFunc(slices.Clone(labelsByUrgency), func(label analysis.Label) bool {
		return !slices.ContainsFunc(p.Next, func(e Event) bool { return e.label == label || e.Second != nil && e.Second.label == label })
	})
	if len(labels) == 0 {
		return signs.Legend()
	}
	return templ.Join(signs.Legend(), labelLegend(labels))
}

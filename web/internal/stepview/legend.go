package stepview

import (
	"slices"

	"github.com/a-h/templ"

	"interleave/engine/stage"
)

// legend lists the signs that the setups of the page can show.
func legend(runs []*Run, next []Event) templ.Component {
	var signs stage.Signs
	for _, u := range runs {
		u.try(func() { signs |= u.replays.Signs(u.setup) })
		if signs |= u.Stage().Signs(); u.firstViolationStep() >= 0 {
			signs |= stage.SignHarm | stage.SignCause
		}
	}
	if signs&stage.SignHarm != 0 || slices.ContainsFunc(next, func(e Event) bool { return e.Breaks != "" }) {
		signs |= stage.SignBreaking
	}
	if len(runs) > 1 {
		signs |= stage.SignApart
	}
	return templ.Join(signs.Legend(), labelLegend())
}

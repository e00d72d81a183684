package stepview

import (
	"slices"

	"interleave/engine/analysis"
)

// narrator words what comes of the runs of a model: the verdict, the endings and "Why?".
type narrator struct {
	run      *Run   // the first of runs
	runs     []*Run // one, or two side by side
	position position
	owed     []*analysis.Forecast // whose searches would add to what it has said
}

func newNarrator(at position, runs ...*Run) *narrator {
	p := &narrator{run: runs[0], runs: runs, position: at}
	for _, r := range runs {
		p.owe(r.forecast)
	}
	return p
}

// owe notes a forecast whose search would add something to the page.
func (p *narrator) owe(f *analysis.Forecast) {
	if f != nil && f.IsPending && !slices.Contains(p.owed, f) {
		p.owed = append(p.owed, f)
	}
}

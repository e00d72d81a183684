package stepview

import (
	"fmt"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/spacetime"
)

// A diagram shows a stretch of a long run, and some steps before and after that. It moves on by
// the stretch, so that a step does not shift what is looked at. The stretch is short unless the
// address asks for the diagram, because a page without scripts has it in a closed tab.
const (
	drawnSteps   = 100
	shortRun     = 70 // steps of a run that is always drawn whole
	shortStretch = 20
	drawnAround  = 10
)

// drawing is the part of the run that a diagram shows, first and last step.
func (u *Run) drawing() (from, to int) {
	stretch := drawnSteps
	if u.trace.Len() > shortRun && !u.a.Look.Diagram {
		stretch = shortStretch
	}
	begin := max(0, u.a.Step-1) / stretch * stretch
	return max(1, begin+1-drawnAround), min(u.trace.Len(), begin+stretch+drawnAround)
}

// spacetime lays the run out in the place of the board.
func (u *Run) spacetime() spacetime.Diagram {
	from, to := u.drawing()
	return spacetime.Of(u.a.Scenario.Components, u.trace, u.a.Step, from, to, u.forks())
}

// smallDrawing is the whole run, drawn small.
func (u *Run) smallDrawing() string {
	from, to := u.drawing()
	return spacetime.Overview(u.a.Scenario.Components, u.trace, u.a.Step, from, to)
}

// leastPart is how many steps a part of a run has at least.
const leastPart = 5

// parts are the first steps of the parts of the run, and behind them the step after the last one.
func (u *Run) parts() []int {
	const most = 20
	last := u.trace.Len()
	n := min(most, last/leastPart)
	parts := []int{1}
	for i := range n {
		parts = append(parts, (i+1)*last/n+1)
	}
	return parts
}

// breaksWithin reports whether a rule breaks in a part of the run.
func (u *Run) breaksWithin(first, last int) bool {
	for n := first; n <= last; n++ {
		if breaksRule(u.trace, n) {
			return true
		}
	}
	return false
}

// columnAttributes mark a column for the page's module, and the one that is shown for a screen reader.
func (u *Run) columnAttributes(n int) templ.Attributes {
	a := step(n)
	a["id"] = fmt.Sprintf("column-%d", n)
	if n == u.a.Step {
		a["aria-current"] = "step"
	}
	return a
}

// transitLines says what step n does with the first few messages that take time.
func (u *Run) transitLines(n int) []string {
	const maxLines = 4
	var lines []string
	for _, p := range u.trace.Passages(n) {
		if ends, title := p.Named(), u.a.Scenario.TitleOf; p.Phase != engine.Delivered {
			lines = append(lines, title(ends.From)+" → "+title(ends.To)+": "+p.Label+fateNote(p))
		}
	}
	if more := len(lines) - maxLines; more > 1 {
		return append(lines[:maxLines], fmt.Sprintf("and %d more", more))
	}
	return lines
}

// fateNote returns what stands behind a message, unless it arrives in the step that sends it.
func fateNote(p engine.Passage) string {
	if p.Phase == engine.Delivered {
		return ""
	}
	return " (" + p.Fate() + ")"
}

package stepview

import (
	"fmt"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/spacetime"
	"interleave/web/internal/page"
	"interleave/web/internal/setupwords"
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

// diagram is the space-time diagram of a run, with the same steps in words.
type diagram struct {
	names, steps string // the drawing, as SVG
	columns      []column
	overview     string    // the whole run, drawn small; empty: it is short
	parts        []runPart // of the overview
}

// column is a step of the diagram in words.
type column struct {
	step       int
	isShown    bool
	link       page.Link
	sentence   string
	skipReason string // why its event did not happen; empty: it did
	messages   []string
	violations []string
	forks      int
}

// runPart is a stretch of steps in the overview.
type runPart struct {
	first, last int
	link        page.Link
	breaksRule  bool
}

func newDiagram(u *Run) *diagram {
	from, to := drawnRange(u)
	layout, d := spacetime.Of(u.a.Scenario.Components, u.trace, u.a.Step, from, to, forks(u)), &diagram{}
	if len(layout.Steps) > 0 {
		picture := layout.Draw()
		d.names, d.steps = picture.Names, picture.Steps
	}
	for _, s := range layout.Steps {
		d.columns = append(d.columns, newColumn(u, layout.Lanes, s))
	}
	if u.trace.Len() >= 2*leastPart {
		d.overview = spacetime.Overview(u.a.Scenario.Components, u.trace, u.a.Step, from, to)
		starts := runParts(u)
		for i, next := range starts[1:] {
			d.parts = append(d.parts, runPart{starts[i], next - 1, u.to(starts[i]), breaksWithin(u, starts[i], next-1)})
		}
	}
	return d
}

func newColumn(u *Run, lanes []string, s spacetime.Step) column {
	c := column{step: s.N, isShown: s.N == u.a.Step, link: u.to(s.N), sentence: u.trace.Words(s.N).Sentence, skipReason: setupwords.Spell(u.a.Scenario, u.trace.Steps[s.N].Reason), forks: s.Forks}
	for _, a := range s.Arrows {
		c.messages = append(c.messages, fmt.Sprintf("%s → %s: %s", lanes[a.From], lanes[a.To], strings.Join(a.Texts, ", ")))
	}
	c.messages = append(c.messages, transitLines(u, s.N)...)
	for _, v := range u.analysis.Violations(s.N) {
		c.violations = append(c.violations, v.Title+": "+v.Reason)
	}
	return c
}

// drawnRange returns the part of the run that a diagram shows, first and last step.
func drawnRange(u *Run) (from, to int) {
	stretch := drawnSteps
	if u.trace.Len() > shortRun && !u.a.Look.Diagram {
		stretch = shortStretch
	}
	begin := max(0, u.a.Step-1) / stretch * stretch
	return max(1, begin+1-drawnAround), min(u.trace.Len(), begin+stretch+drawnAround)
}

// leastPart is how many steps a part of a run has at least.
const leastPart = 5

// runParts returns the first steps of the parts of the run, and behind them the step after the last one.
func runParts(u *Run) []int {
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
func breaksWithin(u *Run, first, last int) bool {
	for n := first; n <= last; n++ {
		if breaksRule(u.trace, n) {
			return true
		}
	}
	return false
}

// attributes mark a column for the page's module, and the one that is shown for a screen reader.
func (c column) attributes() templ.Attributes {
	a := step(c.step)
	a["id"] = fmt.Sprintf("column-%d", c.step)
	if c.isShown {
		a["aria-current"] = "step"
	}
	return a
}

// transitLines says what step n does with the first few messages that take time.
func transitLines(u *Run, n int) []string {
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

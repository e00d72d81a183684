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
	from, to := diagramStepRange(u)
	layout, d := spacetime.Of(u.addr.Scenario.Components, u.trace, u.addr.Step, from, to, branchCountsByStep(u)), &diagram{}
	if len(layout.Steps) > 0 {
		picture := layout.Draw()
		d.names, d.steps = picture.Names, picture.Steps
	}
	for _, s := range layout.Steps {
		d.columns = append(d.columns, newDiagramColumn(u, layout.Lanes, s))
	}
	if u.trace.Len() >= 2*minPartSteps {
		d.overview = spacetime.Overview(u.addr.Scenario.Components, u.trace, u.addr.Step, from, to)
		starts := overviewPartStarts(u)
		for i, next := range starts[1:] {
			d.parts = append(d.parts, runPart{starts[i], next - 1, u.stepLink(starts[i]), breaksRuleBetween(u, starts[i], next-1)})
		}
	}
	return d
}

func newDiagramColumn(u *Run, lanes []string, s spacetime.Step) column {
	c := column{step: s.N, isShown: s.N == u.addr.Step, link: u.stepLink(s.N), sentence: u.trace.Words(s.N).Sentence, skipReason: setupwords.Spell(u.addr.Scenario, u.trace.Steps[s.N].Reason), forks: s.Forks}
	for _, a := range s.Arrows {
		c.messages = append(c.messages, fmt.Sprintf("%s → %s: %s", lanes[a.From], lanes[a.To], strings.Join(a.Texts, ", ")))
	}
	c.messages = append(c.messages, networkMessageLines(u, s.N)...)
	for _, v := range u.analysis.Violations(s.N) {
		c.violations = append(c.violations, v.Title+": "+v.Reason)
	}
	return c
}

// diagramStepRange returns the part of the run that a diagram shows, first and last step.
func diagramStepRange(u *Run) (from, to int) {
	stretch := drawnSteps
	if u.trace.Len() > shortRun && !u.addr.Look.Diagram {
		stretch = shortStretch
	}
	begin := max(0, u.addr.Step-1) / stretch * stretch
	return max(1, begin+1-drawnAround), min(u.trace.Len(), begin+stretch+drawnAround)
}

// minPartSteps is how many steps a part of a run has at least.
const minPartSteps = 5

// overviewPartStarts returns the first steps of the parts of the run, and behind them the step
// after the last one.
func overviewPartStarts(u *Run) []int {
	const most = 20
	last := u.trace.Len()
	n := min(most, last/minPartSteps)
	parts := []int{1}
	for i := range n {
		parts = append(parts, (i+1)*last/n+1)
	}
	return parts
}

// breaksRuleBetween reports whether a rule breaks in a part of the run.
func breaksRuleBetween(u *Run, first, last int) bool {
	for n := first; n <= last; n++ {
		if breaksRule(u.trace, n) {
			return true
		}
	}
	return false
}

// attributes returns the attributes by which the script finds a column, and a screen reader the
// current one.
func (c column) attributes() templ.Attributes {
	a := stepAttributes(c.step)
	a["id"] = fmt.Sprintf("column-%d", c.step)
	if c.isShown {
		a["aria-current"] = "step"
	}
	return a
}

// networkMessageLines returns lines for the first few messages that step n sends into or takes from the
// network.
func networkMessageLines(u *Run, n int) []string {
	const maxLines = 4
	var lines []string
	for _, p := range u.trace.Passages(n) {
		if ends, title := p.Named(), u.addr.Scenario.TitleOf; p.Phase != engine.Delivered {
			lines = append(lines, title(ends.From)+" → "+title(ends.To)+": "+p.Label+deliveryNote(p))
		}
	}
	if more := len(lines) - maxLines; more > 1 {
		return append(lines[:maxLines], fmt.Sprintf("and %d more", more))
	}
	return lines
}

// deliveryNote returns the note after a message, such as " (lost)". It is "" for a message that
// arrives in the step that sends it.
func deliveryNote(p engine.Passage) string {
	if p.Phase == engine.Delivered {
		return ""
	}
	return " (" + p.Fate() + ")"
}

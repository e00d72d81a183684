package stepview

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/sentences"
	"interleave/engine/spacetime"
	"interleave/web/internal/page"
)

// A diagram shows a window of a long run, with a few steps of context on either side. The window
// advances by its whole size, so that the drawing stays still from step to step. It is short unless
// the address asks for the diagram, because a page without scripts also sends its closed tabs.
const (
	windowSteps      = 100
	maxWholeRunSteps = 70 // a run up to this length is always drawn whole
	shortWindowSteps = 20
	contextSteps     = 10
)

// diagram is the space-time diagram of a run, with the same steps in words.
type diagram struct {
	names, steps string // the drawing, as SVG
	columns      []column
	overview     string    // the whole run, drawn small; empty: it is short
	parts        []runPart // the clickable ranges of the overview
}

// column holds the description of one step of the diagram, and the link to it.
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

// runPart is a range of steps in the overview.
type runPart struct {
	first, last int
	link        page.Link
	breaksRule  bool
}

func newDiagram(r *Run) *diagram {
	from, to := diagramStepRange(r)
	layout := spacetime.Of(r.addr.Scenario.Components, r.trace, r.addr.Step, from, to, branchCountsByStep(r))
	d := &diagram{}
	for i, s := range layout.Steps {
		layout.Steps[i].Brief = briefStepName(r.addr.Scenario, r.trace, s.N)
	}
	if len(layout.Steps) > 0 {
		picture := layout.Draw()
		d.names = picture.Names
		d.steps = picture.Steps
	}
	for _, s := range layout.Steps {
		d.columns = append(d.columns, newDiagramColumn(r, layout.Lanes, s))
	}
	if r.trace.Len() >= 2*minPartSteps {
		d.overview = spacetime.Overview(r.addr.Scenario.Components, r.trace, r.addr.Step, from, to)
		starts := overviewPartStarts(r)
		for i, next := range starts[1:] {
			d.parts = append(d.parts, runPart{starts[i], next - 1, r.stepLink(starts[i]), breaksRuleBetween(r, starts[i], next-1)})
		}
	}
	return d
}

func newDiagramColumn(r *Run, lanes []string, s spacetime.Step) column {
	c := column{
		step:       s.N,
		isShown:    s.N == r.addr.Step,
		link:       r.stepLink(s.N),
		sentence:   r.trace.PageWords(s.N).Sentence,
		skipReason: sentences.Spell(r.addr.Scenario, r.trace.Steps[s.N].Reason),
		forks:      s.Forks,
	}
	for _, a := range s.Arrows {
		c.messages = append(c.messages, fmt.Sprintf("%s → %s: %s", lanes[a.From], lanes[a.To], strings.Join(a.Texts, ", ")))
	}
	c.messages = append(c.messages, networkMessageLines(r, s.N)...)
	for _, v := range r.analysis.Violations(s.N) {
		c.violations = append(c.violations, cmp.Or(r.addr.Scenario.OnPage(v.Reason), "Violated: "+v.Title))
	}
	return c
}

// diagramStepRange returns the first and the last step that the diagram shows.
func diagramStepRange(r *Run) (from, to int) {
	stretch := windowSteps
	if r.trace.Len() > maxWholeRunSteps && !r.addr.Look.Diagram {
		stretch = shortWindowSteps
	}
	begin := max(0, r.addr.Step-1) / stretch * stretch
	return max(1, begin+1-contextSteps), min(r.trace.Len(), begin+stretch+contextSteps)
}

// minPartSteps is the minimum number of steps in a part of the overview.
const minPartSteps = 5

// overviewPartStarts divides the run into at most 14 ranges of steps, for the links in its small
// overview drawing. It returns the first step of each range, followed by the run's length plus one.
func overviewPartStarts(r *Run) []int {
	const most = 14 // each is then wide enough for a finger on a phone
	last := r.trace.Len()
	n := min(most, last/minPartSteps)
	parts := []int{1}
	for i := range n {
		parts = append(parts, (i+1)*last/n+1)
	}
	return parts
}

// breaksRuleBetween reports whether one of the steps from first to last, inclusive, breaks a rule.
func breaksRuleBetween(r *Run, first, last int) bool {
	for n := first; n <= last; n++ {
		if breaksRule(r.trace, n) {
			return true
		}
	}
	return false
}

// attributes returns the HTML attributes of the link over a step's column in the diagram: its ID,
// its step, and aria-current if that is the step shown.
func (c column) attributes() templ.Attributes {
	a := stepLinkAttributes(c.step)
	a["id"] = fmt.Sprintf("column-%d", c.step)
	if c.isShown {
		a["aria-current"] = "step"
	}
	return a
}

// networkMessageLines returns a line "FROM → TO: LABEL (lost)", or with another fate, for each
// message that step n puts into or takes from the network. Of more than five, it returns four and
// "and N more".
func networkMessageLines(r *Run, n int) []string {
	const maxLines = 4
	var lines []string
	for _, p := range r.trace.Passages(n) {
		if p.Phase != engine.Delivered {
			lines = append(lines, messageLine(r, p))
		}
	}
	if more := len(lines) - maxLines; more > 1 {
		return append(lines[:maxLines], fmt.Sprintf("and %d more", more))
	}
	return lines
}

func messageLine(r *Run, p engine.Passage) string {
	ends := p.Named()
	title := r.addr.Scenario.TitleOf
	return title(ends.From) + " → " + title(ends.To) + ": " + p.PageLabel() + deliveryNote(p)
}

// deliveryNote returns the note after a message, such as " (lost)". It is "" for a message that
// arrives in the step that sends it.
func deliveryNote(p engine.Passage) string {
	if p.Phase == engine.Delivered {
		return ""
	}
	return " (" + p.Fate() + ")"
}

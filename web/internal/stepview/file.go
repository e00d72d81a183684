package stepview

import (
	"encoding/base64"
	"fmt"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/engine/stage"
	"interleave/web/internal/page"
)

// File holds the parts around the stage of an opened file.
type File struct {
	step      int
	group     string             // the group of actions after which the file names the step, or ""
	property  *engine.Definition // the definition of the property that the file violates, or nil
	violates  bool               // the step breaks a rule
	edits     templ.Component    // what the step has changed
	variables variableBar
	unmatched string // see describeUnmatchedFilter
	found     foundSteps
	picture   string // a data URL of the specification's own drawing of the state, or ""
}

func newFile(r *Run) *File {
	f := &File{
		step:      r.addr.Step,
		group:     recorded.ActionGroup(r.trace, r.addr.Step),
		property:  r.addr.Scenario.Definition,
		violates:  len(r.analysis.NewViolations(r.addr.Step)) > 0,
		edits:     stage.Edits(r.Stage().Scene.Edits),
		variables: newVariableBar(r),
	}
	f.found = findSteps(r)
	if f.found.steps == nil {
		f.unmatched = describeUnmatchedFilter(r.Stage().Scene, r.addr.Look, f.variables.variables)
	}
	if r.after.Picture != "" { // as an image, in which nothing can run
		f.picture = "data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString([]byte(r.after.Picture))
	}
	return f
}

func (f *File) changesHeading() string {
	if f.group != "" {
		return fmt.Sprintf("Step %d (%s) changes", f.step, f.group)
	}
	return fmt.Sprintf("Step %d changes", f.step)
}

// foundSteps are the first steps whose names match the reader's filter.
type foundSteps struct {
	steps []button
	more  int
}

func findSteps(r *Run) (found foundSteps) {
	const most = 6
	words := strings.Fields(strings.ToLower(r.addr.Look.Filter))
	for n := 1; n <= r.trace.Len() && len(words) > 0; n++ {
		name := briefStepName(r.addr.Scenario, r.trace, n)
		if !containsAny(name, words) && !containsAny(recorded.ActionGroup(r.trace, n), words) {
			continue
		}
		if len(found.steps) == most {
			found.more++
			continue
		}
		label := fmt.Sprintf("%.40s in step %d", name, n)
		found.steps = append(found.steps, button{label: label, link: r.stepLink(n), attributes: stepLinkAttributes(n)})
	}
	return found
}

// briefStepName returns the short name of step n. If an opened file does not name the step, the page makes up a
// sentence for it, and that sentence is returned.
func briefStepName(s *engine.Scenario, t engine.Trace, n int) string {
	onPage := t.PageWords(n)
	if !s.FromFile() {
		return onPage.Brief
	}
	if inFile := t.Words(n); onPage.Brief == inFile.Brief && onPage.Sentence != inFile.Sentence {
		return onPage.Sentence
	}
	return onPage.Brief
}

// The list of steps shows a window of listedSteps steps, which advances by listedStride.
const (
	listedSteps  = 60
	listedStride = 20
)

// stepList holds the steps around the one shown.
type stepList struct {
	earlier, later button
	steps          []listedStep
	namesLabel     string     // where the names of the steps come from
	names          []menuItem // the ways to name them; most files have none
}

func newStepList(r *Run) stepList {
	var list stepList
	last := r.trace.Len()
	from := max(0, min(r.addr.Step/listedStride*listedStride-listedStride, last-listedSteps))
	to := min(last, from+listedSteps)
	if n := max(0, from-listedStride); from > 0 {
		list.earlier = button{label: "earlier steps", link: r.stepLink(n), attributes: stepLinkAttributes(n)}
	}
	for n := from; n <= to; n++ {
		list.steps = append(list.steps, newListedStep(r, n))
	}
	if n := min(last, to+listedStride); to < last {
		list.later = button{label: "later steps", link: r.stepLink(n), attributes: stepLinkAttributes(n)}
	}
	if choices, current := stepNameChoices(r); len(choices) > 0 {
		list.namesLabel = stepNamesLabel(choices, current)
		list.names = settingItems(recorded.NamesSetting, choices, current)
	}
	return list
}

// listedStep is a line of the list of steps.
type listedStep struct {
	number  int
	isShown bool
	link    page.Link
	action  string
	actor   string // the process that takes the step, or ""
	class   string
	note    string // for a screen reader
}

func newListedStep(r *Run, n int) listedStep {
	s := listedStep{number: n, isShown: n == r.addr.Step, link: r.stepLink(n), action: "the start", class: stepClass(r, n)}
	if n > 0 {
		s.action = r.trace.PageWords(n).Sentence
		s.actor = recorded.Actor(r.trace, n)
	}
	switch {
	case !r.trace.Steps[n].Happened():
		s.note = "did not happen"
	case breaksRule(r.trace, n):
		s.note = "violation"
	}
	return s
}

// attributes returns the attributes of a step in the list. Only the one that is shown is a tab
// stop, since Back and Next reach the others.
func (s listedStep) attributes() templ.Attributes {
	a := stepLinkAttributes(s.number)
	a["tabindex"] = "-1"
	if s.isShown {
		a["tabindex"] = "0"
		a["aria-current"] = "step"
	}
	return a
}

// stepClass returns the CSS classes of a step in the list.
func stepClass(r *Run, n int) string {
	var classes []string
	if n == r.addr.Step {
		classes = append(classes, "cur")
	}
	if n > r.addr.Step {
		classes = append(classes, "fut")
	}
	if !r.trace.Steps[n].Happened() {
		classes = append(classes, "missed")
	}
	if breaksRule(r.trace, n) {
		classes = append(classes, "brk")
	}
	return strings.Join(classes, " ")
}

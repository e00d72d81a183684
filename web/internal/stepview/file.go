package stepview

import (
	"encoding/base64"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine/recorded"
	"interleave/engine/stage"
	"interleave/web/internal/page"
)

// File holds the parts around the stage of an opened file.
type File struct {
	step      int
	violates  bool            // the step breaks a rule
	edits     templ.Component // what the step has changed
	steps     stepList
	variables variableBar
	picture   string // the address of the state as its specification draws it; empty: it does not
}

func newFile(u *Run) *File {
	f := &File{step: u.addr.Step, violates: len(u.analysis.NewViolations(u.addr.Step)) > 0, edits: stage.Edits(u.Stage().Scene.Edits), steps: newStepList(u), variables: newVariableBar(u)}
	if u.after.Picture != "" { // as an image, in which nothing can run
		f.picture = "data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString([]byte(u.after.Picture))
	}
	return f
}

// The list beside the stage has so many steps, and moves on by a part of them.
const (
	listedSteps  = 60
	listedStride = 20
)

// stepList is the steps around the one shown.
type stepList struct {
	earlier, later button
	steps          []listedStep
	namesLabel     string     // where the names of the steps come from
	names          []menuItem // the ways to name them; most files have none
}

func newStepList(u *Run) stepList {
	var list stepList
	last := u.trace.Len()
	from := max(0, min(u.addr.Step/listedStride*listedStride-listedStride, last-listedSteps))
	to := min(last, from+listedSteps)
	if n := max(0, from-listedStride); from > 0 {
		list.earlier = button{label: "earlier steps", link: u.stepLink(n), attributes: stepAttributes(n)}
	}
	for n := from; n <= to; n++ {
		list.steps = append(list.steps, newListedStep(u, n))
	}
	if n := min(last, to+listedStride); to < last {
		list.later = button{label: "later steps", link: u.stepLink(n), attributes: stepAttributes(n)}
	}
	if choices, current := stepNameChoices(u); len(choices) > 0 {
		list.namesLabel, list.names = stepNamesLabel(choices, current), settingItems(recorded.NamesSetting, choices, current)
	}
	return list
}

// listedStep is a line of the list of steps.
type listedStep struct {
	number  int
	isShown bool
	link    page.Link
	action  string
	actor   string // empty if it is no process
	class   string
	note    string // for a screen reader
}

func newListedStep(u *Run, n int) listedStep {
	s := listedStep{number: n, isShown: n == u.addr.Step, link: u.stepLink(n), action: "the start", class: stepClass(u, n)}
	if n > 0 {
		s.action, s.actor = u.trace.Words(n).Sentence, recorded.Actor(u.trace, n)
	}
	switch {
	case !u.trace.Steps[n].Happened():
		s.note = "did not happen"
	case breaksRule(u.trace, n):
		s.note = "violation"
	}
	return s
}

// attributes returns the attributes of a step in the list. Only the one that is shown is a tab
// stop, since Back and Next reach the others.
func (s listedStep) attributes() templ.Attributes {
	a := stepAttributes(s.number)
	if a["tabindex"] = "-1"; s.isShown {
		a["tabindex"], a["aria-current"] = "0", "step"
	}
	return a
}

// stepClass returns the CSS classes of a step in the list.
func stepClass(u *Run, n int) string {
	var classes []string
	if n == u.addr.Step {
		classes = append(classes, "cur")
	}
	if n > u.addr.Step {
		classes = append(classes, "fut")
	}
	if !u.trace.Steps[n].Happened() {
		classes = append(classes, "missed")
	}
	if breaksRule(u.trace, n) {
		classes = append(classes, "brk")
	}
	return strings.Join(classes, " ")
}

package openedfile

import (
	"cmp"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine/recorded"
	"interleave/engine/traceinfo"
	"interleave/web/internal/controls"
	"interleave/web/internal/page"
	"interleave/web/internal/steprun"
)

// The list of steps shows a window of listedSteps steps, which advances by listedStride.
const (
	listedSteps  = 60
	listedStride = 20
)

// StepList holds the steps around the one shown.
type StepList struct {
	earlier, later controls.Button
	steps          []listedStep
	namesLabel     string              // where the names of the steps come from
	names          []controls.MenuItem // the ways to name them; most files have none
}

// NewStepList returns the steps around the one that r shows.
func NewStepList(r *steprun.Run) StepList {
	var list StepList
	last := r.Trace().Len()
	from := max(0, min(r.Addr().Step/listedStride*listedStride-listedStride, last-listedSteps))
	to := min(last, from+listedSteps)
	if n := max(0, from-listedStride); from > 0 {
		list.earlier = controls.Button{Label: "earlier steps", Link: r.StepLink(n), Attributes: controls.StepLinkAttributes(n)}
	}
	for n := from; n <= to; n++ {
		list.steps = append(list.steps, newListedStep(r, n))
	}
	if n := min(last, to+listedStride); to < last {
		list.later = controls.Button{Label: "later steps", Link: r.StepLink(n), Attributes: controls.StepLinkAttributes(n)}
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
	repeats bool   // it is a step of a loop
}

func newListedStep(r *steprun.Run, n int) listedStep {
	s := listedStep{number: n, isShown: n == r.Addr().Step, link: r.StepLink(n), class: stepClass(r, n)}
	s.action = cmp.Or(traceinfo.Of(r.Addr().Scenario).StartName, "the start")
	if n > 0 {
		s.action = r.Trace().Words(n).Sentence
		s.actor = recorded.Actor(r.Trace(), n)
	}
	switch {
	case !r.Trace().Steps[n].Happened():
		s.note = "did not happen"
	case isInLoop(r, n):
		s.repeats = true
	case r.ViolatesProperty(n):
		s.note = "violation"
	}
	return s
}

// attributes returns the attributes of a step in the list. Only the one that is shown is a tab
// stop, since Back and Next reach the others.
func (s listedStep) attributes() templ.Attributes {
	a := controls.StepLinkAttributes(s.number)
	a["tabindex"] = "-1"
	if s.isShown {
		a["tabindex"] = "0"
		a["aria-current"] = "step"
	}
	return a
}

// stepClass returns the CSS classes of a step in the list.
func stepClass(r *steprun.Run, n int) string {
	var classes []string
	if n == r.Addr().Step {
		classes = append(classes, "cur")
	}
	if n > r.Addr().Step {
		classes = append(classes, "fut")
	}
	if !r.Trace().Steps[n].Happened() {
		classes = append(classes, "missed")
	}
	if isInLoop(r, n) {
		classes = append(classes, "in-loop")
	} else if r.ViolatesProperty(n) {
		classes = append(classes, "brk")
	}
	return strings.Join(classes, " ")
}

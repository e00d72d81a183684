package stepview

import (
	"slices"

	"github.com/a-h/templ"

	"interleave/engine/recorded"
)

// The list beside the stage has so many steps, and moves on by a part of them.
const (
	listedSteps  = 60
	listedStride = 20
)

// listedRange returns the first and the last step of the list.
func (u *Run) listedRange() (from, to int) {
	last := u.trace.Len()
	from = max(0, min(u.a.Step/listedStride*listedStride-listedStride, last-listedSteps))
	return from, min(last, from+listedSteps)
}

// listedStep is a line of the list of steps.
type listedStep struct {
	action string
	actor  string // empty if it is no process
	class  string
	note   string // for a screen reader
}

func (u *Run) listedStep(n int) listedStep {
	s := listedStep{action: "the start", class: u.class(n)}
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

// listedAttributes mark a step of the list. Only the one that is shown is a tab stop, since Back and
// Next reach the others.
func (u *Run) listedAttributes(n int) templ.Attributes {
	a := step(n)
	if a["tabindex"] = "-1"; n == u.a.Step {
		a["tabindex"], a["aria-current"] = "0", "step"
	}
	return a
}

// sheets returns the style sheets of the page.
func (u *Run) sheets() []string {
	if u.a.Scenario.FromFile() {
		return append(slices.Clip(steppingSheets), "tree.css", "file.css")
	}
	return steppingSheets
}

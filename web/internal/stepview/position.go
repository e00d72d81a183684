package stepview

import (
	"fmt"

	"github.com/a-h/templ"

	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// position holds the step shown and the bounds of a run and its tail.
type position struct {
	run                   *Run // as the address has it, without steps of its tail
	step, runLength, last int  // last is the last step, including the tail
}

// newPosition returns the position of one run, or of two runs of the same address. Its last step is the end of the
// longest tail that the reader may see. Without such a tail, it is the end of the run.
func newPosition(runs ...*Run) position {
	first := runs[0]
	p := position{run: first, step: first.addr.Step + first.addr.Tail, runLength: first.trace.Len(), last: first.trace.Len()}
	p.last = max(p.last, p.step) // a vote may be opened within a tail
	for _, r := range runs {
		if r.offers(withAccount|withFuture) && !r.next.hidesTail {
			p.last = max(p.last, lastTailStep(r.ahead()))
		}
	}
	return p
}

// lastDrawn returns the step at which the timeline and its count end.
func (p position) lastDrawn() int {
	if p.run.isOwn {
		return p.runLength
	}
	return p.last
}

// CountSteps returns the step shown and the last one, as the timeline of r's page counts them.
func (r *Run) CountSteps() (step, last int) {
	runs := []*Run{r}
	if r.offers(withSecondRun) {
		runs = append(runs, r.newRun(r.addr, true))
	}
	at := newPosition(runs...)
	return at.step, at.lastDrawn()
}

// link returns the link to step n. That step may be in the run, in its tail, or in the counterexample that Next
// follows in place of the tail.
func (p position) link(n int) page.Link {
	r := p.run
	to := r.addr.InTail(0).At(min(n, p.runLength))
	if n <= p.runLength {
		return r.link(to, fmt.Sprint("k.", n))
	}
	switch {
	case r.next.counterexample != nil:
		return page.Link{Href: r.places.Href(r.ahead().StepInto(to, n))}
	case r.offers(withSecondRun): // each of two runs has its own tail
		to = to.InTail(n - p.runLength)
	default:
		to = r.forecast.StepInto(to, n)
	}
	return r.link(to, fmt.Sprint("k.", n))
}

// stepControl returns the control that leads to a step, and renders its children.
func (p position) stepControl(step int, class string, attributes templ.Attributes) templ.Component {
	return page.Control(p.link(step), class, attributes)
}

// firstReachable returns the first step to which the reader can go back. The events that set a task up cannot be
// taken back.
func (p position) firstReachable() int {
	if task := p.run.challenge; places.IsTask(task) {
		return min(p.step, len(task.Events))
	}
	return 0
}

// linkIfReachable returns the link to step n. It is unset if n is the step shown or does not exist.
func (p position) linkIfReachable(n int) page.Link {
	if n < p.firstReachable() || n > p.last || n == p.step {
		return page.Link{}
	}
	return p.link(n)
}

// mainButton returns the main button under a headline, which leads to step n.
func (p position) mainButton(label string, n int) button {
	return button{id: "main-button", label: label, link: p.link(n), attributes: stepLinkAttributes(n)}
}

// stepControl is a button that leads to another step. If that step does not exist, the button is
// disabled but keeps the keyboard focus, so that a held key triggers nothing else.
type stepControl struct {
	link     page.Link
	isButton bool // render it as a button even when it is disabled, as the enabled one is in a long run
}

func (p position) stepControlFor(n int) stepControl {
	return stepControl{p.linkIfReachable(n), p.run.hasLongAddress()}
}

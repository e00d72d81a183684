package stepview

import (
	"fmt"

	"interleave/web/internal/page"
)

// position is where the reader stands in a run and its tail.
type position struct {
	run             *Run // as the address has it, without steps of its tail
	step, own, last int  // the step shown, the run's last, and the tail's last
}

// newPosition returns the position in runs that share an address. It reaches into the tails that
// a reader may see.
func newPosition(runs ...*Run) position {
	u := runs[0]
	t := position{run: u, step: u.addr.Step + u.addr.Tail, own: u.trace.Len(), last: u.trace.Len()}
	for _, r := range runs {
		if r.showsTail() {
			t.last = max(t.last, lastTailStep(r.forecast))
		}
	}
	return t
}

// link returns the link to a step of the run or of its tail.
func (t position) link(n int) page.Link {
	u := t.run
	to := u.addr.InTail(0).At(min(n, t.own))
	switch {
	case n <= t.own:
	case u.caption != "": // each of two runs has its own tail
		to = to.InTail(n - t.own)
	default:
		to = u.forecast.StepInto(to, n)
	}
	return u.link(to, fmt.Sprint("k.", n))
}

// linkIfReachable returns the link to step n. It is unset if n is the step shown or does not exist.
func (t position) linkIfReachable(n int) page.Link {
	if n < 0 || n > t.last || n == t.step {
		return page.Link{}
	}
	return t.link(n)
}

// mainButton returns the main button of a headline, which leads to a step.
func (t position) mainButton(label string, n int) button {
	return button{id: "main-button", label: label, link: t.link(n), attributes: stepAttributes(n)}
}

// stepControl is a button that leads to another step. When there is none it stays in place and
// keeps the keyboard focus, so that a held key triggers nothing else.
type stepControl struct {
	link     page.Link
	isButton bool // it is a button of the form, even when it leads nowhere
}

func (t position) stepControlFor(n int) stepControl {
	return stepControl{t.linkIfReachable(n), t.run.hasLongAddress()}
}

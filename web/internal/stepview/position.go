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
	t := position{run: u, step: u.a.Step + u.a.Tail, own: u.trace.Len(), last: u.trace.Len()}
	for _, r := range runs {
		if r.showsTail() {
			t.last = max(t.last, lastStep(r.forecast))
		}
	}
	return t
}

// link leads to a step of the run or of its tail.
func (t position) link(n int) page.Link {
	u := t.run
	to := u.a.InTail(0).At(min(n, t.own))
	switch {
	case n <= t.own:
	case u.caption != "": // each of two runs has its own tail
		to = to.InTail(n - t.own)
	default:
		to = u.forecast.StepInto(to, n)
	}
	return u.link(to, fmt.Sprint("k.", n))
}

// move leads to another step. It leads nowhere if there is none.
func (t position) move(n int) page.Link {
	if n < 0 || n > t.last || n == t.step {
		return page.Link{}
	}
	return t.link(n)
}

// button returns the main button of a headline, which leads to a step.
func (t position) button(label string, n int) button {
	return button{id: "main-button", label: label, link: t.link(n), attributes: step(n)}
}

// stepControl leads to another step. It stays in its place when it leads nowhere, and keeps the
// keyboard: who holds a key there goes no other way.
type stepControl struct {
	link     page.Link
	isButton bool // of the form, also when it leads nowhere
}

func (t position) control(n int) stepControl { return stepControl{t.move(n), t.run.long()} }

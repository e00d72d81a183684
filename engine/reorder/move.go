package reorder

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
)

// A moved is the result of moving one event of a run, or of its tail, to another step.
type moved struct {
	schedule engine.Schedule
	step     int // of that event
}

// lastStep returns the last step of the tail, or the last step that fits into a link if that comes first.
func lastStep(f *analysis.ExtendedRun) int { return min(f.Trace.Len(), address.MaxEvents) }

// An obstacle says why an event cannot move.
type obstacle int

const (
	none         obstacle = iota
	isAwaited             // the event of the target step can happen only after this one
	isImpossible          // it cannot happen there, or would overtake an equal event
)

// move is like tryMove, but says only whether the event can move.
func move(f *analysis.ExtendedRun, from, to int) (moved, bool) {
	m, obstacle := tryMove(f, from, to)
	return m, obstacle == none
}

// tryMove takes the event of the step from out of f, and puts it in the place of the step to. An event that
// then cannot happen waits until it can, and equal events keep their order.
func tryMove(f *analysis.ExtendedRun, from, to int) (moved, obstacle) {
	if from == to {
		return moved{schedule: f.Schedule[:max(f.StepsBeforeTail, from)], step: from}, none
	}
	start := min(from, to) - 1
	event := f.Trace.Steps[from].Event
	q := queue{builder: newBuilder(f, start), held: event}
	isLastTaken := true
	for n := from + 1; n <= to; n++ {
		isLastTaken = q.offer(f.Trace.Steps[n])
	}
	if !isLastTaken {
		return moved{}, isAwaited
	}
	overtakesItsEqual := slices.Contains(f.Schedule[start:from-1], f.Schedule[from-1])
	if overtakesItsEqual || !q.take(event) {
		return moved{}, isImpossible
	}
	m := moved{step: len(q.schedule)}
	q.held = -1
	q.takeWaiting()
	for n := start + 1; n <= lastStep(f); n++ {
		if n < from || n > max(from, to) {
			q.offer(f.Trace.Steps[n])
		}
	}
	m.schedule = slices.Clip(q.schedule)
	return m, none
}

// A queue is a builder in which events wait until they are possible.
type queue struct {
	builder
	waiting []int
	held    int // the event that is being moved, which waits even if it is possible; -1 if there is none
}

// offer takes the event of a step, or lets it wait, and reports whether it has taken it. It ignores a step
// that did not happen in its own run.
func (q *queue) offer(step engine.Step) bool {
	if !step.Happened() {
		return false
	}
	if !q.takeUnlessHeld(step.Event) {
		q.waiting = append(q.waiting, step.Event)
		return false
	}
	q.takeWaiting()
	return true
}

func (q *queue) takeUnlessHeld(event int) bool { return event != q.held && q.take(event) }

func (q *queue) takeWaiting() {
	for {
		i := slices.IndexFunc(q.waiting, q.takeUnlessHeld)
		if i < 0 {
			return
		}
		q.waiting = slices.Delete(q.waiting, i, i+1)
	}
}

package commentary

import (
	"slices"
	"unicode/utf8"

	"interleave/engine"
	"interleave/engine/render/timeline"
)

// A fold says when a row gives way to the curve, and stands behind "Show 4 more". It is also the value of the
// row's attribute data-fold.
type fold string

const (
	neverFolded  fold = ""
	foldedIfLow  fold = "low" // in a low window
	alwaysFolded fold = "always"
)

// The room below the curve, in lines of text. The rows that must stay may take more.
const (
	linesIfLow = 6
	linesShown = 8
	lineLength = 51 // characters
)

// lastEvents is the number of events at the end of the story that always stay.
const lastEvents = 2

// folds returns the fold of each step that has a row. It does not depend on the step shown, so no row moves while the
// curve grows.
func (com Commentary) folds(c *convergence) map[int]fold {
	rows := com.keyEvents()
	folds := map[int]fold{}
	for _, r := range rows {
		folds[r.step] = alwaysFolded
	}
	lines := 0
	for _, step := range com.essentialSteps(c, rows) {
		if folds[step] == alwaysFolded {
			folds[step] = neverFolded
			lines += com.countLines(rows, step)
		}
	}
	for _, step := range com.tellingSteps(c, rows) {
		if folds[step] != alwaysFolded {
			continue
		}
		lines += com.countLines(rows, step)
		if lines > linesShown {
			break
		}
		folds[step] = neverFolded
		if lines > linesIfLow {
			folds[step] = foldedIfLow
		}
	}
	return folds
}

// countLines estimates the lines that the rows of a step take.
func (com Commentary) countLines(rows []row, step int) (lines int) {
	for _, r := range rows {
		if r.step == step {
			lines += 1 + utf8.RuneCountInString(com.describeRow(r)+com.tag(r))/lineLength
		}
	}
	return lines
}

// essentialSteps returns the steps that always stay: the bug's precondition and its cause, the turning points, the
// step at which the lagging replica catches up, and the last events.
func (com Commentary) essentialSteps(c *convergence, rows []row) []int {
	steps := []int{c.lag.caughtUp, com.unpatchedCause()}
	for _, e := range com.Timeline.Events {
		if e.IsPrecondition || e.Look() != "" {
			steps = append(steps, e.Step)
		}
	}
	events := slices.DeleteFunc(slices.Clone(rows), func(r row) bool { return r.look == "converged" })
	for _, r := range events[max(0, len(events)-lastEvents):] {
		steps = append(steps, r.step)
	}
	return steps
}

// unpatchedCause returns the step of the event that causes the failure of the unpatched run, or -1. It is also -1 if
// this run has another event at that step.
func (com Commentary) unpatchedCause() int {
	unpatched := com.Verdict.Boxes[0].Result
	if unpatched == nil {
		return -1
	}
	own, other := com.extended().Schedule, unpatched.Extended.Schedule
	step := timeline.CauseStep(unpatched.Extended)
	if step < 1 || step > len(own) || own[step-1] != other[step-1] {
		return -1
	}
	return step
}

// tellingSteps returns the steps of all rows, in the order in which they get room. First come those at which a lagging
// replica gains ground, then the faults, and then the rest. Among equals, the later one comes first.
func (com Commentary) tellingSteps(c *convergence, rows []row) []int {
	var gains, faults, others []int
	for _, r := range slices.Backward(rows) {
		gainsGround := r.step >= c.lag.from && slices.ContainsFunc(c.main, func(i int) bool { return changesAt(r.step, c.lines[i]) })
		switch {
		case gainsGround:
			gains = append(gains, r.step)
		case r.step > 0 && com.extended().Trace.Event(r.step).Sign == engine.Fault:
			faults = append(faults, r.step)
		default:
			others = append(others, r.step)
		}
	}
	return slices.Concat(gains, faults, others)
}

// countFolded returns how many of the story's rows have one of the folds.
func (s story) countFolded(folds ...fold) (count int) {
	for _, r := range s.told {
		if slices.Contains(folds, r.fold) {
			count++
		}
	}
	return count
}

// FoldTimeline returns a timeline of the story's run as a page draws it. A run that a page has continued has the key
// events of several runs, so it numbers and labels only those that the story keeps.
func (com Commentary) FoldTimeline(run *timeline.Run) *timeline.Run {
	if com.Result.Address.Display.Continues == "" {
		return run
	}
	c := com.convergence()
	if c == nil {
		return run
	}
	folds := com.folds(c)
	return run.WithPlainDots(func(step int) bool { return folds[step] == alwaysFolded })
}

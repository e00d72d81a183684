package reorder

import (
	"cmp"
	"fmt"

	"interleave/engine/analysis"
	"interleave/engine/sentences"
)

// Explain returns a sentence on why the event of the step from cannot take the place of the step to. It
// returns "" if it can, or if no event happens there.
func Explain(f *analysis.ExtendedRun, from, to int) string {
	if to > lastStep(f) || !f.Trace.Steps[to].Happened() {
		return ""
	}
	_, obstacle := tryMove(f, from, to)
	switch {
	case obstacle == none:
		return ""
	case obstacle == isAwaited:
		return fmt.Sprintf("Step %d needs this event first: %s.", to, caption(f, to))
	case to > from:
		return fmt.Sprintf("This event can no longer happen after step %d: %s.", to, caption(f, to))
	}
	return explainTooEarly(f, from, to)
}

// explainTooEarly says why an event cannot move back to step to. It names the first step in between that the event
// needs. If no single step is needed, it gives the model's reason.
func explainTooEarly(f *analysis.ExtendedRun, from, to int) string {
	for passed := to; passed < from; passed++ {
		if needs(f, from, passed) {
			return fmt.Sprintf("This event needs step %d first: %s.", passed, caption(f, passed))
		}
	}
	// No single step is needed, as when either of two would do.
	_, _, reason := f.Trace.Machine.Step(f.Trace.Steps[to-1].State, f.Trace.Steps[from].Event)
	return fmt.Sprintf("This event cannot happen at step %d: %s.", to, sentences.HumanizeSettings(f.Setup.Scenario(), reason))
}

func caption(f *analysis.ExtendedRun, step int) string {
	return sentences.HumanizeSettings(f.Setup.Scenario(), cmp.Or(f.Trace.KeyEvent(step).Caption, f.Headline(step)))
}

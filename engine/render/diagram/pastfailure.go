package diagram

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/scene"
)

// flagByOutcome is like [Diagram.Judge] for a step of a run. It also leaves nothing red once a wrong answer is gone.
//
// In HDDS-17579, the client's next read replaces the stale one. The run has still failed, but the only properties that
// are violated now describe causes. The model flags their cells, which the failure did not involve.
func flagByOutcome(drawing scene.Scene, f *analysis.ExtendedRun, step int) {
	adjustFlagsToOutcome(drawing, f.OutcomeAt(step))
	if f.OutcomeAt(step) != analysis.Failed || !isWrongAnswerGone(f, step) {
		return
	}
	changeFlags(drawing, func(flag scene.Flag) scene.Flag { return scene.Cause.If(flag == scene.Cause) })
}

// isWrongAnswerGone reports whether the failure by a step was a wrong answer, and only causes are still violated.
func isWrongAnswerGone(f *analysis.ExtendedRun, step int) bool {
	properties := map[string]engine.RuleEnding{}
	if ending := f.Setup.Scenario().Ending; ending != nil {
		_ = engine.CatchPanic(func() { // a panic is reported when the run is analysed
			for _, property := range ending(f.Setup).Rules {
				properties[property.Name] = property
			}
		})
	}
	first := step
	for first > 0 && f.OutcomeAt(first-1) == analysis.Failed {
		first--
	}
	isAnswer := func(v engine.PropertyStatus) bool { return properties[v.Property].IsAnswer }
	isFailure := func(v engine.PropertyStatus) bool { return v.IsRequiredViolation() && !properties[v.Property].IsCause }
	return slices.ContainsFunc(f.Trace.Violations(first), isAnswer) && !slices.ContainsFunc(f.Trace.Violations(step), isFailure)
}

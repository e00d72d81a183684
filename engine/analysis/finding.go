package analysis

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/traceinfo"
)

// traceWithCheckerFinding returns trace with one more verdict at each step, for the violation that
// an external model checker reported with a state graph. Without one, trace is unchanged.
func traceWithCheckerFinding(setup engine.Setup, trace engine.Trace) engine.Trace {
	if traceinfo.Of(setup.Scenario()).Finding == nil {
		return trace
	}
	steps := make([]engine.Step, len(trace.Steps))
	for n := range steps {
		steps[n] = stepWithCheckerFinding(setup, trace, n)
	}
	return engine.Trace{Machine: trace.Machine, Steps: steps}
}

// stepWithCheckerFinding returns step n with one more verdict, for the violation that an external
// model checker reported in a state graph. The verdict is violated where the checker said so, and
// unknown elsewhere, because a graph cannot evaluate the property. Without a finding, the step is
// unchanged.
func stepWithCheckerFinding(setup engine.Setup, trace engine.Trace, n int) engine.Step {
	step := trace.Steps[n]
	finding := traceinfo.Of(setup.Scenario()).Finding
	if finding == nil {
		return step
	}
	property := engine.PropertyStatus{
		Property: cmp.Or(finding.Property, "finding"),
		Title:    finding.Title,
		Kind:     engine.KindAlways,
		Result:   engine.Unknown,
	}
	if isCheckerFindingAt(setup, trace, n) {
		property.Result = engine.Violated
		property.Reason = finding.Reason
	}
	isFinding := func(v engine.PropertyStatus) bool { return v.Property == finding.Property }
	step.Properties = append(slices.DeleteFunc(slices.Clone(step.Properties), isFinding), property)
	return step
}

// isCheckerFindingAt reports whether the violation that an external model checker reported lies
// at step n of trace. The scenario must have such a Finding.
func isCheckerFindingAt(setup engine.Setup, trace engine.Trace, n int) bool {
	property := traceinfo.Of(setup.Scenario()).Finding.Property
	if property == "" {
		return n == trace.Len() && isCounterexample(setup, trace)
	}
	// The step's own verdict would stay "reached" after the run has left the state.
	return slices.ContainsFunc(trace.Machine.Check(trace.Steps[n].State), func(v engine.PropertyStatus) bool {
		return v.Property == property && v.Result == engine.Reached
	})
}

// isCounterexample reports whether the trace is the counterexample that the checker reported, with
// every switch at its default.
func isCounterexample(setup engine.Setup, trace engine.Trace) bool {
	s := setup.Scenario()
	isChanged := func(sw engine.Switch) bool { return !setup.Is(sw.Key, sw.Choices[0].Key) }
	if slices.ContainsFunc(s.Switches, isChanged) {
		return false
	}
	events := trace.Machine.Events()
	return slices.EqualFunc(trace.Steps[1:], s.Run, func(step engine.Step, e engine.Event) bool {
		return events[step.Event].Event == e
	})
}

// withoutBlame returns trace with unknown verdicts at its last step, if the file is cut. The step that violates the
// property may be missing.
func withoutBlame(s *engine.Scenario, trace engine.Trace) engine.Trace {
	if !traceinfo.Of(s).MayLackViolation() {
		return trace
	}
	trace.Steps = slices.Clone(trace.Steps)
	last := &trace.Steps[trace.Len()]
	last.Properties = slices.Clone(last.Properties)
	for i := range last.Properties {
		if v := &last.Properties[i]; v.Result == engine.Violated {
			v.Result = engine.Unknown
			v.Reason = "the file is cut, so the violation may come at a later step"
		}
	}
	return trace
}

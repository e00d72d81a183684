package recorded

import (
	"strings"

	"interleave/engine"
	"interleave/engine/recorded/internal/read"
)

// timeline labels the steps that last wrote the variables which the violated property reads. It looks for these
// writes before the violating step, because that step is named after the failure.
func (m *traceMachine) timeline() engine.Timeline[position] {
	failure := failureName(m.trace)
	if len(m.propertyVariables) == 0 && failure == "" {
		return engine.Timeline[position]{}
	}
	written := map[int32][]string{} // by the state before the step
	for _, name := range m.propertyVariables {
		if step := lastWrite(m.trace, name); step > 0 && !m.hidden[name] {
			written[int32(step-1)] = append(written[int32(step-1)], name)
		}
	}
	return engine.Timeline[position]{KeyEvent: func(t engine.Transition[position]) engine.KeyEvent {
		if failure != "" && int(t.Before.At) == m.trace.StepCount()-1 {
			return engine.KeyEvent{Name: failure, NamesFailure: true}
		}
		if names := written[t.Before.At]; names != nil {
			return engine.KeyEvent{Name: "Writes " + strings.Join(names, ", ")}
		}
		return engine.KeyEvent{}
	}}
}

// failureName returns the label of a failure for which the file names no property, or else "".
func failureName(t *read.ParsedTrace) string {
	switch kind := t.Finding.Kind; {
	case kind == read.Deadlock:
		return "Deadlock"
	case kind == read.Error:
		return t.Tool + " stopped"
	case t.Finding.Property != "" || !t.HasViolation():
		return ""
	case kind == read.Invariant:
		return "Invariant violated"
	case kind == read.Property:
		return "Property violated"
	}
	return "End of trace"
}

// lastWrite returns the last step before the end of a trace that changes a variable, or 0.
func lastWrite(t *read.ParsedTrace, variable string) int {
	for i, v := range t.States[0].Vars {
		for step := t.StepCount() - 1; step > 0 && v.Name == variable; step-- {
			if !t.States[step].Vars[i].Value.Equal(t.States[step-1].Vars[i].Value) {
				return step
			}
		}
	}
	return 0
}

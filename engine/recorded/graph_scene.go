package recorded

import (
	"interleave/engine"
	"interleave/engine/recorded/internal/draw"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/scene"
	"interleave/engine/value"
)

// varsWithoutWrappers returns the variables of a state as they are drawn.
func (m *graphMachine) varsWithoutWrappers(n int) []trace.Var {
	return m.topology.Wrappers.Unpack(m.stateOf(m.shownVersion, n).Vars)
}

// changesBetween returns the unpacked variables that differ between two states. It parses no
// others.
func (m *graphMachine) changesBetween(from, to int) []trace.Change {
	if from < 0 || from == to {
		return nil
	}
	var before, after []trace.Var
	for i, at := range m.shownVersion.variablePositions {
		if at >= 0 && m.shownVersion.Graph.ID(from, at) != m.shownVersion.Graph.ID(to, at) {
			read := func(n int) value.Value { return trace.ParseOrOpaque(m.shownVersion.Graph.Value(n, at)) }
			name := m.sample.States[0].Vars[i].Name
			before = append(before, trace.Var{Name: name, Value: read(from)})
			after = append(after, trace.Var{Name: name, Value: read(to)})
		}
	}
	return trace.ChangedVars(m.topology.Wrappers.Unpack(before), m.topology.Wrappers.Unpack(after))
}

// interpretStep returns who takes a step from a state, and what happens to messages in it.
func (m *graphMachine) interpretStep(action trace.Action, from int, changes []trace.Change) (actor string, transits []engine.Transit) {
	return m.topology.InterpretStep(action, changes, func() []trace.Var { return m.varsWithoutWrappers(from) })
}

// failsAt reports whether a state is the one in which the checker has found a violation.
func (m *graphMachine) failsAt(state int) bool {
	return m.finding != nil && state == m.finding.at[m.shownVersion.key]
}

// processOfEvent returns the process at which an event is offered.
func (m *graphMachine) processOfEvent(h *graphEvent) string {
	if m.topology.Has(h.lane) {
		return h.lane
	}
	return m.topology.ActingProcess(nil, h.action)
}

func (m *graphMachine) drawScene(p *position, c scene.Context) scene.Scene {
	return m.drawer.Scene(p.inRun(c), func(from int) draw.Step {
		_, transits := m.interpretStep(trace.Action{}, from, m.changesBetween(from, int(p.At))) // a scene does not know its event
		return draw.Step{Transits: transits, IsFailure: m.failsAt(int(p.At))}
	})
}

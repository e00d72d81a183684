package recorded

import (
	"interleave/engine"
	"interleave/engine/recorded/internal/draw"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/scene"
	"interleave/engine/value"
)

// varsWithoutWrappers returns the variables of a state as they are drawn.
func (s *graphMachine) varsWithoutWrappers(n int) []trace.Var {
	return s.layout.Wrappers.Unpack(s.stateOf(s.shownVersion, n).Vars)
}

// changesBetween returns the unpacked variables that differ between two states. It parses no
// others.
func (s *graphMachine) changesBetween(from, to int) []trace.Change {
	if from < 0 || from == to {
		return nil
	}
	var before, after []trace.Var
	for i, at := range s.shownVersion.variablePositions {
		if at >= 0 && s.shownVersion.Graph.ID(from, at) != s.shownVersion.Graph.ID(to, at) {
			read := func(n int) value.Value { return trace.ParseOrOpaque(s.shownVersion.Graph.Value(n, at)) }
			name := s.sample.States[0].Vars[i].Name
			before = append(before, trace.Var{Name: name, Value: read(from)})
			after = append(after, trace.Var{Name: name, Value: read(to)})
		}
	}
	return trace.ChangedVars(s.layout.Wrappers.Unpack(before), s.layout.Wrappers.Unpack(after))
}

// interpretStep returns who takes a step from a state, and what happens to messages in it.
func (s *graphMachine) interpretStep(action trace.Action, from int, changes []trace.Change) (actor string, transits []engine.Transit) {
	return s.layout.InterpretStep(action, changes, func() []trace.Var { return s.varsWithoutWrappers(from) })
}

// failsAt reports whether a state is the one in which the checker has found a violation.
func (s *graphMachine) failsAt(state int) bool {
	return s.finding != nil && state == s.finding.at[s.shownVersion.key]
}

// processOfEvent returns the process at which an event is offered.
func (s *graphMachine) processOfEvent(h *graphEvent) string {
	if s.layout.Has(h.lane) {
		return h.lane
	}
	return s.layout.ActingProcess(nil, h.action)
}

func (s *graphMachine) drawScene(p *position, c scene.Context) scene.Scene {
	return s.drawer.Scene(p.inRun(c), func(from int) draw.Step {
		_, transits := s.interpretStep(trace.Action{}, from, s.changesBetween(from, int(p.At))) // a scene does not know its event
		return draw.Step{Transits: transits, IsFailure: s.failsAt(int(p.At))}
	})
}

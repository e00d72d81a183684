package recorded

import (
	"interleave/engine"
	"interleave/engine/scene"
	"interleave/engine/value"
)

// varsWithoutWrappers returns the variables of a state as they are drawn.
func (s *graphMachine) varsWithoutWrappers(n int) []Var {
	return s.layout.wrappers.unpack(s.stateOf(s.shownVersion, n).Vars)
}

// changesBetween returns the unpacked variables that differ between two states. It parses no
// others.
func (s *graphMachine) changesBetween(from, to int) []change {
	if from < 0 || from == to {
		return nil
	}
	var before, after []Var
	for i, at := range s.shownVersion.variablePositions {
		if at >= 0 && s.shownVersion.Graph.ID(from, at) != s.shownVersion.Graph.ID(to, at) {
			read := func(n int) value.Value { return parseOrOpaque(s.shownVersion.Graph.Value(n, at)) }
			name := s.sample.States[0].Vars[i].Name
			before = append(before, Var{name, read(from)})
			after = append(after, Var{name, read(to)})
		}
	}
	return changedVars(s.layout.wrappers.unpack(before), s.layout.wrappers.unpack(after))
}

// interpretStep returns who takes a step from a state, and what happens to messages in it.
func (s *graphMachine) interpretStep(action Action, from int, changes []change) (actor string, transits []engine.Transit) {
	return s.layout.interpretStep(action, changes, func() []Var { return s.varsWithoutWrappers(from) })
}

// failsAt reports whether a state is the one in which the checker has found a violation.
func (s *graphMachine) failsAt(state int) bool {
	return s.finding != nil && state == s.finding.at[s.shownVersion.key]
}

// processOfEvent returns the process at which an event is offered.
func (s *graphMachine) processOfEvent(h *graphEvent) string {
	if s.layout.has(h.lane) {
		return h.lane
	}
	return s.layout.actingProcess(nil, h.action)
}

func (s *graphMachine) drawScene(p *position, c scene.Context) scene.Scene {
	return s.drawer.scene(p.inRun(c), func(from int) stepFacts {
		_, transits := s.interpretStep(Action{}, from, s.changesBetween(from, int(p.At))) // a scene does not know its event
		return stepFacts{transits: transits, isFailure: s.failsAt(int(p.At))}
	})
}

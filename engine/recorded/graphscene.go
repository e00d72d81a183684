package recorded

import (
	"interleave/engine/scene"
	"interleave/engine/value"
)

// unpacked returns the variables of a state as they are drawn.
func (s *stroll) unpacked(n int) []Var { return s.cast.wrappers.unpack(s.state(s.in, n).Vars) }

// changes returns the unpacked variables that differ between two states. It parses no others.
func (s *stroll) changes(from, to int) []change {
	if from < 0 || from == to {
		return nil
	}
	var before, after []Var
	for i, at := range s.in.at {
		if at >= 0 && s.in.Graph.ID(from, at) != s.in.Graph.ID(to, at) {
			read := func(n int) value.Value { return parsed(s.in.Graph.Value(n, at)) }
			name := s.sample.States[0].Vars[i].Name
			before, after = append(before, Var{name, read(from)}), append(after, Var{name, read(to)})
		}
	}
	return changedVars(s.cast.wrappers.unpack(before), s.cast.wrappers.unpack(after))
}

// nodeOf returns the process at which an event is offered.
func (s *stroll) nodeOf(h *happening) string {
	if s.cast.has(h.lane) {
		return h.lane
	}
	return s.cast.acting(nil, h.action)
}

func (s *stroll) scene(p *position, c scene.Context) scene.Scene {
	d := drawing{cast: s.cast, hidden: s.hidden, after: s.unpacked(int(p.At)), step: c.Step, log: logChanges(s.cast, c, s.changes)}
	d.before = d.after
	if from := stateBefore(p, c); from >= 0 && from != int(p.At) {
		d.before = s.unpacked(from)
	}
	return d.scene()
}

package stage

import (
	"slices"

	"interleave/engine"
)

// addArrows draws the arrows of the scene like messages that have not arrived.
func (s *Stage) addArrows() {
	for _, a := range s.Scene.Arrows {
		if slices.ContainsFunc(s.messages, func(m engine.Message) bool { return m.From == a.From && m.To == a.To }) {
			continue
		}
		if s.pending == nil {
			s.pending = map[[2]string]bool{}
		}
		s.messages = append(slices.Clip(s.messages), engine.Message{From: a.From, To: a.To, Text: a.Text})
		s.pending[[2]string{a.From, a.To}] = true
	}
}

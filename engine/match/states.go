package match

import (
	"slices"

	"interleave/engine"
)

// states are those of a machine that a search has come to, numbered, with what
// each event writes. Each event is tried once in each state.
type states struct {
	lines   *Lines
	machine engine.Machine
	cursor  engine.Cursor
	all     []engine.State
	ids     map[engine.State]int32
	steps   [][]step // of each state; nil: it was not asked for
	guided  map[int32][]step
	read    map[engine.LogLine][]line
	events  []int
}

// step is an event that can happen in a state.
type step struct {
	event int
	next  int32
	lines []line // those that the logs would have
}

// line is one that the model writes and that a log should have.
type line struct {
	said
	id    int32
	track int
	text  string
}

func newStates(l *Lines, m engine.Machine) *states {
	s := &states{
		lines: l, machine: m, cursor: engine.NewCursor(m),
		ids: map[engine.State]int32{}, guided: map[int32][]step{}, read: map[engine.LogLine][]line{},
	}
	s.number(m.Start())
	return s
}

func (s *states) number(state engine.State) int32 {
	n, known := s.ids[state]
	if !known {
		n = int32(len(s.all))
		s.ids[state] = n
		s.all, s.steps = append(s.all, state), append(s.steps, nil)
	}
	return n
}

// from returns what can happen in a state.
func (s *states) from(n int32) []step {
	if s.steps[n] == nil {
		s.cursor.Reset(s.all[n])
		s.events = s.cursor.Enabled(s.events[:0])
		found := make([]step, len(s.events))
		for i, event := range s.events {
			found[i] = s.step(n, event)
		}
		s.steps[n] = found
	}
	return s.steps[n]
}

func (s *states) step(n int32, event int) step {
	next, effects, _ := s.machine.Step(s.all[n], event)
	one := step{event: event, next: s.number(next)}
	for _, written := range effects.Log {
		lines, known := s.read[written]
		if !known {
			lines = s.lines.expect(written)
			s.read[written] = lines
		}
		one.lines = append(one.lines, lines...)
	}
	return one
}

// guide notes the steps of a schedule, all of whose events happen.
func (s *states) guide(schedule engine.Schedule) {
	var n int32
	for _, name := range schedule {
		event, _ := s.machine.Find(string(name))
		one := s.step(n, event)
		if !slices.ContainsFunc(s.guided[n], func(known step) bool { return known.event == event }) {
			s.guided[n] = append(s.guided[n], one)
		}
		n = one.next
	}
}

// expect returns a line of the model for each track that would have it. A track has none of a level
// that its log lacks, or that its release does not write.
func (l *Lines) expect(written engine.LogLine) []line {
	if written.Level == engine.Note {
		return nil
	}
	s, ok := l.forms.model(written.Class, string(written.Level), written.Text)
	var all []line
	for i, t := range l.tracks {
		if ok && t.plays == written.Component && t.shows[s.form] {
			all = append(all, line{said: s, id: l.number(s), track: i, text: written.Text})
		}
	}
	return all
}

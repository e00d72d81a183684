package match

import (
	"slices"

	"interleave/engine"
)

// stateTable numbers the states of a machine that a search has reached, and keeps the lines that
// each event writes. Each event is tried once in each state.
type stateTable struct {
	lines   *Lines
	machine engine.Machine
	cursor  engine.Cursor
	states  []engine.State
	ids     map[engine.State]int32
	steps   [][]step // by state; nil until stepsFrom has computed them
	guided  map[int32][]step
	read    map[engine.LogLine][]modelLine
	events  []int
}

// step is an event that can happen in a state.
type step struct {
	event int
	next  int32
	lines []modelLine // the lines that it writes, as far as the given logs should have them
}

// modelLine is a line that the model writes and that a log should have.
type modelLine struct {
	parsedLine
	id    int32
	track int
	text  string
}

func newStateTable(l *Lines, m engine.Machine) *stateTable {
	s := &stateTable{
		lines:   l,
		machine: m,
		cursor:  engine.NewCursor(m),
		ids:     map[engine.State]int32{},
		guided:  map[int32][]step{},
		read:    map[engine.LogLine][]modelLine{},
	}
	s.stateID(m.Start())
	return s
}

func (s *stateTable) stateID(state engine.State) int32 {
	n, known := s.ids[state]
	if !known {
		n = int32(len(s.states))
		s.ids[state] = n
		s.states = append(s.states, state)
		s.steps = append(s.steps, nil)
	}
	return n
}

// stepsFrom returns a step for each event that can happen in state n.
func (s *stateTable) stepsFrom(n int32) []step {
	if s.steps[n] == nil {
		s.cursor.Reset(s.states[n])
		s.events = s.cursor.Enabled(s.events[:0])
		found := make([]step, len(s.events))
		for i, event := range s.events {
			found[i] = s.takeStep(n, event)
		}
		s.steps[n] = found
	}
	return s.steps[n]
}

func (s *stateTable) takeStep(n int32, event int) step {
	next, effects, _ := s.machine.Step(s.states[n], event)
	one := step{event: event, next: s.stateID(next)}
	for _, written := range effects.Log {
		lines, known := s.read[written]
		if !known {
			lines = s.lines.expectedLines(written)
			s.read[written] = lines
		}
		one.lines = append(one.lines, lines...)
	}
	return one
}

// addKnownRun records the steps of a schedule as those that a search follows beyond its beam.
// All its events must be able to happen.
func (s *stateTable) addKnownRun(schedule engine.Schedule) {
	var n int32
	for _, name := range schedule {
		event, _ := s.machine.Find(string(name))
		one := s.takeStep(n, event)
		if !slices.ContainsFunc(s.guided[n], func(known step) bool { return known.event == event }) {
			s.guided[n] = append(s.guided[n], one)
		}
		n = one.next
	}
}

// expectedLines returns a line that the model writes, once for each track that should have it. A track should not
// have the line if its log lacks the line's level, or if its release does not write the line.
func (l *Lines) expectedLines(written engine.LogLine) []modelLine {
	if written.Level == engine.Note {
		return nil
	}
	s, ok := l.forms.parseModelLine(written.Class, string(written.Level), written.Text)
	var all []modelLine
	for i, t := range l.tracks {
		if ok && t.plays == written.Component && t.showsForm[s.form] {
			all = append(all, modelLine{parsedLine: s, id: l.lineID(s), track: i, text: written.Text})
		}
	}
	return all
}

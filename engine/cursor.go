package engine

import "interleave/engine/statespace"

// Cursor is one state of a machine, which events change in place. It calls guards, effects and
// properties as a search does: without building text, and without allocation. It is not safe for
// concurrent use.
//
// Events are numbered as in [Machine.Events], and properties as in [Machine.Check]. A panic of the
// model is passed on as it is.
type Cursor interface {
	// Reset moves the cursor to a state.
	Reset(State)
	// State returns the current state.
	State() State
	// Enabled appends the events that can happen, in declaration order.
	Enabled(events []int) []int
	// Allows reports whether an event can happen. The event must exist in the setup.
	Allows(event int) bool
	// Do applies an event. The caller must have checked that it can happen.
	Do(event int)
	// Fails reports whether a property does not hold in the current state.
	Fails(property int) bool
	// Mark remembers the current state.
	Mark()
	// AtMark reports whether the current state equals the remembered one.
	AtMark() bool
}

// NewCursor returns a cursor at the start of a machine that comes from [Compile], or wraps one.
func NewCursor(m Machine) Cursor {
	s := m.Space(m.Start(), statespace.Limits{})
	defer s.Free()
	return s.(interface{ cursor() Cursor }).cursor()
}

type cursor[S comparable] struct {
	state, mark S
	space       *space[S]      // used only for its events and its filter; its states are freed
	steps       []spaceStep[S] // indexed by event number
	properties  []Property[S]
	candidates  []uint16
}

func (s *space[S]) cursor() Cursor {
	c := &cursor[S]{
		state:      *s.found.At(0),
		space:      s,
		steps:      make([]spaceStep[S], len(s.machine.steps)),
		properties: s.machine.model.Properties,
		candidates: make([]uint16, len(s.steps)),
	}
	for _, step := range s.steps {
		c.steps[step.event] = step
	}
	return c
}

func (c *cursor[S]) Reset(s State) { c.state = s.(S) }
func (c *cursor[S]) State() State  { return c.state }
func (c *cursor[S]) Mark()         { c.mark = c.state }
func (c *cursor[S]) AtMark() bool  { return c.state == c.mark }

func (c *cursor[S]) Enabled(events []int) []int {
	for _, i := range c.space.candidateEvents(&c.state, c.candidates) {
		if step := &c.space.steps[i]; step.unless(&c.state, step.at).Well() {
			events = append(events, step.event)
		}
	}
	return events
}

func (c *cursor[S]) Allows(event int) bool {
	step := &c.steps[event]
	return step.unless(&c.state, step.at).Well()
}

func (c *cursor[S]) Do(event int) {
	step := &c.steps[event]
	step.do(&c.state, step.at, nil)
}

func (c *cursor[S]) Fails(property int) bool { return !c.properties[property].Fails(&c.state).Well() }

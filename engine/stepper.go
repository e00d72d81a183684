package engine

// Quiet applies events without building reasons, log lines or other text, which is many times
// faster than [Machine.Step]. It is not safe for concurrent use.
type Quiet interface {
	// Next returns the state after an event, and false if the event cannot happen.
	Next(s State, event int) (State, bool)
	// Successors calls yield for each of the given events that can happen, with the state that it
	// leads to. It stops when yield returns false. yield must not use the Quiet.
	Successors(s State, events []int, yield func(event int, next State) bool)
	// Failing returns a mask in which bit i is set if property i does not hold. It covers the first
	// 64 properties.
	Failing(s State) uint64
}

// NewQuiet returns a [Quiet], which applies the events of m without building any text, for speed. It
// is not safe for concurrent use.
func NewQuiet(m Machine) Quiet {
	if c, ok := m.(interface{ newQuiet() Quiet }); ok {
		return c.newQuiet()
	}
	return fallbackQuiet{m}
}

// compiledQuiet is the [Quiet] of a compiled model. It reuses the states that it passes to the
// model, to avoid allocations.
type compiledQuiet[S comparable] struct {
	machine  *compiled[S] // not embedded, or each model would compile a wrapper for every method
	from, to S
}

func (c *compiled[S]) newQuiet() Quiet { return &compiledQuiet[S]{machine: c} }

func (q *compiledQuiet[S]) Next(s State, event int) (next State, ok bool) {
	next = s
	q.Successors(s, []int{event}, func(_ int, to State) bool {
		next = to
		ok = true
		return false
	})
	return next, ok
}

func (q *compiledQuiet[S]) Successors(s State, events []int, yield func(int, State) bool) {
	q.from = s.(S)
	for _, e := range events {
		step := &q.machine.steps[e]
		if q.machine.events[e].Absent != "" || !step.action.Unless(&q.from, step.at).Well() {
			continue
		}
		q.to = q.from
		step.action.Do(&q.to, step.at, nil)
		if !yield(e, q.to) {
			return
		}
	}
}

func (q *compiledQuiet[S]) Failing(s State) (failing uint64) {
	q.from = s.(S)
	properties := q.machine.model.Properties
	for i := range properties {
		if !properties[i].Fails(&q.from).Well() {
			failing |= 1 << i
		}
	}
	return failing
}

// fallbackQuiet serves machines that are not compiled from a [Model].
type fallbackQuiet struct{ Machine }

func (q fallbackQuiet) Next(s State, event int) (State, bool) {
	next, _, reason := q.Step(s, event)
	return next, reason == ""
}

func (q fallbackQuiet) Successors(s State, events []int, yield func(int, State) bool) {
	for _, e := range events {
		if next, ok := q.Next(s, e); ok && !yield(e, next) {
			return
		}
	}
}

func (q fallbackQuiet) Failing(s State) (failing uint64) {
	for i, v := range q.Check(s) {
		if v.Reason != "" {
			failing |= 1 << i
		}
	}
	return failing
}

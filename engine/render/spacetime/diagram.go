// Package spacetime draws a run: a lane for each component, a column for each step,
// an arrow for whatever goes from one component to another, and under them a row for
// each property. Pages and exports draw the same diagram. On a page it lies under a list of
// links, which takes the keyboard and which a screen reader can read.
package spacetime

import (
	"cmp"
	"slices"

	"interleave/engine"
)

// Diagram holds a part of a run, ready to be drawn.
type Diagram struct {
	Lanes []string // components, the first one on top
	Steps []Step   // one after the other
	Rows  []Row    // properties, those that are violated in the run first
	At    int      // the step that is shown; what comes after it is ahead
	// Loop is an earlier step whose state equals the run's last state, or -1 if the run does not end in a loop.
	Loop int
	Last int // the last step of the run

	Flights []Flight // messages that take time; the others are the Arrows of their steps
}

// Step is a column.
type Step struct {
	N                 int
	Lane              int // of the component whose event it is
	Brief             string
	Sign              engine.Sign
	Missed, Violating bool // the event did not happen; it violates a property
	Arrows            []Arrow
	Forks             int // branches that leave the run after it
}

// Arrow is everything that goes from one lane to another in a step.
type Arrow struct {
	From, To int
	Texts    []string
}

// Row is a property, with what became of it from step to step.
type Row struct {
	Title string
	Spans []Span
}

// Span is an outcome that lasts from one step to another, both included.
type Span struct {
	From, To int
	Outcome  engine.Outcome
	Optional bool
}

// Of returns the diagram of the steps of a trace between from and to, both included, with at as the
// step that is shown. forks counts the branches that leave after each step.
func Of(components []engine.Component, t engine.Trace, at, from, to int, forks map[int]int) Diagram {
	return newDiagram(components, t, at, from, to, forks, func() bool { return false })
}

// OfWholeRun is like [Of] for all steps of a trace. The diagram is incomplete if hasStopped ever returns true.
func OfWholeRun(components []engine.Component, t engine.Trace, at int, hasStopped func() bool) Diagram {
	return newDiagram(components, t, at, 1, t.Len(), nil, hasStopped)
}

func newDiagram(components []engine.Component, t engine.Trace, at, from, to int, forks map[int]int, hasStopped func() bool) Diagram {
	d := Diagram{Lanes: laneComponents(components, t), At: at, Loop: findLoopStart(t), Last: t.Len()}
	for n := max(1, from); n <= to; n++ {
		if hasStopped() {
			return d
		}
		e := t.Event(n)
		s := t.Steps[n]
		step := Step{
			N:      n,
			Lane:   slices.Index(d.Lanes, e.Component),
			Brief:  t.Words(n).InDiagram(),
			Sign:   e.Sign,
			Missed: !s.Happened(),
			Forks:  forks[n],
		}
		step.Violating = slices.ContainsFunc(t.Breaks(n), engine.PropertyStatus.IsRequiredViolation)
		for _, p := range t.MessageEvents(n) {
			if p.Phase == engine.Delivered && p.From != "" && p.To != "" {
				step.addMessage(slices.Index(d.Lanes, p.From), slices.Index(d.Lanes, p.To), p.Label)
			}
		}
		d.Steps = append(d.Steps, step)
	}
	d.Rows = propertyRows(t, max(1, from), to)
	d.Flights = flightsBetween(t, d.Lanes, max(1, from), to)
	for i, lane := range d.Lanes {
		for _, c := range components {
			if c.Key == lane {
				d.Lanes[i] = cmp.Or(c.Title, c.Key)
			}
		}
	}
	return d
}

// addMessage adds a message to the arrow that goes its way.
func (s *Step) addMessage(from, to int, text string) {
	for i, a := range s.Arrows {
		if a.From == from && a.To == to {
			s.Arrows[i].Texts = append(a.Texts, text)
			return
		}
	}
	s.Arrows = append(s.Arrows, Arrow{from, to, []string{text}})
}

// laneComponents returns the components that have events in this setup or take part in the run, in
// the scenario's order. Participants that are no components come last.
func laneComponents(components []engine.Component, t engine.Trace) []string {
	has := map[string]bool{}
	for _, e := range t.Machine.Events() {
		has[e.Component] = has[e.Component] || e.Absent == ""
	}
	var others []string
	take := func(name string) {
		if !has[name] && !slices.ContainsFunc(components, func(c engine.Component) bool { return c.Key == name }) {
			others = append(others, name)
		}
		has[name] = true
	}
	for n := 1; n <= t.Len(); n++ {
		take(t.Event(n).Component)
		for _, m := range t.Steps[n].Effects.Messages {
			take(m.From)
			take(m.To)
		}
		for _, m := range t.Steps[n].Effects.Transits {
			for _, end := range []string{m.From, m.To} {
				if end != "" {
					take(end)
				}
			}
		}
	}
	var all []string
	for _, c := range components {
		if has[c.Key] {
			all = append(all, c.Key)
		}
	}
	return append(all, others...)
}

// findLoopStart returns the latest step after which the run was in its final state and then left
// it, or -1.
func findLoopStart(t engine.Trace) int {
	last := t.Steps[t.Len()].State
	away := false
	for n := t.Len() - 1; n >= 0; n-- {
		same := t.Steps[n].State == last
		if same && away {
			return n
		}
		away = away || !same
	}
	return -1
}

// propertyRows returns a row for each property that a step can say something about. Those that
// are violated in the run come first, the earliest on top, so that no window hides them.
func propertyRows(t engine.Trace, from, to int) []Row {
	type row struct {
		Row
		first int // step at which it is first violated
	}
	var all []row
	for i, v := range t.Steps[0].Properties {
		if v.Kind == engine.KindEventually && t.Steps[t.Len()].Properties[i].Result != engine.Violated {
			continue
		}
		r := row{Row{Title: v.Title}, t.Len() + 1}
		for n, s := range t.Steps {
			if s.Properties[i].IsRequiredViolation() {
				r.first = n
				break
			}
		}
		for n := from; n <= to; n++ {
			r.addOutcome(n, t.Steps[n].Properties[i])
		}
		all = append(all, r)
	}
	slices.SortStableFunc(all, func(a, b row) int { return a.first - b.first })
	rows := make([]Row, len(all))
	for i, r := range all {
		rows[i] = r.Row
	}
	return rows
}

// addOutcome extends the row by the outcome of step n, which must be the next one.
func (r *Row) addOutcome(n int, v engine.PropertyStatus) {
	if i := len(r.Spans) - 1; i >= 0 && r.Spans[i].Outcome == v.Result && r.Spans[i].Optional == v.Optional {
		r.Spans[i].To = n
		return
	}
	r.Spans = append(r.Spans, Span{n, n, v.Result, v.Optional})
}

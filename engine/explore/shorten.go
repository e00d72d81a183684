package explore

import (
	"context"
	"fmt"
	"math"

	"interleave/engine"
)

// Shortened is the result of [Shorten].
type Shortened struct {
	// Schedule still violates the property at its last event, and no single event can be removed from
	// it.
	Schedule engine.Schedule
	// Shortest is a globally shortest counterexample, if the search found one that is shorter than
	// Schedule. It may have nothing in common with Schedule.
	Shortest engine.Schedule
	// Least is true if the search proved that no schedule is shorter than Schedule.
	Least bool
}

// Shorten minimizes a schedule that violates a property, or meets a reachable-property, from the
// machine's start. It drops the events that cannot happen, removes more by delta debugging (Zeller
// and Hildebrandt's ddmin), and then searches for an even shorter schedule. It returns an error if
// the property or an event is unknown, if the schedule does not violate or meet the property, or if
// the model panics in the search.
func Shorten(ctx context.Context, m engine.Machine, schedule engine.Schedule, property string, o Options) (Shortened, error) {
	tester, err := newScheduleTester(m, property)
	if err != nil {
		return Shortened{}, err
	}
	var events []int
	for _, e := range schedule {
		n, known := m.Find(string(e))
		if !known {
			return Shortened{}, fmt.Errorf("there is no event %q", string(e))
		}
		events = append(events, n)
	}
	events, ok := tester.replayUntilDecided(events)
	if !ok {
		return Shortened{}, fmt.Errorf("the run does not decide %s", property)
	}
	events = (&trimmer{tester.replayUntilDecided, math.MaxInt}).minimize(events)
	short := Shortened{Schedule: make(engine.Schedule, len(events))}
	for i, e := range events {
		short.Schedule[i] = m.Events()[e].Event
	}
	if len(events) <= 1 { // only the empty schedule could be shorter, and the replay has already tried it
		short.Least = true
		return short, nil
	}
	o.From = nil
	o.MaxDepth = len(events) - 1
	if tester.isLiveness { // a depth limit would hide where schedules end
		o.MaxDepth = 0
	}
	r := Search(ctx, m, o)
	if r.Panic != nil {
		return Shortened{}, r.Panic
	}
	a := r.Answers[tester.property]
	if a.HasSchedule() && len(a.Schedule) < len(events) {
		short.Shortest = a.Schedule
	}
	short.Least = !a.HasSchedule() && (r.Complete || r.Limit == DepthLimit)
	return short, nil
}

// A scheduleTester replays schedules to see whether they still decide a property.
type scheduleTester struct {
	machine    engine.Machine
	property   int
	isLiveness bool // only a whole run decides the property, not a single state
}

func newScheduleTester(m engine.Machine, property string) (scheduleTester, error) {
	for i, v := range m.Check(m.Start()) {
		if v.Property == property {
			return scheduleTester{m, i, v.Kind == engine.KindEventually}, nil
		}
	}
	return scheduleTester{}, fmt.Errorf("there is no property %q in this setup", property)
}

// replayUntilDecided replays events and returns those that happened, up to the first state that
// violates t's property or meets a reachable-property. ok is false if there is no such state. An
// eventually-property is judged only at the end of the run.
func (t scheduleTester) replayUntilDecided(events []int) (happened []int, ok bool) {
	if t.isLiveness {
		return t.replayForLiveness(events)
	}
	happened = []int{}
	s := t.machine.Start()
	if t.isDecidedIn(s) {
		return happened, true
	}
	for _, e := range events {
		next, _, reason := t.machine.Step(s, e)
		if reason != "" {
			continue
		}
		s = next
		happened = append(happened, e)
		if t.isDecidedIn(s) {
			return happened, true
		}
	}
	return nil, false
}

// replayForLiveness replays all events and returns those that happened. ok reports whether the run,
// judged as complete, violates t's eventually-property.
func (t scheduleTester) replayForLiveness(events []int) (happened []int, ok bool) {
	schedule := make(engine.Schedule, len(events))
	for i, e := range events {
		schedule[i] = t.machine.Events()[e].Event
	}
	trace := engine.Replay(t.machine, schedule).Finalized()
	happened = []int{}
	for _, s := range trace.Steps[1:] {
		if s.Happened() {
			happened = append(happened, s.Event)
		}
	}
	return happened, trace.Steps[trace.Len()].Properties[t.property].Result == engine.Violated
}

func (t scheduleTester) isDecidedIn(s engine.State) bool {
	o := t.machine.Check(s)[t.property].Result
	return o == engine.Violated || o == engine.Reached
}

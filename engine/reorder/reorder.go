// Package reorder replays a run in another order: with the two events of its race swapped, or with one
// event at each moment.
package reorder

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/analysis"
)

// maxInsertedEvents bounds the events that are taken from Race.First, and again from Race.Then.
const maxInsertedEvents = 60

// Alternative is an order of a run's events that avoids its failure.
type Alternative struct {
	engine.Race
	RivalStep int             // the step at which the rival happens in the failing run or its tail, or 0
	Schedule  engine.Schedule // the same as the failing run before Race.Step, and reordered from there
}

// Find returns an order of events that avoids a violation of property. failure is the step of f that violates it.
// Find returns false unless the scenario names a race, the other order has no failure, and the tail of that order
// does not violate the property either.
func Find(backend analysis.Backend, f *analysis.ExtendedRun, property string, failure int) (Alternative, bool) {
	declare := f.Setup.Scenario().Race
	if declare == nil || failure <= 0 {
		return Alternative{}, false
	}
	race := declare(engine.Moment{Trace: f.Trace, Step: failure, Rule: property, Harm: failure, Acts: f.Landmarks.Acts})
	if race.Step <= 0 || race.Step > failure {
		return Alternative{}, false
	}
	schedule, ok := swap(f, race, failure)
	if !ok || !avoids(backend.Extend(f.Setup, schedule), property) {
		return Alternative{}, false
	}
	other := Alternative{Race: race, Schedule: schedule}
	for n := race.Step + 1; n <= f.Trace.Len() && other.RivalStep == 0; n++ {
		if step := &f.Trace.Steps[n]; step.Happened() && isRival(race, &f.Trace.Machine.Events()[step.Event], step.State) {
			other.RivalStep = n
		}
	}
	return other, true
}

func avoids(f *analysis.ExtendedRun, property string) bool {
	for n := range f.Trace.Steps {
		if slices.ContainsFunc(f.Trace.Violations(n), func(v engine.PropertyStatus) bool { return v.Property == property }) {
			return false
		}
	}
	hasKnownEnd := f.Stop == analysis.AtRest || f.Stop == analysis.InLoop
	failsInOwnSteps := 0 <= f.Landmarks.Failure && f.Landmarks.Failure <= f.StepsBeforeTail
	return hasKnownEnd && !failsInOwnSteps
}

// swap returns the run up to its failure, reordered so that the rival event comes before the race's step. It drops
// the events that are then no longer possible. It returns false if the rival cannot come first.
func swap(f *analysis.ExtendedRun, race engine.Race, failure int) (engine.Schedule, bool) {
	start := race.Step - 1
	b := newBuilder(f, start)
	if !b.takeUntil(race.First, func(e *engine.EventInfo) bool { return isRival(race, e, b.state) }) {
		return nil, false
	}
	moved := slices.Clone(b.schedule[start:])
	for n := race.Step; n <= failure; n++ {
		if i := slices.Index(moved, f.Schedule[n-1]); i >= 0 && n > race.Step {
			moved = slices.Delete(moved, i, i+1)
		} else {
			b.take(f.Trace.Steps[n].Event)
		}
	}
	b.takeUntil(race.Then, func(*engine.EventInfo) bool { return false })
	return slices.Clip(b.schedule), true
}

func isRival(race engine.Race, e *engine.EventInfo, after engine.State) bool {
	if race.Rival != "" && !matches(e, race.Rival) {
		return false
	}
	return race.Until == nil || race.Until(after)
}

func matches(e *engine.EventInfo, name string) bool {
	if e.Code == name {
		return true
	}
	rest, ok := strings.CutPrefix(string(e.Event), name)
	return ok && (rest == "" || rest[0] == ':')
}

// builder extends a schedule by events that are possible.
type builder struct {
	quiet    engine.Quiet
	events   []engine.EventInfo
	state    engine.State
	schedule engine.Schedule
}

// newBuilder returns a builder that goes on from a step of f.
func newBuilder(f *analysis.ExtendedRun, step int) builder {
	m := f.Trace.Machine
	return builder{engine.NewQuiet(m), m.Events(), f.Trace.Steps[step].State, slices.Clone(f.Schedule[:step])}
}

func (b *builder) take(event int) (ok bool) {
	b.state, ok = b.quiet.Next(b.state, event)
	if ok {
		b.schedule = append(b.schedule, b.events[event].Event)
	}
	return ok
}

// takeUntil repeatedly takes the first of the named events that is possible. It returns true once isDone accepts an
// event that it has taken. It returns false if no event is possible, or after maxInsertedEvents events.
func (b *builder) takeUntil(names []string, isDone func(*engine.EventInfo) bool) bool {
	var candidates []int
	for _, name := range names {
		for i := range b.events {
			if b.events[i].Absent == "" && matches(&b.events[i], name) {
				candidates = append(candidates, i)
			}
		}
	}
	for range maxInsertedEvents {
		taken := slices.IndexFunc(candidates, b.take) // this takes the first candidate that is possible
		if taken < 0 {
			return false
		}
		if isDone(&b.events[candidates[taken]]) {
			return true
		}
	}
	return false
}

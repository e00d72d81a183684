package explore

import (
	"context"
	"slices"
	"sync/atomic"

	"interleave/engine"
)

// answerAll returns an answer for every property, in declaration order. r is the result of finding
// the states. If a limit or ctx cuts an answer short, that is recorded in r.
func (s *search) answerAll(ctx context.Context, r *Result) []PropertyResult {
	answers := make([]PropertyResult, len(s.properties))
	var eventually []int
	for i, v := range s.properties {
		answers[i] = unknownAnswer(v)
		if v.Kind == engine.KindEventually {
			eventually = append(eventually, i)
		} else {
			s.answerStateProperty(r, i, &answers[i])
		}
	}
	s.answerInParallel(r, eventually, func(r *Result, property int) { s.answerLivenessProperty(ctx, r, property, &answers[property]) })
	return answers
}

// answerInParallel calls the given function for each of the properties, on as many threads as the
// memory limit allows. Each call gets its own copy of r. The first copy whose Ended has changed,
// because a limit or ctx stopped the call, supplies r.Ended and r.Limit.
func (s *search) answerInParallel(r *Result, properties []int, answer func(r *Result, property int)) {
	room := (s.options.MaxMemory - s.space.Bytes()) / (livenessBytesPerState * int64(max(1, r.States)))
	threads := max(1, min(s.threads, len(properties), int(room)))
	results := make([]Result, len(properties))
	panics := make([]*engine.Panic, len(properties))
	var next atomic.Int64
	inParallel(threads, func(int, int) {
		for i := int(next.Add(1)) - 1; i < len(properties); i = int(next.Add(1)) - 1 {
			results[i] = *r
			panics[i] = engine.CatchPanic(func() { answer(&results[i], properties[i]) })
		}
	})
	before := r.Ended
	for i, f := range panics {
		if f != nil {
			panic(f)
		}
		if r.Ended == before {
			r.Ended = results[i].Ended
			r.Limit = results[i].Limit
		}
	}
}

// answerStateProperty fills in a for an always- or a reachable-property, from the first state found
// that violates or meets it. Without such a state, the verdict stays unknown unless r is complete.
func (s *search) answerStateProperty(r *Result, property int, a *PropertyResult) {
	count := s.total.Properties[property]
	a.States = count.States
	found := engine.Violated
	none := engine.Holds
	if a.Kind == engine.KindReachable {
		found = engine.Reached
		none = engine.NotReached
	}
	switch {
	case count.First >= 0:
		a.Verdict = found
		a.Schedule = s.scheduleTo(count.First)
		a.Reason = s.violationReasonAt(count.First, property)
	case r.Complete:
		a.Verdict = none
	}
}

// violationReasonAt returns why a property fails in state n.
func (s *search) violationReasonAt(n, property int) string {
	defer func() { // only this call formats the reason, so it may panic although the search did not
		if f := engine.PanicFrom(recover()); f != nil {
			f.Number = n
			panic(f)
		}
	}()
	return s.machine.Check(s.space.State(n))[property].Reason
}

// scheduleTo returns a shortest schedule from the first state to state n.
func (s *search) scheduleTo(n int) engine.Schedule {
	events := []int{}
	for n > 0 {
		var event int
		n, event = s.space.Parent(n)
		events = append(events, event)
	}
	slices.Reverse(events)
	return s.toSchedule(events)
}

func (s *search) toSchedule(events []int) engine.Schedule {
	schedule := make(engine.Schedule, len(events))
	for i, e := range events {
		schedule[i] = s.machine.Events()[e].Event
	}
	return schedule
}

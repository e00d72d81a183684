package explore

import (
	"context"
	"slices"
	"sync/atomic"

	"interleave/engine"
)

// answers judges every property, in declaration order.
func (s *search) answers(ctx context.Context, r *Result) []Answer {
	answers := make([]Answer, len(s.properties))
	var eventually []int
	for i, v := range s.properties {
		answers[i] = unknownAnswer(v)
		if v.Kind == engine.KindEventually {
			eventually = append(eventually, i)
		} else {
			s.counted(r, i, &answers[i])
		}
	}
	s.beside(r, eventually, func(r *Result, property int) { s.eventually(ctx, r, property, &answers[property]) })
	return answers
}

// beside answers properties on the search's threads, as many at a time as its memory has
// room for. Each has a result of its own; what ends the first one, in their order, ends the
// search.
func (s *search) beside(r *Result, properties []int, answer func(r *Result, property int)) {
	room := (s.options.MaxMemory - s.space.Bytes()) / (unmetBytes * int64(max(1, r.States)))
	threads := max(1, min(s.threads, len(properties), int(room)))
	results, failures := make([]Result, len(properties)), make([]*engine.Failure, len(properties))
	var next atomic.Int64
	together(threads, func(int, int) {
		for i := int(next.Add(1)) - 1; i < len(properties); i = int(next.Add(1)) - 1 {
			results[i] = *r
			failures[i] = engine.Contain(func() { answer(&results[i], properties[i]) })
		}
	})
	before := r.Ended
	for i, f := range failures {
		if f != nil {
			panic(f)
		}
		if r.Ended == before {
			r.Ended, r.Bound = results[i].Ended, results[i].Bound
		}
	}
}

// counted answers an always- or a reachable-property by the first state that
// decides it.
func (s *search) counted(r *Result, property int, a *Answer) {
	count := s.total.Properties[property]
	a.States = count.States
	found, none := engine.Broken, engine.Holds
	if a.Kind == engine.KindReachable {
		found, none = engine.Reached, engine.NotReached
	}
	switch {
	case count.First >= 0:
		a.Verdict, a.Schedule = found, s.way(count.First)
		a.Reason = s.reason(count.First, property)
	case r.Complete:
		a.Verdict = none
	}
}

// reason is what a property says of a state.
func (s *search) reason(n, property int) string {
	defer func() { // a reason is worded only here, so it may fail where its property did not
		if f := engine.Failed(recover()); f != nil {
			f.Number = n
			panic(f)
		}
	}()
	return s.machine.Check(s.space.State(n))[property].Reason
}

// way is a shortest schedule to a state.
func (s *search) way(n int) engine.Schedule {
	events := []int{}
	for n > 0 {
		var event int
		n, event = s.space.Parent(n)
		events = append(events, event)
	}
	slices.Reverse(events)
	return s.schedule(events)
}

func (s *search) schedule(events []int) engine.Schedule {
	schedule := make(engine.Schedule, len(events))
	for i, e := range events {
		schedule[i] = s.machine.Events()[e].Event
	}
	return schedule
}

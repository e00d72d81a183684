package stepview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/sentences"
	"interleave/engine/stage"
)

// continuation is a run with fair events added: those that cannot be left out for ever, each in
// its turn.
type continuation struct {
	trace   engine.Trace // the run, and what follows
	from    int          // the run's own last step
	settled int          // from here on it only repeats itself, or is at rest; -1: it has not come so far
}

func newContinuation(t engine.Trace) continuation {
	continued, settled := analysis.Continue(t)
	return continuation{trace: continued, from: t.Len(), settled: settled}
}

// canContinue reports whether fair events can be added to the run.
func (u *Run) canContinue() bool {
	return u.a.Scenario.Origin == engine.OriginModel && u.a.Play.Name == "" && u.trace.Len() < address.MaxEvents && stage.HasWork(u.trace, u.trace.Len()) && !u.repeats()
}

// repeats reports whether the run has been in its last state before, and one more round of fair
// events would only lead there again.
func (u *Run) repeats() (does bool) {
	steps := u.trace.Steps
	end := steps[len(steps)-1].State
	first := slices.IndexFunc(steps, func(s engine.Step) bool { return s.State == end })
	if !slices.ContainsFunc(steps[first:], func(s engine.Step) bool { return s.State != end }) {
		return false
	}
	u.try(func() {
		state := end
		for _, event := range engine.Fair(u.m.Events()) {
			state, _, _ = u.m.Step(state, event)
		}
		does = state == end
	})
	return does
}

// runToEnd returns the last step of an address after fair events were added to it. If the system
// never comes to rest, the run ends with one round of what repeats, or at the bound.
func runToEnd(a address.Address) address.Address {
	on := newContinuation(engine.Replay(a.Shown().Machine(), a.Schedule))
	schedule := on.schedule()
	if on.settled >= 0 && !slices.ContainsFunc(on.trace.Steps[on.settled:], func(s engine.Step) bool { return s.State != on.trace.Steps[on.settled].State }) {
		schedule = schedule[:on.settled]
	}
	schedule = schedule[:min(len(schedule), address.MaxEvents)]
	return a.Onto(schedule, len(schedule))
}

// schedule returns the events of the run and of its continuation.
func (o continuation) schedule() engine.Schedule {
	var all engine.Schedule
	for n := 1; n <= o.trace.Len(); n++ {
		all = append(all, o.trace.Event(n).Event)
	}
	return all
}

// finalValueSentence says which value a cell has in the end. It is empty if that is the value at the run's own
// last step, if there is none, or if it goes on to change.
func (o continuation) finalValueSentence(key string) string {
	now, ok := o.trace.View(o.from).Cell(key)
	if !ok || o.settled < 0 {
		return ""
	}
	end, ok := o.trace.View(o.settled).Cell(key)
	if !ok || end.Value == now.Value || end.Value == engine.Nothing || end.Value == engine.Empty {
		return ""
	}
	for n := o.settled + 1; n <= o.trace.Len(); n++ {
		if c, _ := o.trace.View(n).Cell(key); c.Value != end.Value {
			return ""
		}
	}
	return sentences.InTheEnd(end.Said())
}

// laterViolationSentence names the first promised property that the added events break; empty: they break none.
func (o continuation) laterViolationSentence() string {
	for n := o.from + 1; n <= o.trace.Len(); n++ {
		verdicts := o.trace.Steps[n].Verdicts
		if i := slices.IndexFunc(verdicts, engine.Verdict.Defect); i >= 0 {
			return sentences.BreaksLater(n-o.from, verdicts[i].Title)
		}
	}
	return ""
}

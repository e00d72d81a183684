package explore

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/sentences"
)

// Summary is how much was searched, in words.
func (r Result) Summary() string {
	found := fmt.Sprintf("%s, %s, at most %s away", States(r.States), sentences.Count(r.Transitions, "transition", "transitions"), sentences.Count(r.Depth, "event", "events"))
	switch {
	case r.Failure != nil:
		return r.Failure.Error()
	case r.Simulation != nil:
		return r.simulationSummary()
	case r.Complete && r.Ends == 0:
		return found + ": all of them; something can always happen"
	case r.Complete:
		return found + ": all of them; in " + Number(r.Ends) + " nothing more can happen"
	case r.Ended == Cancelled:
		return found + "; cancelled, not complete"
	}
	return found + "; stopped by the limit on " + string(r.Bound) + ", not complete"
}

// Sentence says of an answer, beside its verdict, how much of what can happen
// it speaks for, or how it comes about.
func (r Result) Sentence(a Answer) string {
	if r.Simulation != nil {
		return r.simulationSentence(a)
	}
	switch a.Verdict {
	case engine.Holds:
		if a.Inapplicable != "" {
			return "does not apply: " + a.Inapplicable
		}
		if a.Kind == engine.KindEventually {
			return "always happens in the end" + a.again(", again and again") + r.all()
		}
		return "always true" + r.all()
	case engine.NotReached:
		return "can never happen" + r.all()
	case engine.Reached:
		return after(len(a.Schedule))
	case engine.Broken:
		return a.broken(r.Step) + ": " + a.Reason
	}
	return r.open(a.Kind)
}

// all is how many states a complete search has seen.
func (r Result) all() string {
	if r.States == 1 {
		return " (the only state was checked)"
	}
	return " (all " + States(r.States) + " were checked)"
}

// again is a text for a property that must be met again and again.
func (a Answer) again(text string) string {
	if a.Again {
		return text
	}
	return ""
}

// broken says how a property is broken. Steps are counted on from one.
func (a Answer) broken(from int) string {
	n := len(a.Schedule)
	switch a.Finish {
	case Loop:
		round := fmt.Sprintf("steps %d to %d", from+a.Loop+1, from+n)
		if a.Loop+1 == n {
			round = fmt.Sprintf("step %d", from+n)
		}
		return round + " can repeat for ever, and it never happens" + a.again(" again")
	case DeadEnd:
		return "nothing more can happen " + after(n)
	case Standstill:
		return "nothing more has to happen " + after(n)
	}
	return after(n)
}

// open says how far a question is from its answer.
func (r Result) open(kind engine.Kind) string {
	found := "not found"
	if kind == engine.KindReachable {
		found = "not reached"
	}
	if kind == engine.KindEventually && r.Complete {
		found = "not decided"
	}
	return found + " " + r.bound() + r.coverage(kind) + "; not complete"
}

// coverage says up to which depth a search that time, memory or its user stopped has tried every
// order. A depth says nothing about what must happen in the end.
func (r Result) coverage(kind engine.Kind) string {
	stopped := r.Bound == BoundTime || r.Bound == BoundMemory || r.Ended == Cancelled
	if !stopped || kind == engine.KindEventually || r.Within < 1 {
		return ""
	}
	return ", which covers every run of " + Steps(r.Within)
}

// bound says how much was searched.
func (r Result) bound() string {
	states := States(r.States)
	switch {
	case r.Bound == BoundDepth:
		return "within " + Steps(r.Within)
	case r.Bound == BoundTime:
		return "in time: " + states + " found"
	case r.Bound == BoundMemory:
		return "within the memory allowed: " + states + " found"
	case r.Failure != nil:
		return "before the model failed: " + states + " found"
	case r.Ended == Cancelled:
		return "when the search was cancelled: " + states + " found"
	}
	return "in " + states + ", which covers every run of " + Steps(r.Within)
}

// States is a number of them in words.
func States(n int) string { return sentences.Count(n, "state", "states") }

// Steps is a number of them in words.
func Steps(n int) string { return sentences.Count(n, "step", "steps") }

func after(n int) string {
	if n == 0 {
		return "at the start"
	}
	return "after " + Steps(n)
}

// Number prints a number with a comma before each three digits.
func Number(n int) string { return sentences.Number(n) }

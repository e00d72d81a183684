package explore

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/sentences"
)

// Summary returns a line that says how much was searched, such as "12 states, 30 transitions,
// depth 5; cancelled, not complete", or the error if the model panicked.
func (r Result) Summary() string {
	transitions := sentences.Count(r.Transitions, "transition", "transitions")
	found := fmt.Sprintf("%s, %s, depth %d", FormatStates(r.States), transitions, r.Depth)
	switch {
	case r.Panic != nil:
		return r.Panic.Error()
	case r.Simulation != nil:
		return r.simulationSummary()
	case r.Complete && r.Ends == 1:
		return found + "; complete, 1 final state"
	case r.Complete:
		return found + "; complete, " + FormatNumber(r.Ends) + " final states"
	case r.Ended == Cancelled:
		return found + "; cancelled, not complete"
	}
	return found + "; stopped by the limit on " + string(r.Limit) + ", not complete"
}

// Sentence returns the text shown beside the verdict of a, one of r's answers, such as "always true
// (all 12 states were checked)", or "after 3 steps: " and the reason for the violation.
func (r Result) Sentence(a PropertyResult) string {
	if r.Simulation != nil {
		return r.simulationSentence(a)
	}
	switch a.Verdict {
	case engine.Holds:
		if a.Inapplicable != "" {
			return "does not apply: " + a.Inapplicable
		}
		if a.Kind == engine.KindEventually {
			return "always happens in the end" + a.textIfRecurring(", again and again") + r.checkedStatesText()
		}
		return "always true" + r.checkedStatesText()
	case engine.NotReached:
		return "can never happen" + r.checkedStatesText()
	case engine.Reached:
		return describeStepCount(len(a.Schedule))
	case engine.Violated:
		return a.describeViolationPoint(r.Step) + ": " + a.Reason
	}
	return r.describeUnknown(a.Kind)
}

// checkedStatesText returns, in parentheses, how many states a complete search has checked.
func (r Result) checkedStatesText() string {
	if r.States == 1 {
		return " (the only state was checked)"
	}
	return " (all " + FormatStates(r.States) + " were checked)"
}

// textIfRecurring returns text if the property must be met again and again, and "" otherwise.
func (a PropertyResult) textIfRecurring(text string) string {
	if a.Again {
		return text
	}
	return ""
}

// describeViolationPoint returns a phrase for the point at which a's schedule violates the property,
// such as "after 3 steps" or "nothing more can happen after 3 steps". The parameter from is the
// step at which the search began. It is added only to the step numbers of a loop: "steps 4 to 6 can
// repeat …".
func (a PropertyResult) describeViolationPoint(from int) string {
	n := len(a.Schedule)
	switch a.Finish {
	case engine.Loop:
		round := fmt.Sprintf("steps %d to %d", from+a.Loop+1, from+n)
		if a.Loop+1 == n {
			round = fmt.Sprintf("step %d", from+n)
		}
		return round + " can repeat forever, and it never happens" + a.textIfRecurring(" again")
	case engine.DeadEnd:
		return "nothing more can happen " + describeStepCount(n)
	case engine.Standstill:
		return "nothing more has to happen " + describeStepCount(n)
	}
	return describeStepCount(n)
}

// describeUnknown returns the text for an unanswered property of the given kind, such as "not found
// within 5 steps; not complete".
func (r Result) describeUnknown(kind engine.Kind) string {
	found := "not found"
	if kind == engine.KindReachable {
		found = "not reached"
	}
	if kind == engine.KindEventually && r.Complete {
		found = "not decided"
	}
	return found + " " + r.limitText() + r.depthCoveredText(kind) + "; not complete"
}

// depthCoveredText returns a clause such as ", which covers every run of 5 steps" if time, memory
// or the user stopped the search after at least one step. Otherwise it returns "", and always for
// an eventually-property, about which a depth proves nothing.
func (r Result) depthCoveredText(kind engine.Kind) string {
	stopped := r.Limit == TimeLimit || r.Limit == MemoryLimit || r.Ended == Cancelled
	if !stopped || kind == engine.KindEventually || r.Within < 1 {
		return ""
	}
	return ", which covers every run of " + Steps(r.Within)
}

// limitText returns a phrase for the limit that ended the search and how far it got, such as
// "within 5 steps" or "in time: 1,024 states found".
func (r Result) limitText() string {
	states := FormatStates(r.States)
	switch {
	case r.Limit == DepthLimit:
		return "within " + Steps(r.Within)
	case r.Limit == TimeLimit:
		return "in time: " + states + " found"
	case r.Limit == MemoryLimit:
		return "within the memory allowed: " + states + " found"
	case r.Panic != nil:
		return "before the model failed: " + states + " found"
	case r.Ended == Cancelled:
		return "when the search was cancelled: " + states + " found"
	}
	return "in " + states + ", which covers every run of " + Steps(r.Within)
}

// FormatStates returns a count such as "1 state" or "1,024 states".
func FormatStates(n int) string { return sentences.Count(n, "state", "states") }

// Steps returns a count such as "1 step" or "12 steps".
func Steps(n int) string { return sentences.Count(n, "step", "steps") }

// describeStepCount returns "at the start" for 0, and otherwise a phrase such as "after 3 steps".
func describeStepCount(n int) string {
	if n == 0 {
		return "at the start"
	}
	return "after " + Steps(n)
}

// FormatNumber formats n with commas between thousands.
func FormatNumber(n int) string { return sentences.Number(n) }

package sentences

import (
	"fmt"
	"strings"
)

// These sentences describe the result of a search of the events ahead.
//
// Deprecated: Pages give the outlook, which package analysis words.
const (
	NoneAfter   = "No rule can break after this"
	NoneCan     = "No rule can break from here."
	NoneAlways  = "No rule that must always hold can break from here."
	NoOtherCan  = "No other rule can break from here."
	NoneEarlier = "An earlier search found no run that breaks a rule."
	Again       = "The server searches again."
	Searching   = "The search goes on while you stay."
)

// BreaksIn returns a sentence, without a full stop, that a rule can break in n steps.
//
// Deprecated: Pages give the outlook, which package analysis words.
func BreaksIn(n int) string { return "A rule can break in " + formatStepCount(n) }

// AnotherIn returns a sentence that a further rule can break in n steps.
//
// Deprecated: Pages give the outlook, which package analysis words.
func AnotherIn(n int) string { return fmt.Sprintf("Another rule can break in %s.", formatStepCount(n)) }

// NoneWithin returns a sentence that no rule can break within n steps.
//
// Deprecated: Pages give the outlook, which package analysis words.
func NoneWithin(n int) string { return fmt.Sprintf("No rule can break within %s.", formatStepCount(n)) }

// Checked returns a sentence that a search has checked all states. states is their formatted
// number.
//
// Deprecated: Pages give the outlook, which package analysis words.
func Checked(states string) string {
	if states == "1" {
		return "The only later state was checked."
	}
	return fmt.Sprintf("All %s states were checked.", states)
}

// CheckedWithin returns a sentence that a search has checked all runs of the given number of
// events.
//
// Deprecated: Pages give the outlook, which package analysis words.
func CheckedWithin(events int, states string) string {
	return fmt.Sprintf("All runs of %s were checked, with %s states.", formatStepCount(events), states)
}

// Limit returns a sentence that a search has ended at the named limit.
//
// Deprecated: Pages give the outlook, which package analysis words.
func Limit(of string) string { return fmt.Sprintf("The search ended at its limit of %s.", of) }

// Elsewhere returns a sentence that the same run breaks a rule with other versions. label begins
// it, as in "As shipped".
//
// Deprecated: No output uses this wording.
func Elsewhere(label string, step int) string {
	return fmt.Sprintf("%s, the same run breaks a rule at step %d.", label, step)
}

// Missed returns a sentence that n events of the run cannot happen.
//
// Deprecated: No output uses this wording.
func Missed(n int) string {
	return Count(n, "event of this run cannot happen here.", "events of this run cannot happen here.")
}

// More returns the label for n values that are folded away.
//
// Deprecated: No output uses this wording.
func More(n int, equal bool) string {
	if equal {
		return Count(n, "more value is equal", "more values are equal")
	}
	return Count(n, "more value", "more values")
}

// Blocked returns the label for n events that cannot happen.
//
// Deprecated: No output uses this wording.
func Blocked(n int) string { return Count(n, "event cannot happen now", "events cannot happen now") }

// Outside returns the label for n events that no component does by itself, such as a crash.
//
// Deprecated: No output uses this wording.
func Outside(n int) string { return Count(n, "outside event", "outside events") }

// Steps returns the label for the list of all n steps of a run.
//
// Deprecated: No output uses this wording.
func Steps(n int) string {
	if n < 2 {
		return "More about this run"
	}
	return fmt.Sprintf("All %d steps", n)
}

// At names a step at the beginning of a sentence.
//
// Deprecated: No output uses this wording.
func At(step int) string {
	if step == 0 {
		return "From the start"
	}
	return fmt.Sprintf("At step %d", step)
}

// InTheEnd returns a sentence with the last value of a cell in the other run.
//
// Deprecated: No output uses this wording.
func InTheEnd(value string) string { return fmt.Sprintf("In the end it is %s.", value) }

// BreaksAnother returns a sentence that the other run breaks a different rule, which it names.
//
// Deprecated: No output uses this wording.
func BreaksAnother(rule string) string {
	return fmt.Sprintf("Another rule is broken there: “%s”.", rule)
}

// BreaksLater returns a sentence that the other run breaks a rule after the given number of further
// events.
//
// Deprecated: No output uses this wording.
func BreaksLater(events int, rule string) string {
	if events == 1 {
		return fmt.Sprintf("But the next event breaks a rule there: “%s”.", rule)
	}
	return fmt.Sprintf("But %d events later a rule is broken there: “%s”.", events, rule)
}

// These sentences are from earlier releases.
//
// Deprecated: No output uses these wordings.
const (
	NoRule     = "No rule is broken."
	BreaksNone = "This run breaks no rule."
	NoneBroken = "No rule is broken at this step."
	PatchHelps = "With the patch, this run breaks no rule."
	Why        = "Why did it fail?"
	WithOthers = "The same run with other versions"
	NoneBreaks = "No rule is broken there."
	BreaksToo  = "The same rule is broken there too."
	Same       = "The result is the same there."
)

// Lost returns a sentence that the given steps of a changed run can no longer happen.
//
// Deprecated: an edit renumbers the steps, so count them with [Count].
func Lost(steps []string) string {
	if len(steps) == 1 {
		return fmt.Sprintf("Step %s can then no longer happen.", steps[0])
	}
	return fmt.Sprintf("These steps can then no longer happen: %s.", strings.Join(steps, ", "))
}

// Nothing returns a sentence that no event can happen any more, and one that names the rules which
// therefore stay broken, if there are any.
//
// Deprecated: Pages name the violation in their headline.
func Nothing(broken []string) string {
	switch len(broken) {
	case 0:
		return Over
	case 1:
		return fmt.Sprintf("%s So this liveness property is violated: “%s”.", Over, broken[0])
	}
	return fmt.Sprintf("%s So these liveness properties are violated: “%s”.", Over, strings.Join(broken, "”, “"))
}

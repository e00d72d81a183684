package sentences

import "fmt"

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

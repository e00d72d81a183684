package sentences

import "fmt"

// What a search knows of the events ahead.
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

// BreaksIn is how soon a rule can break.
//
// Deprecated: Pages give the outlook, which package analysis words.
func BreaksIn(n int) string { return "A rule can break in " + countSteps(n) }

// AnotherIn is how soon another rule can break, where one is broken.
//
// Deprecated: Pages give the outlook, which package analysis words.
func AnotherIn(n int) string { return fmt.Sprintf("Another rule can break in %s.", countSteps(n)) }

// NoneWithin says that no rule can break soon.
//
// Deprecated: Pages give the outlook, which package analysis words.
func NoneWithin(n int) string { return fmt.Sprintf("No rule can break within %s.", countSteps(n)) }

// Checked says that a search has seen all states.
//
// Deprecated: Pages give the outlook, which package analysis words.
func Checked(states string) string {
	if states == "1" {
		return "The only later state was checked."
	}
	return fmt.Sprintf("All %s states were checked.", states)
}

// CheckedWithin says how far a search has come.
//
// Deprecated: Pages give the outlook, which package analysis words.
func CheckedWithin(events int, states string) string {
	return fmt.Sprintf("All runs of %s were checked, with %s states.", countSteps(events), states)
}

// Limit says why a search has ended early.
//
// Deprecated: Pages give the outlook, which package analysis words.
func Limit(of string) string { return fmt.Sprintf("The search ended at its limit of %s.", of) }

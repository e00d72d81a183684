// Package sentences has whole sentences about a run: what is wrong, what another version
// changes, what a page leaves out. Whoever shows a run says it in these words.
package sentences

import (
	"fmt"
	"strings"
	"unicode"
)

// What is said of a run without numbers or names.
const (
	NothingWrong = "Nothing is wrong yet."
	Choose       = "Choose what happens next."
	NoRule       = "No rule is broken."
	BreaksNone   = "This run breaks no rule."
	Over         = "Nothing more can happen."
	OnlySearch   = "only a search of all runs decides this"
	NotAlways    = "it does not happen in every run"
	NoDifference = "Both versions do the same in this run."
	OneVersion   = "Both runs have the same version."
	GiveAnother  = "Choose another version for one of them."
)

// Headline returns why a rule is broken as a sentence. Without a reason it names the rule.
func Headline(reason, rule string) string {
	if strings.TrimSpace(reason) == "" {
		return fmt.Sprintf("This rule is broken: “%s”.", rule)
	}
	return Title(reason)
}

// Title returns a title as a sentence, or "" for an empty one.
func Title(text string) string {
	if text == "" {
		return ""
	}
	return capitalizeUnlessName(strings.TrimSuffix(text, ".")) + "."
}

// capitalizeUnlessName capitalizes a text, unless it begins with a name such as om1.
func capitalizeUnlessName(text string) string {
	word, _, _ := strings.Cut(text, " ")
	if len(word) < 2 || strings.ContainsFunc(word, func(r rune) bool { return !unicode.IsLetter(r) }) {
		return text
	}
	return Capitalize(text)
}

// Step returns the sentence that says what happened in step n.
func Step(n int, event string) string { return fmt.Sprintf("Step %d: %s.", n, event) }

// Recorded returns the sentence for a step of a file. state is the number that the file gives it.
func Recorded(n, state int, event string) string {
	return fmt.Sprintf("Step %d, state %d in the file: %s.", n, state, event)
}

// InVersion puts the name of a version before a sentence, as in "In patched, step 7 cannot happen."
func InVersion(name, says string) string {
	return "In " + name + ", " + Uncapitalize(says)
}

// NotThere says that a step cannot happen in another version.
func NotThere(step int) string { return fmt.Sprintf("Step %d cannot happen.", step) }

// What is said of a state graph.
const (
	SameRun  = "The run is the same."
	CutHere  = "The file ends here. Nobody knows what happens next."
	Fleeting = "This graph is too large to be kept. Links to it end with this server."
)

// Judged says that nobody has checked the rules in a state graph of a tool.
func Judged(tool string) string {
	return fmt.Sprintf("%s wrote states and the steps between them, and no rules.", tool)
}

// Logged returns the sentence for a step that comes from a line of a log.
func Logged(n, line int, event string) string {
	return fmt.Sprintf("Step %d, line %d of the log: %s.", n, line, event)
}

// BreaksAt says where the run breaks a rule later.
func BreaksAt(step int) string { return fmt.Sprintf("This run breaks a rule at step %d.", step) }

// SeeAt leads to the step of which a headline speaks.
func SeeAt(step int) string { return fmt.Sprintf("See it at step %d.", step) }

// Versions says what becomes of a version on one component alone, and on all.
func Versions(component, alone, all string) string {
	return fmt.Sprintf("On %s alone: %s. On all: %s.", component, alone, all)
}

// Broke says where the run broke a rule that holds again.
func Broke(step int) string { return fmt.Sprintf("A rule was broken at step %d.", step) }

// FirstBroke says where the run broke a rule first, while one is broken.
func FirstBroke(step int) string { return fmt.Sprintf("Step %d broke a rule.", step) }

// Elsewhere says that the same run breaks a rule with other versions: label is "As shipped".
//
// Deprecated: No output uses this wording.
func Elsewhere(label string, step int) string {
	return fmt.Sprintf("%s, the same run breaks a rule at step %d.", label, step)
}

// Missed says how many events of the run cannot happen.
//
// Deprecated: No output uses this wording.
func Missed(n int) string {
	return Count(n, "event of this run cannot happen here.", "events of this run cannot happen here.")
}

// MissedSteps says which steps do not happen in a run: where is "Here", or "With the patch".
func MissedSteps(where string, n int, steps []string) string {
	if n == 1 {
		return fmt.Sprintf("%s step %s cannot happen.", where, steps[0])
	}
	return fmt.Sprintf("%s %d steps cannot happen: %s.", where, n, strings.Join(steps, ", "))
}

// CannotHappen says why the event of a step does not happen in one of two runs: who is "With
// the patch".
func CannotHappen(who string, step int, reason string) string {
	return fmt.Sprintf("%s, step %d cannot happen: %s.", who, step, reason)
}

// More is the label of values that are folded away.
//
// Deprecated: No output uses this wording.
func More(n int, equal bool) string {
	if equal {
		return Count(n, "more value is equal", "more values are equal")
	}
	return Count(n, "more value", "more values")
}

// Blocked is the label of the events that cannot happen.
//
// Deprecated: No output uses this wording.
func Blocked(n int) string { return Count(n, "event cannot happen now", "events cannot happen now") }

// Nothing says that no event is left, and which rules stay broken for that.
func Nothing(broken []string) string {
	switch len(broken) {
	case 0:
		return Over
	case 1:
		return fmt.Sprintf("%s So this rule stays broken: “%s”.", Over, broken[0])
	}
	return fmt.Sprintf("%s So these rules stay broken: “%s”.", Over, strings.Join(broken, "”, “"))
}

// Outside is the label of events that no component does by itself, such as a crash.
//
// Deprecated: No output uses this wording.
func Outside(n int) string { return Count(n, "outside event", "outside events") }

// Rules returns a label that says how many of all rules are broken.
func Rules(broken, all int) string {
	switch {
	case broken == 0 && all == 1:
		return "1 rule is not broken"
	case broken == 0:
		return fmt.Sprintf("None of %d rules is broken", all)
	}
	return fmt.Sprintf("%d of %d rules broken", broken, all)
}

// Steps is the label of all steps of a run.
//
// Deprecated: No output uses this wording.
func Steps(n int) string {
	if n < 2 {
		return "More about this run"
	}
	return fmt.Sprintf("All %d steps", n)
}

// Breaks says how many rules an event would break.
func Breaks(n int) string {
	if n == 1 {
		return "breaks a rule"
	}
	return fmt.Sprintf("breaks %d rules", n)
}

// What is said of the same run with other versions.
const (
	Fails = "The model fails there."
)

// HappensOnly says that the event of a step happens in one of two runs alone.
func HappensOnly(who string, step int) string {
	return fmt.Sprintf("%s, step %d can happen.", who, step)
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

// Instead compares a value of another run with that of this one. where begins the sentence, as in
// "At step 15" or "With the patch".
func Instead(where, component, label, there, here string) string {
	if strings.Contains(there+here, " ") {
		there, here = "“"+there+"”", "“"+here+"”"
	}
	return fmt.Sprintf("%s, %s's %s is %s, not %s.", where, component, label, there, here)
}

// InTheEnd is what a value becomes when the other run goes on.
//
// Deprecated: No output uses this wording.
func InTheEnd(value string) string { return fmt.Sprintf("In the end it is %s.", value) }

// BreaksAnother says that the other run breaks another rule.
//
// Deprecated: No output uses this wording.
func BreaksAnother(rule string) string {
	return fmt.Sprintf("Another rule is broken there: “%s”.", rule)
}

// BreaksLater says that the other run breaks a rule when it goes on.
//
// Deprecated: No output uses this wording.
func BreaksLater(events int, rule string) string {
	if events == 1 {
		return fmt.Sprintf("But the next event breaks a rule there: “%s”.", rule)
	}
	return fmt.Sprintf("But %d events later a rule is broken there: “%s”.", events, rule)
}

// Breaking says which step breaks which rule.
func Breaking(step int, rule string) string {
	return fmt.Sprintf("Step %d breaks a rule: “%s”.", step, rule)
}

// StillBreaks says that a changed run breaks the same rule.
func StillBreaks(step int, rule string) string {
	return fmt.Sprintf("The same rule is broken at step %d: “%s”.", step, rule)
}

// Avoids says that a changed run does not break a rule.
func Avoids(rule string) string { return fmt.Sprintf("Then this rule is not broken: “%s”.", rule) }

// Lost says which steps of a changed run can no longer happen.
func Lost(steps []string) string {
	if len(steps) == 1 {
		return fmt.Sprintf("Step %s can then not happen.", steps[0])
	}
	return fmt.Sprintf("These steps can then not happen: %s.", strings.Join(steps, ", "))
}

// countSteps returns a count such as "1 step" or "3 steps".
func countSteps(n int) string { return Count(n, "step", "steps") }

// What becomes of the steps ahead when a reader chooses another event.

// Kept says that the steps ahead stay as a second run when a reader chooses another event.
func Kept(n int) string {
	if n == 1 {
		return "Your next step is kept as a second run."
	}
	return fmt.Sprintf("Your next %d steps are kept as a second run.", n)
}

// GoesOn says that the event leads to a run that was kept.
func GoesOn(n int) string { return fmt.Sprintf("This goes on with a kept run of %s.", countSteps(n)) }

// NoRoom says that the steps ahead do not fit into the link.
func NoRoom(n int) string {
	return fmt.Sprintf("The link has no room for your next %s.", countSteps(n))
}

// NoRoomForBranch says that a run kept earlier is lost to the link.
func NoRoomForBranch(n int) string {
	return fmt.Sprintf("The link has no room for one of the kept runs, of %s.", countSteps(n))
}

// Sentences of earlier releases.
//
// Deprecated: No output uses these wordings.
const (
	NoneBroken = "No rule is broken at this step."
	PatchHelps = "With the patch, this run breaks no rule."
	Why        = "Why did it fail?"
	WithOthers = "The same run with other versions"
	NoneBreaks = "No rule is broken there."
	BreaksToo  = "The same rule is broken there too."
	Same       = "The result is the same there."
)

package recorded

import (
	"cmp"
	"fmt"
	"strings"

	"interleave/engine/sentences"
)

// Sentence returns the finding as a headline. Steps count from 0, the first state.
func (t *Trace) Sentence() string {
	step := len(t.States) - 1 + t.ahead
	steps := sentences.Count(t.stepCount()+t.ahead, "step", "steps")
	switch f := t.Finding; {
	case t.Log && step == 1:
		return "This log has 1 event."
	case t.Log:
		return fmt.Sprintf("This log has %d events.", step)
	case f.Kind == Passed:
		return fmt.Sprintf("%s in this run of %s.", f.Text, steps)
	case f.Kind == Unjudged:
		return fmt.Sprintf("This run has %s. The file has no verdict.", steps)
	case t.cut:
		return fmt.Sprintf("The file is cut after step %d. %s", step, t.truncatedTraceSentence())
	case t.violatesAction():
		return fmt.Sprintf("Step %d violates %s.", t.stepCount()+t.ahead, cmp.Or(t.propertyName(), t.unnamedActionProperty()))
	case f.Kind == Invariant:
		return t.invariantViolationSentence(step)
	case f.Kind == Property:
		return t.endSentence() + " " + t.temporalViolationSentence()
	case f.Kind == Deadlock:
		return fmt.Sprintf("Deadlock: nothing more can happen after step %d.", step)
	case f.Kind == Error:
		return fmt.Sprintf("%s stopped after step %d: %s", t.Tool, step, f.Text)
	}
	return t.endSentence() + " The file does not say which property is violated."
}

// violatesAction reports whether the last step violates an action property.
func (t *Trace) violatesAction() bool {
	return t.isOfAction && !t.cut && t.Ends == Stopped && t.stepCount() > 0
}

// propertyName returns the name of the violated property, or "" if the file has none.
func (t *Trace) propertyName() string {
	if strings.HasPrefix(t.Finding.Rule, "line ") { // TLC gives the place of a property that has no name
		return ""
	}
	return t.Finding.Rule
}

func (t *Trace) unnamedActionProperty() string {
	if t.Finding.Rule == "" {
		return "an action property"
	}
	return "the action property at " + t.Finding.Rule
}

func (t *Trace) invariantViolationSentence(step int) string {
	when := fmt.Sprintf("in step %d", step)
	switch {
	case step == 0 && t.lacksBeginning:
		when = "in this state"
	case step == 0:
		when = "at the start"
	}
	if t.Finding.Text != "" {
		when += ", where " + t.Finding.Text
	}
	return t.invariantName() + " is violated " + when + "."
}

func (t *Trace) invariantName() string {
	if t.Finding.Rule == "" {
		return "An invariant"
	}
	return "Invariant " + t.Finding.Rule
}

// truncatedTraceSentence returns a sentence on the finding of a truncated trace, without blaming
// its last step.
func (t *Trace) truncatedTraceSentence() string {
	switch t.Finding.Kind {
	case Invariant:
		return t.invariantName() + " is violated there or later."
	case Property:
		if t.Finding.Rule != "" {
			return "The whole run violates " + t.Finding.Rule + "."
		}
		return "The whole run violates a property."
	case Deadlock:
		return "There is a deadlock there or later."
	case Error:
		return fmt.Sprintf("%s stopped there or later: %s", t.Tool, t.Finding.Text)
	}
	return "It does not say which property is violated."
}

// endSentence says how a run ends, or goes on forever.
func (t *Trace) endSentence() string {
	last := len(t.States) - 1 + t.ahead
	switch {
	case t.Ends == Looping && t.Loop+t.ahead == last:
		return fmt.Sprintf("Step %d repeats forever.", last+1)
	case t.Ends == Looping:
		return fmt.Sprintf("Steps %d to %d repeat forever.", t.Loop+t.ahead+1, last+1)
	case t.Ends == Stuttering:
		return fmt.Sprintf("After step %d nothing has to happen any more.", last)
	}
	return fmt.Sprintf("The run ends in step %d.", last)
}

func (t *Trace) temporalViolationSentence() string {
	if t.Finding.Rule == "" {
		return "That violates a temporal property."
	}
	return "That violates " + t.Finding.Rule + "."
}

package read

import (
	"cmp"
	"fmt"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/sentences"
)

// Sentence returns the finding as a headline. Steps count from 0, the first state.
func (t *Run) Sentence() string {
	step := len(t.States) - 1 + t.StepsAhead
	steps := sentences.Count(t.StepCount()+t.StepsAhead, "step", "steps")
	switch f := t.Finding; {
	case t.Log && step == 1:
		return "This log has 1 event."
	case t.Log:
		return fmt.Sprintf("This log has %d events.", step)
	case f.Kind == Passed:
		return fmt.Sprintf("%s in this run of %s.", f.Text, steps)
	case f.Kind == Unjudged:
		return fmt.Sprintf("This run has %s. The file has no verdict.", steps)
	case t.IsCut:
		return fmt.Sprintf("The file is cut after step %d. %s", step, t.truncatedTraceSentence())
	case t.ViolatesAction():
		return fmt.Sprintf("Step %d violates %s.", t.StepCount()+t.StepsAhead, cmp.Or(t.PropertyName(), t.unnamedActionProperty()))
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

// ViolatesAction reports whether the last step violates an action property.
func (t *Run) ViolatesAction() bool {
	return t.isOfAction && !t.IsCut && t.Ends == trace.Stopped && t.StepCount() > 0
}

// PropertyName returns the name of the violated property, or "" if the file has none.
func (t *Run) PropertyName() string {
	if strings.HasPrefix(t.Finding.Property, "line ") { // TLC gives the place of a property that has no name
		return ""
	}
	return t.Finding.Property
}

func (t *Run) unnamedActionProperty() string {
	if t.Finding.Property == "" {
		return "an action property"
	}
	return "the action property at " + t.Finding.Property
}

func (t *Run) invariantViolationSentence(step int) string {
	when := fmt.Sprintf("in step %d", step)
	switch {
	case step == 0 && t.LacksBeginning:
		when = "in this state"
	case step == 0:
		when = "at the start"
	}
	if t.Finding.Text != "" {
		when += ", where " + t.Finding.Text
	}
	return t.InvariantName() + " is violated " + when + "."
}

// InvariantName returns the subject of a sentence about the violated invariant: "Invariant Safe", or "An invariant".
func (t *Run) InvariantName() string {
	if t.Finding.Property == "" {
		return "An invariant"
	}
	return "Invariant " + t.Finding.Property
}

// truncatedTraceSentence returns a sentence on the finding of a truncated trace, without blaming
// its last step.
func (t *Run) truncatedTraceSentence() string {
	switch t.Finding.Kind {
	case Invariant:
		return t.InvariantName() + " is violated there or later."
	case Property:
		if t.Finding.Property != "" {
			return "The whole run violates " + t.Finding.Property + "."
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
func (t *Run) endSentence() string {
	last := len(t.States) - 1 + t.StepsAhead
	switch {
	case t.Ends == trace.Looping && t.Loop+t.StepsAhead == last:
		return fmt.Sprintf("Step %d repeats forever.", last+1)
	case t.Ends == trace.Looping:
		return fmt.Sprintf("Steps %d to %d repeat forever.", t.Loop+t.StepsAhead+1, last+1)
	case t.Ends == trace.Stuttering:
		return fmt.Sprintf("After step %d nothing has to happen any more.", last)
	}
	return fmt.Sprintf("The run ends in step %d.", last)
}

func (t *Run) temporalViolationSentence() string {
	if t.Finding.Property == "" {
		return "That violates a temporal property."
	}
	return "That violates " + t.Finding.Property + "."
}

// FailsAt reports whether a state is the one that violates the property. A loop has no such state, and a file that is
// cut may lack it.
func (t *Run) FailsAt(state int) bool {
	endsAtViolation := t.HasViolation() && t.Ends != trace.Looping && !t.IsCut
	return endsAtViolation && state == len(t.States)-1
}

// PropertyTitle returns the name of the violated property, or a description if the file does not name it.
func (t *Run) PropertyTitle() string {
	switch {
	case t.Finding.Property != "":
		return t.Finding.Property
	case t.Finding.Kind == Deadlock:
		return "Something can always happen"
	case t.Finding.Kind == Error:
		return "Every state can be evaluated"
	}
	return "The property that was checked"
}

// Finding holds the checker's verdict on a run.
type Finding struct {
	Kind     Kind
	Property string // name of the violated property; empty: the file does not say
	Text     string // the checker's own words: an error, or the formula that violates an invariant
}

// Kind is a kind of finding.
type Kind int8

// The kinds of findings.
const (
	Unsaid    Kind = iota // the file has the run alone
	Invariant             // an invariant is violated
	Property              // a property of whole runs is violated
	Deadlock              // nothing more can happen
	Error                 // the specification itself could not be evaluated
	Passed                // a test has passed, or a simulation has found no violation
	Unjudged              // the run is an example, and nothing is said about properties
)

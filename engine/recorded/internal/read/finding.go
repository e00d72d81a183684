package read

import (
	"cmp"
	"fmt"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/sentences"
)

// Sentence returns the finding as a headline. Steps count from 0, the first state.
func (r *ParsedTrace) Sentence() string {
	step := len(r.States) - 1 + r.StepsAhead
	steps := sentences.Count(r.StepCount()+r.StepsAhead, "step", "steps")
	switch f := r.Finding; {
	case r.Log && step == 1:
		return "This log has 1 event."
	case r.Log:
		return fmt.Sprintf("This log has %d events.", step)
	case f.Kind == Passed:
		return fmt.Sprintf("%s in this run of %s.", f.Text, steps)
	case f.Kind == Unjudged:
		return fmt.Sprintf("This run has %s. The file has no verdict.", steps)
	case r.IsCut:
		return fmt.Sprintf("The file is cut after step %d. %s", step, r.truncatedTraceSentence())
	case r.ViolatesAction():
		return fmt.Sprintf("Step %d violates %s.", r.StepCount()+r.StepsAhead, cmp.Or(r.PropertyName(), r.unnamedActionProperty()))
	case f.Kind == Invariant:
		return r.invariantViolationSentence(step)
	case f.Kind == Property:
		return r.endSentence() + " " + r.temporalViolationSentence()
	case f.Kind == Deadlock:
		return fmt.Sprintf("Deadlock: nothing more can happen after step %d.", step)
	case f.Kind == Error:
		return fmt.Sprintf("%s stopped after step %d: %s", r.Tool, step, f.Text)
	}
	return r.endSentence() + " The file does not say which property is violated."
}

// ViolatesAction reports whether the last step violates an action property.
func (r *ParsedTrace) ViolatesAction() bool {
	return r.isOfAction && !r.IsCut && r.Ends == trace.Stopped && r.StepCount() > 0
}

// PropertyName returns the name of the violated property, or "" if the file has none.
func (r *ParsedTrace) PropertyName() string {
	if strings.HasPrefix(r.Finding.Property, "line ") { // TLC gives the place of a property that has no name
		return ""
	}
	return r.Finding.Property
}

func (r *ParsedTrace) unnamedActionProperty() string {
	if r.Finding.Property == "" {
		return "an action property"
	}
	return "the action property at " + r.Finding.Property
}

func (r *ParsedTrace) invariantViolationSentence(step int) string {
	when := fmt.Sprintf("in step %d", step)
	switch {
	case step == 0 && r.LacksBeginning:
		when = "in this state"
	case step == 0:
		when = "at the start"
	}
	if r.Finding.Text != "" {
		when += ", where " + r.Finding.Text
	}
	return r.InvariantName() + " is violated " + when + "."
}

// InvariantName returns the subject of a sentence about the violated invariant: "Invariant Safe", or "An invariant".
func (r *ParsedTrace) InvariantName() string {
	if r.Finding.Property == "" {
		return "An invariant"
	}
	return "Invariant " + r.Finding.Property
}

// truncatedTraceSentence returns a sentence on the finding of a truncated trace, without blaming
// its last step.
func (r *ParsedTrace) truncatedTraceSentence() string {
	switch r.Finding.Kind {
	case Invariant:
		return r.InvariantName() + " is violated there or later."
	case Property:
		if r.Finding.Property != "" {
			return "The whole run violates " + r.Finding.Property + "."
		}
		return "The whole run violates a property."
	case Deadlock:
		return "There is a deadlock there or later."
	case Error:
		return fmt.Sprintf("%s stopped there or later: %s", r.Tool, r.Finding.Text)
	}
	return "It does not say which property is violated."
}

// endSentence says how a run ends, or goes on forever.
func (r *ParsedTrace) endSentence() string {
	last := len(r.States) - 1 + r.StepsAhead
	switch {
	case r.Ends == trace.Looping && r.Loop+r.StepsAhead == last:
		return fmt.Sprintf("Step %d repeats forever.", last+1)
	case r.Ends == trace.Looping:
		return fmt.Sprintf("Steps %d to %d repeat forever.", r.Loop+r.StepsAhead+1, last+1)
	case r.Ends == trace.Stuttering:
		return fmt.Sprintf("After step %d nothing has to happen any more.", last)
	}
	return fmt.Sprintf("The run ends in step %d.", last)
}

func (r *ParsedTrace) temporalViolationSentence() string {
	if r.Finding.Property == "" {
		return "That violates a temporal property."
	}
	return "That violates " + r.Finding.Property + "."
}

// FailsAt reports whether a state is the one that violates the property. A loop has no such state, and a file that is
// cut may lack it.
func (r *ParsedTrace) FailsAt(state int) bool {
	endsAtViolation := r.HasViolation() && r.Ends != trace.Looping && !r.IsCut
	return endsAtViolation && state == len(r.States)-1
}

// PropertyTitle returns the name of the violated property, or a description if the file does not name it.
func (r *ParsedTrace) PropertyTitle() string {
	switch {
	case r.Finding.Property != "":
		return r.Finding.Property
	case r.Finding.Kind == Deadlock:
		return "Something can always happen"
	case r.Finding.Kind == Error:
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

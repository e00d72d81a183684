package analysis

import (
	"cmp"

	"interleave/engine"
)

// Label returns the label for the button of an event after the step shown, or 0 for none.
//
// The outlook has a label for each event that causes its failure, makes it inevitable or prevents it. The reader
// must know which failure is meant, so the box of the run's own versions must name the same failure.
func (r *VersionResults) Label(e engine.Event) Label {
	f := r.of.Extended
	step := r.of.shownStep()
	box := r.ownBox()
	o := cmp.Or(box.Outlook, r.of.Outlook())
	if o == nil {
		return 0
	}
	if o.IsStuck && f.OutcomeAt(step) == Inevitable {
		return 0 // the run gets stuck in any order, so the event that happens to come last is not to blame
	}
	label := o.Labels[e]
	named := box.failureProperty()
	causesOtherFailure := label == CausesFailure && f.isOtherProblemAfter(step, e)
	if named == "" {
		// The box says that the run ends well. An event that would show the bug at once still needs its warning.
		if label == CausesFailure && !causesOtherFailure {
			return CausesFailure
		}
		return 0
	}
	if !f.isSameRisk(named, o.Property) {
		return 0 // the labels are about another property than the box
	}
	boxNamesTheBug := box.Outlook == nil && !f.isOtherProblem(f.endingStep())
	if boxNamesTheBug && o.Conclusion.IsOtherProblem {
		return 0 // the same property, but the labels are about a violation that is not this bug
	}
	if causesOtherFailure && !o.Conclusion.IsOtherProblem {
		return 0 // a disk fault, for example, violates the property at once, but is not the announced bug
	}
	return label
}

// isOtherProblemAfter reports whether an event after a step would cause a failure that has nothing to do
// with the report's bug.
func (ext *ExtendedRun) isOtherProblemAfter(step int, e engine.Event) bool {
	if ext.declared.IsOtherProblem == nil {
		return false
	}
	after := *ext
	after.Trace = engine.Trace{Machine: ext.Trace.Machine, Steps: ext.Trace.Steps[:step+1]}.Further(engine.Schedule{e})
	return after.causesFailure(step+1) && after.isOtherProblem(step+1)
}

package analysis

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/traceinfo"
)

// Status is the verdict on one whole run. It says nothing about other orders of events.
type Status string

// The statuses, spelled as in JSON.
const (
	Violated  Status = "violated"  // some step violates a required property
	Clean     Status = "clean"     // every step was checked, and none violates a required property
	Unchecked Status = "unchecked" // there are no properties to check the steps against
)

// Violation is a required property that is violated at a step. Step 0 is the initial state.
type Violation struct {
	engine.PropertyStatus
	Step int
}

// Status returns the verdict on the whole run, whichever step its address shows.
func (r *Run) Status() Status {
	if _, ok := r.FirstViolation(); ok {
		return Violated
	}
	if IsChecked(r.Setup.Scenario(), r.Trace) {
		return Clean
	}
	return Unchecked
}

// IsChecked reports whether t is checked against at least one property that a run could violate. It is
// false if s comes from a file without properties, or has only properties about what must be possible.
func IsChecked(s *engine.Scenario, t engine.Trace) bool {
	canViolate := func(v engine.PropertyStatus) bool { return v.Kind != engine.KindReachable }
	return traceinfo.Of(s).Origin.HasProperties() && slices.ContainsFunc(t.Steps[0].Properties, canViolate)
}

// unnamedProperty is the title of the property of a trace that does not name what it violates.
const unnamedProperty = "The property that was checked"

// Summary returns the status followed by its reason: "violated at step 7: Agreement".
func (r *Run) Summary() string {
	if v, ok := r.FirstViolation(); ok {
		if v.Title == unnamedProperty {
			v.Title = "a property that the file does not name"
		} else if strings.Contains(v.Title, " ") { // unquoted, "The replicas agree" would read as the finding
			v.Title = "the property “" + v.Title + "”"
		}
		if traceinfo.Of(r.Setup.Scenario()).MayLackViolation() {
			return fmt.Sprintf("%s at step %d or later: %s", Violated, v.Step, v.Title)
		}
		return fmt.Sprintf("%s at step %d: %s", Violated, v.Step, v.Title)
	}
	status := r.Status()
	reason := "this setup has no property that a run could violate"
	switch origin := traceinfo.Of(r.Setup.Scenario()).Origin; {
	case status == Clean:
		reason = "this run violates no required property"
	case origin == traceinfo.OriginLog:
		reason = "a log has no properties"
	case origin == traceinfo.OriginTrace:
		reason = "the file reports no violation, and has no properties to check"
	case origin == traceinfo.OriginGraph:
		reason = "a state graph has no properties"
	}
	return fmt.Sprintf("%s: %s", status, reason)
}

// Violations returns the required properties that are violated at a step.
func (r *Run) Violations(step int) []engine.PropertyStatus {
	return onlyRequired(r.Trace.Violations(step))
}

// NewViolations returns the required properties that are violated at a step, but not at the one before.
func (r *Run) NewViolations(step int) []engine.PropertyStatus {
	return onlyRequired(r.Trace.Breaks(step))
}

func onlyRequired(violated []engine.PropertyStatus) []engine.PropertyStatus {
	return slices.DeleteFunc(violated, func(v engine.PropertyStatus) bool { return !v.IsRequiredViolation() })
}

// ViolationAt returns the one violation to report for a step, or false if no required property is
// violated there. Properties that this step newly violates come first, and among equals, the property that the
// preset is about.
func (r *Run) ViolationAt(step int) (Violation, bool) {
	trace := r.Trace
	if traceinfo.Of(r.Setup.Scenario()).MayLackViolation() {
		trace = r.reported
	}
	violated := onlyRequired(trace.Breaks(step))
	if len(violated) == 0 {
		violated = onlyRequired(trace.Violations(step))
	}
	if len(violated) == 0 {
		return Violation{}, false
	}
	i := slices.IndexFunc(violated, func(v engine.PropertyStatus) bool { return v.Property == r.presetProperty })
	return Violation{violated[max(0, i)], step}, true
}

// FirstViolation returns the earliest violation of the run, or false if there is none.
func (r *Run) FirstViolation() (Violation, bool) {
	if r.firstViolated >= 0 {
		return r.ViolationAt(r.firstViolated)
	}
	return Violation{}, false
}

// MainViolation returns the violation at the first step that violates the property that the preset is
// about, or else the earliest of any property. It returns false if there is none.
func (r *Run) MainViolation() (Violation, bool) {
	if step := compare.FirstViolation(r.Trace, r.presetProperty); step >= 0 {
		return r.ViolationAt(step)
	}
	return r.FirstViolation()
}

package analysis

import (
	"cmp"
	"strings"

	"interleave/engine"
	"interleave/engine/compare"
)

// A summary describes a failure or a good end in the model's short texts. Where a short text is missing, the model's
// longer text is used. A field is empty if the model has neither.
type summary struct {
	engine.Synopsis
	Property string // the property that is violated; at a good end, the one that the unpatched run violates
	Step     int    // of the failure, or -1

	IsOtherProblem bool // the failure has nothing to do with the report's bug
	TellsEvent     bool // Failure is the model's own short text, which describes the event too
	ChecksRecovery bool // the model tests its data to detect a recovery, and not only the properties
	IsReported     bool // the report's own run violates that property too
	// FailsUnpatched and FailsPatched say that the same events violate that property on the same nodes in that version.
	FailsUnpatched, FailsPatched bool
	Limit                        string // the preset that shows the patched failure as a known limit, or ""
}

// Summarize returns the summary of the failure that a step causes, or else of the latest failure before that step. If
// the run has not failed by then, the summary says how it avoids the unpatched failure. The result must have an
// extended run.
func (r *Result) Summarize(step int) summary {
	f := r.Extended
	if f.steps[step].failure < 0 {
		return r.summarizeGoodEnd()
	}
	if !f.causesFailure(step) {
		step = f.worstFailureStep(f.steps[step].failure, step)
	}
	at := f.momentAt(step, step)
	property := f.propertyDeclaration(at.Rule)
	s := summary{Synopsis: callDeclared(f.declared.Synopsis, at), Property: at.Rule, Step: step, IsOtherProblem: f.isOtherProblem(step)}
	s.Outcome = cmp.Or(s.Outcome, f.labelOfFailure(step))
	s.TellsEvent = s.Failure != ""
	s.ChecksRecovery = f.declared.IsRestored != nil
	s.Failure = cmp.Or(s.Failure, f.describeViolation(at))
	s.Why = cmp.Or(s.Why, callDeclared(property.Cause, at))
	s.Impact = cmp.Or(s.Impact, callDeclared(property.Effect, at))
	s.Patch = cmp.Or(s.Patch, callDeclared(property.Patch, at))
	if unpatched := r.WithRole(engine.SetupUnpatched); unpatched != nil {
		s.FailsUnpatched = f.sharesFailure(s.Property, unpatched.Extended)
	}
	if patched := r.WithRole(engine.SetupPatched); patched == r {
		s.FailsPatched = true
		s.Limit = f.knownLimitPreset(at)
	} else if patched != nil {
		e := patched.RunEnding()
		s.Limit = e.Limit
		s.FailsPatched = e.Conclusion.Kind == RunFails && f.sharesFailure(s.Property, patched.Extended)
	}
	if !s.IsOtherProblem {
		report := r.reportPresetRun()
		s.IsReported = report != nil && report.violates(s.Property)
		if report == nil || report.hasFailureLike(s.Property) { // the report's texts apply only to the same kind of failure
			r.fillFromReport(&s, property)
		}
	}
	return s
}

// fillFromReport fills the empty texts of s from the scenario's general description of its bug. It skips a text for
// which the property declares a function: if that function returned "", the text does not apply to this run.
func (r *Result) fillFromReport(s *summary, property engine.RuleEnding) {
	if property.Patch == nil {
		s.Patch = cmp.Or(s.Patch, patchNote(r.Address.Scenario))
	}
	if !r.blamesUnpatchedCode(*s) {
		return
	}
	if property.Cause == nil {
		s.Why = cmp.Or(s.Why, r.Address.Scenario.Mechanic)
	}
	if property.Effect == nil {
		s.Impact = cmp.Or(s.Impact, r.Address.Scenario.Impact)
	}
}

// blamesUnpatchedCode reports whether only the unpatched code can have caused the failure. A faulty fix may violate
// the same property for another reason: it applies an entry twice, where the bug skips the entry.
func (r *Result) blamesUnpatchedCode(s summary) bool {
	own := r.Address.Setup
	unpatched, hasVersions := compare.WithRole(own, engine.SetupUnpatched)
	if !hasVersions || own == unpatched {
		return true
	}
	patched, _ := compare.WithRole(own, engine.SetupPatched)
	for _, version := range own.Against(unpatched) {
		if !patched.Is(version.Key, version.Choice) {
			return false // a node runs another fix
		}
	}
	return s.FailsUnpatched && !s.FailsPatched
}

func (r *Result) summarizeGoodEnd() summary {
	f := r.Extended
	at := f.momentAt(f.Trace.Len(), -1)
	if other := r.baselineRun(); other != nil {
		at.Rule = other.mainViolatedProperty()
	}
	s := summary{Synopsis: callDeclared(f.declared.Synopsis, at), Property: at.Rule, Step: -1}
	if s.Patch == "" && f.declared.Acts != nil && f.Landmarks.Acts >= 0 {
		s.Patch = f.ActsLine() + "."
	}
	s.Patch = cmp.Or(s.Patch, patchNote(r.Address.Scenario))
	return s
}

// patchNote returns the note of the patched version with a full stop, or "".
func patchNote(s *engine.Scenario) string {
	patched, ok := s.Patched()
	if !ok {
		return ""
	}
	for _, sw := range s.Switches {
		for _, o := range sw.Choices[1:] {
			if sw.Version && o.Note != "" && patched.Is(sw.Key, o.Key) {
				return strings.TrimSuffix(o.Note, ".") + "."
			}
		}
	}
	return ""
}

package narrative

import (
	"cmp"
	"slices"
	"unicode/utf8"

	"interleave/engine/analysis"
)

// These are the labels of a box that are the same in every model. The functions below complete four more: "can fail
// from here", "cannot fail from here", "waits for …" and "later, …". All other labels are the model's own words.
const (
	failsLabel        = "fails"
	recoversLabel     = "fails, then recovers"
	otherBugLabel     = "a different bug remains"
	defectLabel       = "no failure, but a defect"
	passesLabel       = "passes; " + otherRunLabel
	rejectedLabel     = "passes, but is rejected"
	avoidsLabel       = "avoids the failure"
	curedLabel        = "this bug cannot happen"
	noFailureLabel    = "no failure in this run"
	soFarLabel        = "no failure so far"
	inconclusiveLabel = "inconclusive"
	pendingLabel      = "looking ahead…"
)

// labelOf shortens the conclusion of a box to a label of a few words. If the conclusion has a caveat, the label
// claims less, and the sentence gives the reason.
func labelOf(box analysis.VersionResult, from string) string {
	switch c := box.Conclusion; {
	case c.Kind == analysis.SearchPending:
		return pendingLabel
	case c.WaitsFor != "":
		return firstFitting("waits for "+c.WaitsFor, "waits for a fault to end")
	case c.Kind == analysis.RunFails:
		return failureLabel(box)
	case c.Kind == analysis.TailFails:
		return tailLabel(box)
	case c.IsOtherProblem || c.Caveat == analysis.Stalls:
		return otherBugLabel
	case c.Kind == analysis.CanFail:
		return "can fail from " + from
	case c.Kind == analysis.RunAvoidsBug || c.Achieved != "":
		return cmp.Or(box.Of.Summarize(box.Of.Extended.Trace.Len()).Outcome, avoidsLabel)
	case c.Kind == analysis.RunPasses || c.Kind == analysis.CannotFail:
		return passingLabel(box, from)
	}
	return inconclusiveLabel // the search or the tail was cut short
}

// passingLabel is for a run that passes without showing a cure, and for an outlook without a failure.
func passingLabel(box analysis.VersionResult, from string) string {
	c := box.Conclusion
	isEnding := c.Kind == analysis.RunPasses
	switch c.Caveat {
	case analysis.WorkUndone:
		return c.Detail
	case analysis.InfeasibleStep, analysis.HaltedNow, analysis.HaltsInTheEnd:
		return inconclusiveLabel
	case analysis.BoundReached, analysis.SetupTooSmall:
		if isEnding { // the bound has cut the tail short, and may hide a liveness failure
			return soFarLabel
		}
	}
	switch {
	case c.Caveat == analysis.LatentDefect || box.Outcome == analysis.Dormant:
		return defectLabel
	case c.Caveat == analysis.VersionRejected:
		return rejectedLabel
	case c.Caveat != 0:
		return noFailureLabel
	case isEnding && c.Detail != "": // the model calls the run inconclusive
		return inconclusiveLabel
	case isEnding:
		return noFailureLabel
	case c.MayStall:
		return curedLabel
	}
	return "cannot fail from " + from
}

// failureLabel names the failure of a run that has failed, or must fail.
func failureLabel(box analysis.VersionResult) string {
	c := box.Conclusion
	hasFailure := box.Of.Extended.Marks.Failure >= 0
	switch {
	case c.IsOtherProblem && hasFailure: // the sentence and the story say that it is not this bug
		return firstFitting(box.Of.Summarize(box.Step).Outcome, failsLabel)
	case c.IsOneOfSeveral || !hasFailure:
		return failsLabel
	case c.Recovers:
		return recoversLabel
	}
	return box.Of.Summarize(box.Step).Outcome
}

// tailLabel names the failure that the tail reaches, although other events could still prevent it.
func tailLabel(box analysis.VersionResult) string {
	const unnamed = "later, a failure"
	if harm := box.Of.Extended.Marks.Failure; harm >= 0 {
		failure := box.Of.Summarize(harm).Outcome
		return firstFitting("later, "+failure, failure, unnamed)
	}
	return unnamed
}

// firstFitting returns the first label that is short enough for a box. The last label must be short enough.
func firstFitting(labels ...string) string {
	const maxLength = 25
	return labels[slices.IndexFunc(labels, func(l string) bool { return utf8.RuneCountInString(l) <= maxLength })]
}

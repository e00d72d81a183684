package verdict

import (
	"cmp"
	"slices"
	"unicode/utf8"

	"interleave/engine/analysis"
)

// Kind names a row of the table "Signs of a box" in docs/reference.md. [OfProperty] uses some of the same kinds for
// the result of a search.
type Kind string

// The kinds, in the order of that table, and spelled as in JSON.
const (
	Pending      Kind = "pending"      // a search has not ended, or was declined
	Fails        Kind = "fails"        // the run has failed, or must fail
	MayFail      Kind = "may-fail"     // the run fails if it is left alone, or some interleaving does
	Waiting      Kind = "waiting"      // the reader must end a fault, or hold an election
	Stalled      Kind = "stalled"      // a node stalls, or can stall, although no property is violated
	Undone       Kind = "undone"       // the work at stake is never done
	Inconclusive Kind = "inconclusive" // the run is infeasible, the system halts, or a bound or limit is reached
	Defect       Kind = "defect"       // a latent defect remains
	Lucky        Kind = "lucky"        // this run passes, but another fails with the same versions
	Passes       Kind = "passes"       // nothing fails, which does not show a fix
	Safe         Kind = "safe"         // the run avoids the failure of the unpatched version, or no interleaving fails
)

// These labels are the same in every model. All others have a model's own words.
const (
	failsLabel        = "fails"
	otherBugLabel     = "a different bug remains"
	inconclusiveLabel = "inconclusive"
	defectLabel       = "no failure, but a defect"

	RecoversLabel  = "fails, then recovers"
	noFailureLabel = "no failure in this run"
	LuckyLabel     = "passes; another run fails"
)

// decide returns the kind, the sign and the label of a box. It has one check for each row of the table, and the first
// row that applies counts.
func decide(b Box) (Kind, analysis.Sign, string) {
	c := b.Conclusion
	switch {
	case b.IsPending, b.Objection.Kind == SearchPending:
		return Pending, analysis.NoSign, "looking ahead…"

	case c.Kind == analysis.RunFails:
		return Fails, analysis.Bad, failureLabel(b)

	case b.mayFail():
		return MayFail, analysis.Warning, riskLabel(b)

	case c.WaitsFor != "":
		return Waiting, analysis.NoSign, firstFitting("waits for "+c.WaitsFor, "waits for a fault to end")

	case c.Caveat == analysis.Stalls:
		return Stalled, analysis.NoSign, otherBugLabel

	case c.Caveat == analysis.WorkUndone:
		return Undone, analysis.NoSign, c.Detail

	case b.isInconclusive():
		return Inconclusive, analysis.NoSign, inconclusiveLabel

	case b.isCutByBound():
		return Inconclusive, analysis.NoSign, "no failure so far"

	case c.Caveat == analysis.LatentDefect:
		return Defect, analysis.Warning, defectLabel

	case b.Outcome == analysis.Latent: // in an outlook, ▲ would mean that some interleaving fails
		return Defect, analysis.NoSign, defectLabel

	case b.Objection.Kind == AnotherRunFails:
		return Lucky, analysis.Warning, LuckyLabel

	case !b.showsCure(), b.Objection.Kind != NoObjection:
		return Passes, analysis.NoSign, passingLabel(b)

	case b.violatesProperty(): // the defect is gone in the end, or a bound of 0 keeps it from causing a failure
		return Defect, analysis.NoSign, defectLabel
	}
	return Safe, analysis.Good, passingLabel(b)
}

// mayFail reports whether the tail fails, or a search has found a counterexample from the step shown.
func (b Box) mayFail() bool {
	isEnding := b.Outlook == nil
	return b.Conclusion.Kind == analysis.CanFail || isEnding && b.Outcome == analysis.Open
}

// isInconclusive reports whether the box shows neither a failure nor its absence.
func (b Box) isInconclusive() bool {
	c := b.Conclusion
	if b.Panic != nil || c.Kind == analysis.SearchIncomplete || c.Kind == analysis.TailCutShort {
		return true
	}
	switch c.Caveat {
	case analysis.InfeasibleStep, analysis.HaltedNow, analysis.HaltsInTheEnd:
		return true
	case analysis.NotRepeated, analysis.ModelDoubts, analysis.LacksEvents:
		return true
	}
	return false
}

// isCutByBound reports whether a bound of the model ends the tail before a fix has prevented the failure. The bound
// may hide a liveness failure.
func (b Box) isCutByBound() bool {
	c := b.Conclusion
	return c.Kind == analysis.RunPasses && c.Caveat == analysis.BoundReached && c.Achieved == ""
}

// violatesProperty reports whether a step that the box judges violates a required property. An ending also judges the
// tail.
func (b Box) violatesProperty() bool {
	if b.Result == nil {
		return false
	}
	isEnding := b.Outlook == nil
	return isEnding && b.Result.Extended.Landmarks.Latent >= 0 || b.Result.Run().Status() == analysis.Violated
}

// showsCure reports whether the run alone would earn ✓. Versions other than the patch must also be free of an
// [Objection].
func (b Box) showsCure() bool {
	c := b.Conclusion
	if b.Panic != nil || b.IsPending {
		return false
	}
	if c.Achieved != "" { // the fix has prevented the failure before a bound has ended the run
		return b.Result.Panic() == nil
	}
	return c.Kind == analysis.RunAvoidsBug || c.Kind == analysis.CannotFail && c.EndsWell
}

// failureLabel names the failure of a run that has failed, or must fail.
func failureLabel(b Box) string {
	c := b.Conclusion
	hasFailure := b.Result.Extended.Landmarks.Failure >= 0
	switch {
	case c.IsOtherProblem && hasFailure: // the sentence and the story say that it is not this bug
		return firstFitting(b.Result.Summarize(b.Step).Outcome, failsLabel)
	case c.IsOneOfSeveral || !hasFailure:
		return failsLabel
	case c.Recovers:
		return RecoversLabel
	}
	return b.Result.Summarize(b.Step).Outcome
}

// riskLabel names a failure that other events could still prevent.
func riskLabel(b Box) string {
	const unnamed = "later, a failure"
	if b.Outlook != nil && b.Conclusion.IsOtherProblem {
		return otherBugLabel
	}
	if b.Outlook != nil {
		return "can fail from here"
	}
	step := b.Result.Extended.Landmarks.Failure
	if step < 0 {
		return unnamed
	}
	failure := b.Result.Summarize(step).Outcome
	return firstFitting("later, "+failure, failure, unnamed)
}

// passingLabel says what happens in a run without a failure. With a caveat, the label claims less, and the box's
// sentence gives the reason.
func passingLabel(b Box) string {
	c := b.Conclusion
	switch {
	case c.Kind == analysis.RunAvoidsBug || c.Achieved != "":
		return cmp.Or(b.Result.Summarize(b.Result.Extended.Trace.Len()).Outcome, "avoids the failure")
	case c.Kind == analysis.RunPasses || c.Caveat != 0:
		return noFailureLabel
	case c.MayStall:
		return "this bug cannot happen"
	}
	return "cannot fail from here"
}

// firstFitting returns the first label that is short enough for a box. The last label must be short enough.
func firstFitting(labels ...string) string {
	const maxLength = 25
	return labels[slices.IndexFunc(labels, func(l string) bool { return utf8.RuneCountInString(l) <= maxLength })]
}

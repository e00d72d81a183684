package analysis

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/sentences"
)

// VersionResults is the verdict that a page shows: one box for each version, such as "Unpatched: ✕ stale read". It also
// has the events that the page's Next button follows.
type VersionResults struct {
	// Versions has the unpatched version, the patch, and then the run's own versions if they are neither, or else
	// the follow-up that the reader has left. Without a patch there is one box.
	Versions []VersionResult
	// GivesEndings is true if each box says how the run ends. Otherwise each gives its outlook, or
	// all are pending.
	GivesEndings bool
	// Counterexample is this run, continued with the counterexample that the page announces, as in "The OMs
	// can diverge in 14 steps". Next and Play follow it. It is nil if they follow the run's own
	// steps and its tail instead.
	Counterexample *Result

	of *Result
}

// VersionResult is the answer of a [VersionResults] for one choice of versions.
type VersionResult struct {
	Ending
	Setup  engine.Setup
	Result *Result       // the run in this version; nil if the model panics
	Panic  *engine.Panic // that panic, or nil
	// HasValidOrder is false if these versions do their work in another order, and the run's events cannot all be put into
	// that order. The values of Of then say nothing about the versions. It is also false after a panic.
	HasValidOrder bool
}

// InEachVersion returns the verdict that pages print. It asks the same question of each version, and gives each answer a
// [VersionResult]. The result must have an extended run.
//
// The question is "How does the run end?" if asksEnding is set, or if in any version the run has failed, must fail or
// is infeasible. Otherwise it is "What can happen after the step shown?". Each box describes only its own version, so
// boxes with equal results have equal conclusions.
func (r *Result) InEachVersion(asksEnding bool) *VersionResults {
	g, isOpen := r.newVersionResults(r.boxSetups(), asksEnding)
	if !g.GivesEndings && !isOpen {
		g.prepareOutlooks()
	}
	g.fill(isOpen)
	g.shareLargerSearch()
	for i := range g.Versions {
		if b := &g.Versions[i]; b.Result != nil && b.Outlook != nil {
			_ = engine.CatchPanic(func() { b.Ending = b.ownOutlook() })
		}
	}
	return g
}

// ownOutlook returns the outlook of a box, without the caveats that are not caused by the box's version. For example,
// a run waits for a crashed node in every version, so the box does not mention that wait. But a box with a caveat
// claims only that this run has no failure, and so must say that the run has not ended.
func (r VersionResult) ownOutlook() Ending {
	a := r.Result
	o := r.Outlook
	f := r.Result.Extended
	isOwnWait := o.Conclusion.Kind == CannotFail && a.isOwnWait()
	needsSetting := f.finalWait().holds && f.awaited.needsSetting
	if o.proof != nil && o.Panic == nil {
		proof := *o.proof
		halted := halts{now: f.haltedAt(a.shownStep()), end: f.haltedAt(f.Trace.Len())}
		if f.finalWait().holds && !isOwnWait && !needsSetting { // the search has also tried the events that end the wait
			halted = halts{}
		}
		if o.Conclusion.Caveat == SetupTooSmall && a.isUnpatchedProven() {
			// The unpatched box then shows no such caveat, so this box should not either.
			proof.isSetupSafe = true
		}
		o = a.safeOutlook(&proof, halted)
		if f.haltedAt(a.shownStep()).holds && f.haltedAt(f.Trace.Len()).holds {
			o.Conclusion.EndsWell = false // nothing can fail, but nothing works either
		}
	}
	e := a.outlookAsEnding(o)
	speaksOfThisRun := e.Conclusion.Caveat != 0 && e.Conclusion.Caveat != Stalls
	if !isOwnWait && !speaksOfThisRun {
		e.Conclusion.WaitsFor = ""
	}
	if caveat := e.Conclusion.Caveat; needsSetting && (caveat == HaltedNow || caveat == HaltsInTheEnd) {
		e.Conclusion.WaitsFor = f.awaited.event
	}
	return e
}

// isUnpatchedProven reports whether a stored search shows that the unpatched version cannot fail in r's settings.
func (r *Result) isUnpatchedProven() bool {
	o := r.WithRole(engine.SetupUnpatched).Outlook()
	return o != nil && o.proof != nil && o.proof.isSetupSafe
}

// newVersionResults returns a [VersionResults] with a box for each setup, but no answers yet. isOpen means that a
// pending search may still change whether the boxes give endings or outlooks.
func (r *Result) newVersionResults(setups []engine.Setup, givesEndings bool) (g *VersionResults, isOpen bool) {
	g = &VersionResults{of: r, GivesEndings: givesEndings}
	consider := func(of *Result) *Result {
		isSettled, isPending := of.isSettled()
		g.GivesEndings = g.GivesEndings || isSettled
		isOpen = isOpen || isPending
		return of
	}
	for _, setup := range setups {
		b := VersionResult{Setup: setup}
		b.Panic = engine.CatchPanic(func() {
			b.Result = consider(r.inBox(setup))
			b.HasValidOrder = r.canReorderFor(setup)
		})
		g.Versions = append(g.Versions, b)
	}
	if unpatched := r.WithRole(engine.SetupUnpatched); !g.GivesEndings && unpatched != nil && unpatched != g.Versions[0].Result {
		consider(unpatched)
	}
	return g, isOpen
}

// prepareOutlooks tells the backend which searches the boxes are about to ask for. A panic of the model is left to fill,
// which meets it again and knows whose box it belongs to.
func (r *VersionResults) prepareOutlooks() {
	_ = engine.CatchPanic(func() {
		var queries []OutlookQuery
		for _, b := range r.Versions {
			if b.Result != nil && b.Result.hasOutlook() {
				queries = append(queries, b.Result.outlookQuery())
			}
		}
		r.of.backend.Prepare(queries)
	})
}

// fill gives each box its ending or its outlook, as r.GivesEndings says. If isOpen is set and the
// boxes do not give endings, they all say "Looking ahead…".
func (r *VersionResults) fill(isOpen bool) {
	answer := func(a *Result) Ending {
		switch {
		case r.GivesEndings:
			return r.endingOf(a)
		case isOpen:
			return Ending{
				Outcome:    a.Extended.End,
				Conclusion: Conclusion{Kind: SearchPending},
				IsPending:  true,
				Rejected:   a.Address.Setup.Rejected(),
			}
		}
		return a.outlookAsEnding(a.outlookOfReportedBug())
	}
	for i := range r.Versions {
		if b := &r.Versions[i]; b.Panic == nil {
			b.Panic = engine.CatchPanic(func() { b.Ending = answer(b.Result) })
		}
		if b := &r.Versions[i]; b.Panic != nil {
			b.Result = nil
			b.HasValidOrder = false
		}
	}
	r.announceCounterexamples()
}

// announceCounterexamples chooses the counterexample that each box announces, and the one that Next follows.
func (r *VersionResults) announceCounterexamples() {
	r.exchangeCounterexamples()
	if r.of.shownStep() == r.of.Extended.StepsBeforeTail {
		r.Counterexample = r.ownBox().announcedCounterexample()
	}
}

// ownBox returns the box of the run's own versions.
func (r *VersionResults) ownBox() VersionResult {
	return r.Versions[slices.IndexFunc(r.Versions, func(b VersionResult) bool { return b.Setup == r.of.Address.Setup })]
}

// boxSetups returns the setups of the boxes of a [VersionResults].
func (r *Result) boxSetups() []engine.Setup {
	own := r.Address.Setup
	unpatched, _ := compare.PlainRole(own, engine.SetupUnpatched)
	patched, hasPatch := compare.PlainRole(own, engine.SetupPatched)
	if !hasPatch || patched == unpatched {
		return []engine.Setup{own}
	}
	if own != unpatched && own != patched {
		return []engine.Setup{unpatched, patched, own}
	}
	if left, ok := r.LeftFollowUp(); ok {
		return []engine.Setup{unpatched, patched, left}
	}
	return []engine.Setup{unpatched, patched}
}

// isSettled reports whether the run's result is already certain: it has failed, must fail, or is infeasible.
// isPending is true if only a search can tell, and the backend has declined that search.
func (r *Result) isSettled() (isSettled, isPending bool) {
	needsSearch := func() bool {
		return r.Extended.isEndPending() || r.Extended.IsPending && !r.Extended.IsKnown(r.shownStep())
	}
	settled := func() bool {
		f := r.Extended
		now := r.Extended.OutcomeAt(r.shownStep())
		fails := f.End == Failed || f.End == Recovered || now == Inevitable
		isInfeasible := f.End == Infeasible || now == Infeasible
		return fails || isInfeasible
	}
	if !settled() && needsSearch() {
		r.ensureInevitableSteps()
	}
	return settled(), !settled() && needsSearch()
}

// endingOf returns the ending of the run in one version. It never calls a failure a regression; [Result.Contrast] does
// that. Avoiding a regression of the patch is no [RunAvoidsBug]: the unpatched version avoids that too.
func (r *VersionResults) endingOf(a *Result) Ending {
	e := r.endingBesideOther(a)
	e.Conclusion.IsRegression = false
	unpatched := a.WithRole(engine.SetupUnpatched)
	if e.Outcome == OK && unpatched != nil && !unpatched.Extended.EndsBadly() {
		return a.Extended.Ending(unpatched.Extended)
	}
	return e
}

// endingBesideOther returns the ending of a result, adjusted for the other boxes. A failure is not called a
// regression if another box violates the same property. The run is not called infeasible unless the other boxes say
// so too.
func (r *VersionResults) endingBesideOther(a *Result) Ending {
	e := a.RunEnding()
	for _, other := range r.Versions {
		if other.Result == nil || other.Result == a {
			continue
		}
		switch {
		case e.Conclusion.Kind == RunFails && other.Result.Extended.violates(a.Extended.EndingProperty()):
			return a.Extended.Ending(nil)
		case e.Outcome == Infeasible && other.Result.Extended.End != Infeasible:
			return a.Extended.endingAs(OK, nil)
		}
	}
	return e
}

// Explain is like [Result.Explain], but agrees with the boxes. If the step shown causes the report's failure, it
// explains that failure. Otherwise it explains the failure that the box of the run's own versions names, or else the
// failure that another box names. If the box of the patch announces a failure, the line on the patch mentions it.
// Patched is set only if the patch prevents the failure that is explained.
func (r *VersionResults) Explain(property string) Explanation {
	a := r.of
	var e Explanation
	ok := false
	f := a.Extended
	step := a.shownStep()
	isAhead := f.steps[step].failure < 0 || step < f.endingStep()
	showsTheBugNow := f.causesFailure(step) && !f.isOtherProblem(step)
	followsBoxes := f.StepsBeforeTail > 0 && isAhead && !showsTheBugNow
	if property == "" && followsBoxes {
		e, ok = r.explainBoxes()
	}
	if !ok {
		e = a.Explain(property)
	}
	if !e.patchCures {
		e.Patched = nil
	}
	last := len(e.Lines) - 1
	endsWithPatch := last >= 0 && e.Lines[last].Topic == OfPatch
	if endsWithPatch && len(r.Versions) > 1 && !e.tellsRemainingFailure {
		e.Lines[last].Text = strings.TrimSpace(e.Lines[last].Text + " " + r.Versions[1].describeRiskBeside(e))
	}
	return e
}

// describeRiskBeside describes the failure that r, the box of the patch, announces. It adds the cause if e gives a
// different cause. It returns "" if r announces no failure, or if e explains that failure already.
func (r VersionResult) describeRiskBeside(e Explanation) string {
	if r.Outlook == nil || r.Outlook.Failure != FailurePossible {
		return ""
	}
	var why Why
	risk := r.Result.Extended.describeRisk(r.Outlook.Property)
	if path := r.announcedCounterexample(); path != nil {
		why = path.Extended.Why(r.Outlook.Property)
	}
	switch {
	case !r.Outlook.Conclusion.IsOtherProblem:
		return e.describeFailureWithPatch(risk, why)
	case why.Cause == e.Cause:
		return ""
	}
	return fmt.Sprintf(sayOtherRemains, risk) + unsaidSentences(why.Cause, e.Cause)
}

// explainBoxes explains the first failure that a box names. It tries the box of the run's own versions
// first. It returns false if no box names a failure.
func (r *VersionResults) explainBoxes() (Explanation, bool) {
	others := slices.DeleteFunc(slices.Clone(r.Versions), func(b VersionResult) bool { return b.Setup == r.of.Address.Setup })
	for _, b := range slices.Insert(others, 0, r.ownBox()) {
		var e Explanation
		switch property := b.failureProperty(); {
		case property == "":
			continue
		case b.Outlook == nil:
			e = b.Result.Explain(property)
		default:
			path := b.announcedCounterexample()
			if path == nil {
				continue
			}
			e = path.explainRun("", b.Result.shownStep())
			if path != r.Counterexample {
				e.Patched = nil // the patch would act in a run that the timeline does not show
			}
			f := b.Result.Extended
			tailFails := f.End == Open && f.endingStep() >= 0
			counterexampleLeavesTail := !f.Schedule.HasPrefix(path.Address.Schedule)
			if tailFails && counterexampleLeavesTail && e.FailureStep >= 0 {
				alone := f.describeViolation(f.momentAt(f.endingStep(), f.endingStep()))
				// Without this sentence, the reader would think that only the counterexample fails.
				e.Lines[1].Text += " " + fmt.Sprintf(sayAloneToo, alone)
			}
		}
		if b.Result != r.of {
			e.Version = sentences.SetupVersions(b.Setup)
			if e.Patched == b.Result { // here the patched run is the one that fails, so it cannot be offered as the fix
				e.Patched = nil
			}
		}
		return e, true
	}
	return Explanation{}, false
}

// failureProperty returns the property whose violation the box names, or "".
func (r VersionResult) failureProperty() string {
	switch {
	case r.Result == nil || r.IsPending:
		return ""
	case r.Outlook != nil:
		return r.Outlook.Property
	}
	return r.Result.Extended.EndingProperty()
}

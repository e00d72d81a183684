package diagram

import (
	"slices"
	"sync"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/internal/replicas"
	"interleave/engine/scene"
)

// An Annotator adds the highlights that depend on the whole run, not only on one step. It is not
// safe for concurrent use.
type Annotator struct {
	result    *analysis.Result
	extended  *analysis.ExtendedRun
	unpatched *analysis.ExtendedRun // the same events without the patch; nil unless the run has the patch
	focus     initialFocus
	cure      func() cure // lazy, since it draws many steps

	preset *presetRun // the preset that the run follows or has branched off from, or nil
}

// An initialFocus says what a small screen shows first. It is the same for all steps of a run, so
// that nothing moves between them.
type initialFocus struct {
	failingPlaces []placeKey // the places that show the failure and its cause
	firstNode     string     // the key of the replica with the failure
}

// NewAnnotator returns an annotator for the run of result, without starting a search. If result
// has no extended run, as for an opened file, the annotator does nothing.
func NewAnnotator(result *analysis.Result) *Annotator {
	a := &Annotator{result: result, extended: result.Extended}
	if a.extended == nil {
		return a
	}
	a.preset = findPreset(result)
	a.cure = sync.OnceValue(a.findCure)
	if differsOnlyByPatch(a.extended.Setup) {
		if unpatched := result.WithRole(engine.SetupUnpatched); unpatched != nil {
			a.unpatched = unpatched.Extended
		}
	}
	a.focus = firstFailureFocus(a.extended)
	if a.focus.failingPlaces == nil && a.unpatched != nil {
		a.focus = firstFailureFocus(a.unpatched)
	}
	return a
}

// Annotate adds to s, the diagram of the given step, everything that depends on the whole run. It calls [Diagram.Judge],
// gives a preset its columns, and makes a small screen show the failure first. If the run ends well, it also
// highlights the values that the patch has kept correct and the values on which the replicas have converged.
// The item that is red without the patch becomes green: see [Diagram.Cure].
func (a *Annotator) Annotate(s *Diagram, step int) {
	if a.extended == nil {
		return
	}
	flagByOutcome(s.Scene, a.extended, step)
	if f := a.extended; step == f.Trace.Len() && f.End == analysis.OK && f.Stop == analysis.AtModelBound {
		s.Judge(analysis.Recovered) // The run has only reached a bound of the model, so unfinished work is not flagged.
	}
	s.preset = a.preset
	s.pairedPlaces = a.findPairedPlaces
	s.initialFocus = a.focus
	s.cureNow = func() cure { return a.cureAt(step) }
	a.labelVersions(s, step)
	if run := a.extended.Replicas(); run.HasData() {
		s.comparison = func() *replicas.Step { return run.At(step) }
	}
	if a.extended.OutcomeAt(step) == analysis.Failed && len(a.extended.Trace.Breaks(step)) > 0 {
		s.subject = spot{} // the failure's badge is the only strong highlight of this step
	}
	if !a.extended.EndsWell() {
		return
	}
	if a.unpatched != nil && !a.lacksEvents() {
		s.patchEffects = a.patchEffectsAt(s.Scene, step)
	}
	if step == a.extended.Landmarks.Acts && s.subject == (spot{}) && s.patchEffects != nil {
		s.subject = s.patchEffects[0].spot
	}
	s.hasConverged = a.extended.HasConverged(step)
	if s.hasConverged { // converged replicas should look alike, so keep only the most important note on the patch
		s.patchEffects = s.patchEffects[:min(1, len(s.patchEffects))]
	}
	endsRightlyApart := a.extended.Landmarks.Agree < 0 && step == a.extended.Trace.Len() && a.extended.DiffersRightly(step)
	if s.hasConverged || endsRightlyApart {
		s.ticked = tickedPlaces(s.Scene)
	}
}

// lacksEvents reports whether the patched run differs only because it skips steps. The patch has then saved nothing.
func (a *Annotator) lacksEvents() bool {
	return a.extended.Landmarks.Acts < 0 && a.extended.Ending(a.unpatched).Conclusion.Caveat == analysis.LacksEvents
}

// findPairedPlaces returns the places that show the run's failure and its cause. It looks at the run three times:
// with its own versions, unpatched and patched. So both sides of a comparison show these places, even if only one
// side fails.
func (a *Annotator) findPairedPlaces() (places []string) {
	runs := []*analysis.Result{a.result, a.result.WithRole(engine.SetupUnpatched), a.result.WithRole(engine.SetupPatched)}
	for _, run := range runs {
		if run != nil && run.Extended != nil {
			for _, at := range firstFailureFocus(run.Extended).failingPlaces {
				places = append(places, at.place)
			}
		}
	}
	return places
}

// differsOnlyByPatch reports whether setup differs from the unpatched code, and only by running the
// patch on some or all components.
func differsOnlyByPatch(setup engine.Setup) bool {
	unpatched, isUnpatched := compare.WithRole(setup, engine.SetupUnpatched)
	patched, isPatched := compare.WithRole(setup, engine.SetupPatched)
	changed := setup.Against(unpatched)
	return isUnpatched && isPatched && len(changed) > 0 &&
		!slices.ContainsFunc(changed, func(a engine.Assignment) bool { return patched.Get(a.Key) != a.Choice })
}

// sceneFlaggedByOutcome returns the scene of a step, in which the values that violate a property are flagged to
// suit the step's outcome, as [Diagram.Judge] describes.
func sceneFlaggedByOutcome(f *analysis.ExtendedRun, step int) scene.Scene {
	drawing := flaggedSceneAt(f.Trace, step)
	flagByOutcome(drawing, f, step)
	return drawing
}

// patchEffectsAt returns the values that the patch has kept correct in patched, the given step's
// scene. It compares with the same step of the unpatched run, or with a later step if that run has
// not failed yet.
func (a *Annotator) patchEffectsAt(patched scene.Scene, step int) []patchEffect {
	end := a.unpatched.Trace.Len()
	acts := a.extended.Landmarks.Acts
	failure := a.unpatched.Landmarks.Failure
	beside := sceneFlaggedByOutcome(a.unpatched, min(step, end))
	if beside.HasFlag(scene.Harm) || beside.HasFlag(scene.Cause) {
		return findPatchEffects(patched, beside, beside)
	}
	switch {
	case step == a.extended.Trace.Len(): // this run has ended, so compare with the end of the other
		beside = sceneFlaggedByOutcome(a.unpatched, end)
	case acts >= 0 && acts <= step && step < failure: // the failure is yet to come, so compare the spots that it will flag
		failed := sceneFlaggedByOutcome(a.unpatched, failure)
		if saved := findPatchEffects(patched, beside, failed); saved != nil || failure <= a.unpatched.StepsBeforeTail {
			return saved
		}
		beside = failed // the unpatched code skips events of this run, and fails only in its tail
	}
	return findPatchEffects(patched, beside, beside)
}

// firstFailureFocus returns what a small screen shows first: the places of the run's first failure and of
// its cause, and the replica concerned. It returns the zero value if there is no failure before the
// tail, since the tail may change with each event that the reader chooses.
func firstFailureFocus(f *analysis.ExtendedRun) (focus initialFocus) {
	step := f.Landmarks.Failure
	if step < 0 || step > f.StepsBeforeTail {
		return focus
	}
	drawing := sceneFlaggedByOutcome(f, step)
	failures := flaggedSpots(drawing, scene.Harm)
	causes := flaggedSpots(drawing, scene.Cause)
	for _, at := range slices.Concat(failures[:min(1, len(failures))], causes[:min(1, len(causes))]) {
		focus.failingPlaces = append(focus.failingPlaces, at.placeKey)
	}
	for _, at := range slices.Concat(failures, causes) {
		if drawing.Node(at.node).Size != scene.Outside {
			focus.firstNode = at.node
			break
		}
	}
	return focus
}

// Judge adjusts the flags with which the scene marks the values that violate a property. If the step's
// outcome is [analysis.Failed], it keeps them. If it is [analysis.Recovered], it removes them. Otherwise
// it turns them into [scene.Cause].
func (d *Diagram) Judge(outcome analysis.Outcome) { adjustFlagsToOutcome(d.Scene, outcome) }

// adjustFlagsToOutcome changes the flags of drawing in place: it keeps them if the outcome is a failure,
// removes them if it is healed, and otherwise turns them into [scene.Cause].
func adjustFlagsToOutcome(drawing scene.Scene, outcome analysis.Outcome) {
	if outcome == analysis.Failed {
		return
	}
	changeFlags(drawing, func(flag scene.Flag) scene.Flag {
		return scene.Cause.If(flag != scene.NoFlag && outcome != analysis.Recovered)
	})
}

// changeFlags replaces the flag of each item and each mark of drawing.
func changeFlags(drawing scene.Scene, change func(scene.Flag) scene.Flag) {
	for _, node := range drawing.Nodes {
		for _, place := range node.Places {
			for i := range place.Items {
				place.Items[i].Flag = change(place.Items[i].Flag)
			}
			for i := range place.Marks {
				place.Marks[i].Flag = change(place.Marks[i].Flag)
			}
		}
	}
}

// tickedPlaces returns the places that get a ✓ when the run ends well: those that have [scene.Place.Ticked] set and
// hold the same as most other replicas.
func tickedPlaces(drawing scene.Scene) (ticked []placeKey) {
	for _, n := range drawing.Nodes {
		for _, p := range n.Places {
			if p.Ticked && n.Condition != scene.NotStarted && replicas.IsLikeMost(drawing, p) {
				ticked = append(ticked, placeKeyOf(n, p))
			}
		}
	}
	return ticked
}

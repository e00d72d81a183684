package stage

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/scene"
)

// Annotator adds to the stages of a run what only the whole run tells. It is not safe for concurrent use.
type Annotator struct {
	forecast *analysis.Forecast
	shipped  *analysis.Forecast // the same schedule as shipped; nil unless the run has the patch
	focus    initialFocus
	earlier  []scene.Scene // see scenesBeforeAgreement
}

// initialFocus is what a small screen shows first. It is the same at every step, so that nothing
// moves.
type initialFocus struct {
	harmPlaces []placeKey // the places of the harm and its cause
	firstNode  string     // the key of the replica with the harm
}

// NewAnnotator returns the annotator of a run. It starts no search. That of an opened file does nothing.
func NewAnnotator(account *analysis.Account) *Annotator {
	a := &Annotator{forecast: account.Forecast}
	if a.forecast == nil {
		return a
	}
	if hasPatch(a.forecast.Setup) {
		if shipped := account.UnderRole(engine.SetupShipped); shipped != nil {
			a.shipped = shipped.Forecast
		}
	}
	if a.focus = newInitialFocus(a.forecast); a.focus.harmPlaces == nil && a.shipped != nil {
		a.focus = newInitialFocus(a.shipped)
	}
	return a
}

// Annotate calls [Stage.Judge] on the stage of a step, and lets a small screen begin with the harm.
// If the run ends well, it marks the values that the patch has saved, and those that agree again.
func (a *Annotator) Annotate(s *Stage, step int) {
	if a.forecast == nil {
		return
	}
	s.Judge(a.forecast.At(step))
	s.initialFocus = a.focus
	if a.forecast.End != analysis.Well || a.forecast.Sign(a.forecast.Trace.Len()) != analysis.Good {
		return
	}
	if a.shipped != nil {
		s.patchEffects = a.patchEffectsAt(s.Scene, step)
	}
	if from := agreeAgainStep(a.forecast); from >= 0 && step >= from {
		s.agreeing = agreeingPlaces(s.Scene, a.scenesBeforeAgreement(from), a.forecast.DiffersRightly(step))
	}
}

// hasPatch reports whether a component runs the patch, and all others run it or the shipped code.
func hasPatch(setup engine.Setup) bool {
	shipped, isShipped := compare.WithRole(setup, engine.SetupShipped)
	patched, isPatched := compare.WithRole(setup, engine.SetupPatched)
	changed := setup.Against(shipped)
	return isShipped && isPatched && len(changed) > 0 &&
		!slices.ContainsFunc(changed, func(a engine.Assignment) bool { return patched.Get(a.Key) != a.Choice })
}

// sceneFlaggedByOutcome returns the drawing of a step with the flags that its stage has.
func sceneFlaggedByOutcome(f *analysis.Forecast, step int) scene.Scene {
	drawing := flaggedSceneAt(f.Trace, step)
	adjustFlagsToOutcome(drawing, f.At(step))
	return drawing
}

// patchEffectsAt compares the scene of a step with the shipped one that stands beside it.
func (a *Annotator) patchEffectsAt(patched scene.Scene, step int) []patchEffect {
	end, acts, harm := a.shipped.Trace.Len(), a.forecast.Marks.Acts, a.shipped.Marks.Harm
	beside := sceneFlaggedByOutcome(a.shipped, min(step, end))
	switch {
	case beside.HasFlag(scene.Harm) || beside.HasFlag(scene.Cause):
	case step == a.forecast.Trace.Len(): // a run at its end stands beside all later steps of the other one
		beside = sceneFlaggedByOutcome(a.shipped, end)
	case acts >= 0 && acts <= step && step < harm: // the harm to come says where to look
		harmed := sceneFlaggedByOutcome(a.shipped, harm)
		if saved := findPatchEffects(patched, beside, harmed); saved != nil || harm <= a.shipped.Own {
			return saved
		}
		beside = harmed // the shipped code skips events of this run, and does the harm in its tail
	}
	return findPatchEffects(patched, beside, beside)
}

// newInitialFocus returns where a run does its harm. The harm of a tail does not count, as it may
// change with each event that a reader chooses.
func newInitialFocus(f *analysis.Forecast) (focus initialFocus) {
	step := f.Marks.Harm
	if step < 0 || step > f.Own {
		return focus
	}
	drawing := sceneFlaggedByOutcome(f, step)
	harms, causes := flaggedSpots(drawing, scene.Harm), flaggedSpots(drawing, scene.Cause)
	for _, at := range slices.Concat(harms[:min(1, len(harms))], causes[:min(1, len(causes))]) {
		focus.harmPlaces = append(focus.harmPlaces, at.placeKey)
	}
	for _, at := range slices.Concat(harms, causes) {
		if drawing.Node(at.node).Size != scene.Outside {
			focus.firstNode = at.node
			break
		}
	}
	return focus
}

// Judge adjusts the flags of the scene to the outcome of the step. A scene flags whatever breaks a
// rule. Before anybody is harmed that is only a cause, and once it has healed it needs no flag.
func (s *Stage) Judge(outcome analysis.Outcome) { adjustFlagsToOutcome(s.Scene, outcome) }

func adjustFlagsToOutcome(drawing scene.Scene, outcome analysis.Outcome) {
	if outcome == analysis.Harm {
		return
	}
	soften := func(flag *scene.Flag) {
		*flag = scene.Cause.If(*flag != scene.NoFlag && outcome != analysis.Healed)
	}
	for _, node := range drawing.Nodes {
		for _, place := range node.Places {
			for i := range place.Items {
				soften(&place.Items[i].Flag)
			}
			for i := range place.Marks {
				soften(&place.Marks[i].Flag)
			}
		}
	}
}

package diagram

import (
	"strings"

	"interleave/engine/analysis"
	"interleave/engine/internal/replicas"
	"interleave/engine/scene"
)

// endsWell reports whether a replay has shown that the run ends without a failure.
func endsWell(f *analysis.ExtendedRun) bool {
	return f.End == analysis.Well && f.Sign(f.Trace.Len()) == analysis.Good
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

// Agreement returns a text such as "The replicas agree." for a step that violates no property. It also reports
// whether the replicas differ at that step, which includes lag. The text ends with outlook, the model's own sentence
// about the step ([scene.Scene.Outlook]). If outlook is "", the text says how the replicas differ.
func (b *Band) Agreement(step int, outlook string) (verdict string, differ bool) {
	relation := b.relation(step)
	compared := b.replicas.At(step)
	switch {
	case relation == replicas.Uncompared:
		verdict = "No property is violated at this step."
	case b.moodAt(step) == moodConverged:
		verdict = "The replicas have converged."
	case relation == replicas.Lags && outlook != "":
		if who := compared.Summary(); who != "" {
			verdict = who + "."
		}
	case b.replicas.HasData():
		verdict = compared.Sentence()
	case relation == replicas.Same:
		verdict = "The replicas agree."
	case outlook != "":
		verdict = "The replicas differ."
	default:
		verdict = "The replicas differ: " + b.trace.ReplicaDifference(step) + "."
	}
	return strings.TrimSpace(verdict + " " + strings.TrimPrefix(outlook, verdict)), !relation.Agrees()
}

// DifferenceMark returns the symbol before the text of [Band.Agreement], if the replicas differ. Lag has none.
func (b *Band) DifferenceMark(step int) string { return lookOf(relationMoods[b.relation(step)]).sign }

func (b *Band) moodAt(step int) mood {
	for _, s := range b.stretches {
		if step <= s.last {
			return s.mood
		}
	}
	return moodUnknown
}

package stage

import (
	"fmt"
	"strings"

	"interleave/engine/analysis"
	"interleave/engine/internal/replicas"
	"interleave/engine/scene"
)

// endsWell reports whether a replay has shown that the run ends without a failure.
func endsWell(f *analysis.Forecast) bool {
	return f.End == analysis.Well && f.Sign(f.Trace.Len()) == analysis.Good
}

// tickedPlaces returns the places with [scene.Place.Ticked] that have the same contents as most of
// those with their key.
func tickedPlaces(drawing scene.Scene) (ticked []placeKey) {
	counts, equals := map[string]int{}, map[[2]string][]placeKey{}
	for _, n := range drawing.Nodes {
		for _, p := range n.Places {
			if p.Ticked && n.Condition != scene.NotStarted {
				same := [2]string{p.ID(), placeFingerprint(p)}
				counts[p.ID()], equals[same] = counts[p.ID()]+1, append(equals[same], placeKeyOf(n, p))
			}
		}
	}
	for same, keys := range equals {
		if 2*len(keys) > counts[same[0]] {
			ticked = append(ticked, keys...)
		}
	}
	return ticked
}

// placeFingerprint returns a string by which the contents of places can be compared. It ignores
// whether an item is in memory or on disk.
func placeFingerprint(p scene.Place) string {
	var b strings.Builder
	for _, item := range p.Items {
		isGone := item.Look == scene.Absent || item.Look == scene.Deleted
		fmt.Fprintln(&b, item.Text, item.Sub, isGone, item.Look == scene.Corrupt)
	}
	for _, mark := range p.Marks {
		fmt.Fprintln(&b, mark.Label)
	}
	return b.String()
}

// Agreement returns a text such as "The replicas agree." for a step that breaks no rule, and
// whether the replicas differ there, if only by lag. The text ends with outlook, the model's own
// sentence about the step ([scene.Scene.Outlook]). If outlook is "", it says how the replicas differ.
func (b *Band) Agreement(step int, outlook string) (verdict string, differ bool) {
	relation, compared := b.relation(step), b.replicas.At(step)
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

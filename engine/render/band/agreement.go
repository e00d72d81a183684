package band

import (
	"strings"

	"interleave/engine/internal/replicas"
)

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

// ComparesAt reports whether any replicas are compared at a step.
func (b *Band) ComparesAt(step int) bool { return b.relation(step) != replicas.Uncompared }

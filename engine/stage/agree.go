package stage

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine/analysis"
	"interleave/engine/scene"
)

// agreementSamples limits how many earlier steps are searched for differences between replicas. A
// place that differed only between two sampled steps is "same", and not "same again".
const agreementSamples = 24

// endsWell reports whether a replay has shown that the run ends without a failure.
func endsWell(f *analysis.Forecast) bool {
	return f.End == analysis.Well && f.Sign(f.Trace.Len()) == analysis.Good
}

// hasConverged reports whether the replicas of a run that ends well have differed, and agree from
// the given step on.
func hasConverged(f *analysis.Forecast, step int) bool {
	return f.Marks.Agree >= 0 && step >= f.Marks.Agree && endsWell(f)
}

// placesThatDiffered returns the keys of the compared places in which the replicas of s have differed
// before they converged. It caches the result, which is the same for all steps.
func (a *Annotator) placesThatDiffered(s *Stage) []string {
	if a.differed != nil {
		return a.differed
	}
	a.differed = []string{}
	t, agreement := a.forecast.Trace, a.forecast.Marks.Agree
	open := slices.DeleteFunc(s.newColumns(s.replicasOf(s.initial)), func(c *column) bool { return !c.isCompared })
	for n := agreement - 1; n >= 0 && len(open) > 0; n -= ceilDiv(agreement, agreementSamples) {
		replicas := s.replicasOf(sceneAt(t, n))
		open = slices.DeleteFunc(open, func(c *column) bool {
			// A view costs more than a scene, so it only confirms what the scene shows.
			differs := comparer{c, nil}.compare(replicas).differs && comparer{c, new(t.View(n))}.compare(replicas).differs
			if differs {
				a.differed = append(a.differed, c.ID())
			}
			return differs
		})
	}
	return a.differed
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

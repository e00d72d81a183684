package stage

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine/analysis"
	"interleave/engine/scene"
)

// agreementSamples is the number of earlier steps in which differences are looked for. A value that
// has differed only between them gets no mark.
const agreementSamples = 24

// replicaRow is the same place on all nodes that have it.
type replicaRow struct {
	keys     []placeKey
	contents []string
}

// replicaRows returns the essential places that several nodes have, by their ID. Queues are left
// out: at rest they are empty, which says nothing.
func replicaRows(drawing scene.Scene) map[string]replicaRow {
	rows, isEssential := map[string]replicaRow{}, map[string]bool{}
	for _, n := range drawing.Nodes {
		for _, p := range n.Places {
			if n.Size == scene.Outside || n.Condition == scene.NotStarted || p.Shape == scene.Queue || p.Tree != nil {
				continue
			}
			row := rows[p.ID()]
			rows[p.ID()] = replicaRow{append(row.keys, placeKeyOf(n, p)), append(row.contents, placeFingerprint(p))}
			isEssential[p.ID()] = isEssential[p.ID()] || p.Essential
		}
	}
	for id, row := range rows {
		if len(row.keys) < 2 || !isEssential[id] {
			delete(rows, id)
		}
	}
	return rows
}

// placeFingerprint returns what a place holds, whether that is in memory or on disk.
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

// placesEqualTo returns the places of a row that hold the same as the i-th.
func (row replicaRow) placesEqualTo(i int) []placeKey {
	var keys []placeKey
	for j, contents := range row.contents {
		if contents == row.contents[i] {
			keys = append(keys, row.keys[j])
		}
	}
	return keys
}

// agreeAgainStep returns the step from which the replicas of a run agree again, or -1. If they rightly
// differ in the end, it is the last step.
func agreeAgainStep(f *analysis.Forecast) int {
	if last := f.Trace.Len(); f.Marks.Agree < 0 && f.DiffersRightly(last) {
		return last
	}
	return f.Marks.Agree
}

// scenesBeforeAgreement returns the drawings of some steps before the agreement.
func (a *Annotator) scenesBeforeAgreement(agreement int) []scene.Scene {
	if a.earlier == nil {
		for n := agreement - 1; n >= 0; n -= ceilDiv(agreement, agreementSamples) {
			a.earlier = append(a.earlier, sceneAt(a.forecast.Trace, n))
		}
	}
	return a.earlier
}

// agreeingPlaces returns the places that hold the same on all replicas now, and did not in an earlier
// scene. If byMajority is true, most of the replicas are enough.
func agreeingPlaces(now scene.Scene, earlier []scene.Scene, byMajority bool) (agreeing []placeKey) {
	for _, row := range replicaRows(now) {
		for i := range row.keys {
			keys := row.placesEqualTo(i)
			isEnough := len(keys) == len(row.keys) || byMajority && 2*len(keys) > len(row.keys)
			if isEnough && slices.ContainsFunc(earlier, func(drawing scene.Scene) bool { return placesDiffer(drawing, keys) }) {
				agreeing = append(agreeing, row.keys[i])
			}
		}
	}
	return agreeing
}

// placesDiffer reports whether some places of a scene hold different things.
func placesDiffer(drawing scene.Scene, keys []placeKey) bool {
	first, _ := placeAt(drawing, keys[0])
	return slices.ContainsFunc(keys[1:], func(key placeKey) bool {
		p, _ := placeAt(drawing, key)
		return placeFingerprint(p) != placeFingerprint(first)
	})
}

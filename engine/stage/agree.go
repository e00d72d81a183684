package stage

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine/analysis"
	"interleave/engine/scene"
)

// agreementSamples limits how many earlier steps are searched for differences between replicas. A
// value that differed only between two sampled steps is not shown as agreeing again.
const agreementSamples = 24

// A replicaRow holds one place, such as the log, for each node that has it.
type replicaRow struct {
	keys     []placeKey
	contents []string
}

// replicaRows groups the places of the replicas by place ID, such as all their logs. It keeps a
// group if it has two or more places and one is Essential. It skips outside nodes, nodes that have
// not started, trees, places with a gap, and queues, which are all empty at rest and so would always agree.
func replicaRows(drawing scene.Scene) map[string]replicaRow {
	rows, isEssential := map[string]replicaRow{}, map[string]bool{}
	for _, n := range drawing.Nodes {
		for _, p := range n.Places {
			if n.Size == scene.Outside || n.Condition == scene.NotStarted || p.Shape == scene.Queue || p.Tree != nil || hasGap(p) {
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

// placesEqualTo returns the places of the row with the same contents as place i, including i.
func (row replicaRow) placesEqualTo(i int) []placeKey {
	var keys []placeKey
	for j, contents := range row.contents {
		if contents == row.contents[i] {
			keys = append(keys, row.keys[j])
		}
	}
	return keys
}

// stepWhereReplicasAgree returns the step from which the replicas agree again. If there is none, it
// returns the last step if they differ harmlessly there, and otherwise -1.
func stepWhereReplicasAgree(f *analysis.Forecast) int {
	if last := f.Trace.Len(); f.Marks.Agree < 0 && f.DiffersRightly(last) {
		return last
	}
	return f.Marks.Agree
}

// scenesBeforeAgreement returns the scenes of evenly spaced steps before the step agreement. It
// caches the result, so every call must pass the same step.
func (a *Annotator) scenesBeforeAgreement(agreement int) []scene.Scene {
	if a.earlier == nil {
		for n := agreement - 1; n >= 0; n -= ceilDiv(agreement, agreementSamples) {
			a.earlier = append(a.earlier, sceneAt(a.forecast.Trace, n))
		}
	}
	return a.earlier
}

// placesAgreeingAgain returns the places that are equal on all replicas now, but differed in one of
// the earlier scenes. If byMajority is true, a majority of the replicas is enough.
func placesAgreeingAgain(now scene.Scene, earlier []scene.Scene, byMajority bool) (agreeing []placeKey) {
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

// placesDiffer reports whether any two of the given places have different contents.
func placesDiffer(drawing scene.Scene, keys []placeKey) bool {
	first, _ := placeAt(drawing, keys[0])
	return slices.ContainsFunc(keys[1:], func(key placeKey) bool {
		p, _ := placeAt(drawing, key)
		return placeFingerprint(p) != placeFingerprint(first)
	})
}

func hasPlaceForTick(drawing scene.Scene) bool {
	return slices.ContainsFunc(drawing.Nodes, func(n scene.Node) bool {
		return slices.ContainsFunc(n.Places, func(p scene.Place) bool { return p.Ticked })
	})
}

// tickedPlaces returns the places with [scene.Place.Ticked] that have the same contents as most of
// those with their key.
func tickedPlaces(drawing scene.Scene) (ticked []placeKey) {
	rows := map[string]replicaRow{}
	for _, n := range drawing.Nodes {
		for _, p := range n.Places {
			if row := rows[p.ID()]; p.Ticked && n.Condition != scene.NotStarted {
				rows[p.ID()] = replicaRow{append(row.keys, placeKeyOf(n, p)), append(row.contents, placeFingerprint(p))}
			}
		}
	}
	for _, row := range rows {
		for i, key := range row.keys {
			if 2*len(row.placesEqualTo(i)) > len(row.keys) {
				ticked = append(ticked, key)
			}
		}
	}
	return ticked
}

package stage

import (
	"interleave/engine"
	"interleave/engine/scene"
)

// Signs is a set of the looks and symbols that a legend explains.
type Signs uint32

// The low bits of Signs stand for the looks, as 1<<look. The other signs follow.
const (
	SignHarm     Signs = 1 << (len(looks) + iota) // the harm
	SignCause                                     // its cause
	SignApart                                     // a value that differs in a second run
	SignBreaking                                  // an event that breaks a rule
	signChanged
	signInvolved
	signPatch
	signAgrees

	// The signs of a band:
	signInSync
	signConverged
	signDiffer
	signRecovered
	signBroken
	signTail

	signUncommitted
	signCompared // the signs in the captions of a table
)

// onlyIf returns s if the condition holds, and otherwise the empty set.
func (s Signs) onlyIf(condition bool) Signs {
	if condition {
		return s
	}
	return 0
}

// allSigns holds the signs of the general legend: all looks, and the highlights of a single run.
const allSigns = (SignHarm - 1) | SignHarm | SignCause | signChanged | signInvolved | signPatch | signAgrees | signUncommitted | signCompared

// Signs returns the legend entries for the item styles and flags in the scene, and always the one
// for "just changed".
//
// Deprecated: Use [Stage.UsedSigns], which knows the badges and what the options leave out.
func (s *Stage) Signs() Signs { return sceneLegendSigns(s.Scene) | signChanged }

// itemLegendSign returns the legend entry for item.Look, such as "on disk". It returns the empty set
// for a plain or absent item if p shows a single value, since that is drawn as bare text.
func itemLegendSign(p scene.Place, item scene.Item) Signs {
	return Signs(1 << item.Look).onlyIf(!isValuePlace(p) || item.Look != scene.Plain && item.Look != scene.Absent)
}

func sceneLegendSigns(drawing scene.Scene) (signs Signs) {
	for _, node := range drawing.Nodes {
		for _, place := range node.Places {
			for _, item := range place.Items {
				signs |= itemLegendSign(place, item)
			}
		}
	}
	if drawing.HasFlag(scene.Harm) {
		signs |= SignHarm
	}
	if drawing.HasFlag(scene.Cause) {
		signs |= SignCause
	}
	return signs
}

// SurveySigns returns the legend entries that a setup needs in the run of its report and in a few
// seeded random runs. It may miss a rare one, so a legend should add those of the drawing beside it.
//
// Deprecated: Use [Stage.UsedSigns]. A legend lists what its stage shows.
func SurveySigns(setup engine.Setup) (signs Signs) {
	const walks, steps = 4, 40
	m := setup.Machine()
	var traces []engine.Trace
	if _, events, err := setup.Scenario().Preset(engine.ReportPresetName); err == nil {
		traces = append(traces, engine.Replay(m, events))
	}
	for seed := range uint64(walks) {
		random, t := seed, engine.Replay(m, nil)
		for t.Len() < steps {
			can, _ := t.Next(t.Len())
			if len(can) == 0 {
				break
			}
			random = random*6364136223846793005 + 1442695040888963407 // a linear congruential generator
			t = t.Further(engine.Schedule{can[(random>>33)%uint64(len(can))].Event.Event})
		}
		traces = append(traces, t)
	}
	for _, t := range traces {
		for step := 0; step <= t.Len(); step++ {
			signs |= sceneLegendSigns(sceneAt(t, step))
		}
	}
	return signs
}

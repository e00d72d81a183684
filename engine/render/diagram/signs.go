package diagram

import (
	"interleave/engine/render/band"
	"interleave/engine/scene"
)

// Signs is a set of the looks and symbols that a legend explains.
type Signs uint32

// The low bits of Signs stand for the looks, as 1<<look. The other signs follow.
const (
	SignFailure   Signs = 1 << (len(looks) + iota) // the failure
	SignCause                                      // its cause
	SignApart                                      // a value that differs in a second run
	SignViolating                                  // an event that violates a property
	signChanged
	signInvolved
	signPatch
	signAgrees
	signUncommitted
	signCompared // the signs in the captions of a table
	signDamaged  // the sign of a column in which a fault has damaged a replica
	signCure
	signNodeFault // a node that is down, cut off or paused
	signLostMessage

	firstBandSign // the looks of a band take the bits from here on
)

// BandSigns returns the legend entries that a band needs.
func BandSigns(b *band.Band) Signs { return Signs(b.Looks()) * firstBandSign }

func (s Signs) bandLooks() band.Looks { return band.Looks(s / firstBandSign) }

// onlyIf returns s if the condition holds, and otherwise the empty set.
func (s Signs) onlyIf(condition bool) Signs {
	if condition {
		return s
	}
	return 0
}

// allSigns holds the signs of the general legend: all looks, and the highlights of a single run.
const allSigns = (SignFailure - 1) | SignFailure | SignCause | signChanged | signInvolved |
	signCure | signPatch | signAgrees | signUncommitted | signCompared | signDamaged | signNodeFault | signLostMessage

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
		signs |= SignFailure
	}
	if drawing.HasFlag(scene.Cause) {
		signs |= SignCause
	}
	return signs
}

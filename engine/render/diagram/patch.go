package diagram

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine/scene"
)

// A patchEffect is a value that the patch has kept correct: in the unpatched run, this spot shows the failure or its
// cause. Pages call it "saved by the patch".
type patchEffect struct {
	spot
	unpatchedNote string // what the value would be without the patch: "unpatched: 4"
}

// findPatchEffects returns the values that differ between the scenes patched and unpatched, the most important first.
// It compares only the spots that have a flag in the scene flagged. That scene is from the unpatched run: it is
// either unpatched itself or the scene of the later failure.
func findPatchEffects(patched, unpatched, flagged scene.Scene) []patchEffect {
	var all []patchEffect
	causes := flaggedSpots(flagged, scene.Cause)
	mainCauses := slices.DeleteFunc(slices.Clone(causes), func(at spot) bool {
		p, _ := placeAt(flagged, at.placeKey)
		return !p.Main
	})
	for _, at := range slices.Concat(mainCauses, flaggedSpots(flagged, scene.Harm), causes) {
		p, _ := placeAt(flagged, at.placeKey)
		var v patchEffect
		if p.Shape == scene.Queue {
			v = patchEffectInQueue(patched, unpatched, p.Items[at.index].ID)
		} else {
			v = patchEffectInSlot(patched, unpatched, at)
		}
		if v.unpatchedNote != "" && !slices.ContainsFunc(all, func(other patchEffect) bool { return other.spot == v.spot }) {
			all = append(all, v)
		}
	}
	return all
}

// patchEffectInSlot compares the item or mark at a spot in the two scenes. It returns the spot with a note such as
// "unpatched: 4". The note is "" if both scenes show the same there, if either has nothing there, or if the patched
// scene flags the spot as a failure or a cause.
func patchEffectInSlot(patched, baseline scene.Scene, at spot) patchEffect {
	here, _ := placeAt(patched, at.placeKey)
	there, _ := placeAt(baseline, at.placeKey)
	if at.isMark {
		if at.index >= min(len(here.Marks), len(there.Marks)) {
			return patchEffect{}
		}
		is, was := here.Marks[at.index], there.Marks[at.index]
		if is.Flag == scene.NoFlag && is.Label != was.Label {
			return patchEffect{at, unpatched + trimSharedLeadingWords(was.Label, is.Label)}
		}
		return patchEffect{}
	}
	if at.index >= min(len(here.Items), len(there.Items)) || here.Items[at.index].Flag != scene.NoFlag {
		return patchEffect{}
	}
	return patchEffect{at, describeItemDifference(here.Items[at.index], there.Items[at.index])}
}

// patchEffectInQueue compares the item with the given id in the two scenes, which may have it in different queues.
// It returns the item's spot in the patched scene, with a note such as "unpatched: dropped". The note is "" if there
// is no difference, if a scene lacks the item, or if the patched scene flags it as a failure or a cause.
func patchEffectInQueue(patched, baseline scene.Scene, id string) patchEffect {
	at, _, is := findItem(patched, id)
	wasAt, wasIn, was := findItem(baseline, id)
	switch {
	case is.ID == "" || was.ID == "" || is.Flag != scene.NoFlag:
		return patchEffect{}
	case was.Look == scene.Deleted && is.Look != scene.Deleted:
		return patchEffect{at, unpatched + "dropped"}
	case was.Look != scene.Deleted && at.placeKey != wasAt.placeKey:
		return patchEffect{at, unpatched + wasIn.Title}
	}
	return patchEffect{at, describeItemDifference(is, was)}
}

// findItem returns the position of the item whose ID is id, the place that holds it, and the item.
// It returns zero values if there is none or id is "".
func findItem(drawing scene.Scene, id string) (spot, scene.Place, scene.Item) {
	for _, n := range drawing.Nodes {
		for _, p := range n.Places {
			if i := slices.IndexFunc(p.Items, func(item scene.Item) bool { return item.ID == id }); i >= 0 && id != "" {
				return spot{placeKeyOf(n, p), i, false}, p, p.Items[i]
			}
		}
	}
	return spot{}, scene.Place{}, scene.Item{}
}

// describeItemDifference returns a note such as "unpatched: 4" on how the item without the patch
// (was) differs from the item with it (is). It uses the first of Text, Sub and Look that differs, but
// skips a text that is empty without the patch. If none is left, it returns "".
func describeItemDifference(is, was scene.Item) string {
	switch {
	case is.Text != was.Text && was.Text != "":
		return unpatched + was.Text
	case is.Sub != was.Sub && was.Sub != "":
		return unpatched + was.Sub
	case is.Look != was.Look:
		return unpatched + cmp.Or(looks[was.Look].words, "not "+looks[is.Look].words)
	}
	return ""
}

// unpatched begins every note on what a value would be without the patch.
const unpatched = "unpatched: "

// trimSharedLeadingWords returns label without the leading words that it shares with the other
// label. It always keeps the last word.
func trimSharedLeadingWords(label, other string) string {
	words := strings.Fields(label)
	others := strings.Fields(other)
	for len(words) > 1 && len(others) > 1 && words[0] == others[0] {
		words = words[1:]
		others = others[1:]
	}
	return strings.Join(words, " ")
}

// unpatchedNoteAt returns a phrase such as "unpatched: 4" for what the item or mark at the given spot would
// be without the patch, or "" if it is not among the values that the patch has kept correct.
func (d *Diagram) unpatchedNoteAt(at spot) string {
	if i := slices.IndexFunc(d.patchEffects, func(v patchEffect) bool { return v.spot == at }); i >= 0 {
		return d.patchEffects[i].unpatchedNote
	}
	return ""
}

package diagram

import (
	"slices"

	"interleave/engine/scene"
)

const uncommittedWords = "not committed"

// addShapeClasses returns the highlight of item i of p with the classes that things.css draws, such
// as those of a gap or of an uncommitted entry.
func (r *renderer) addShapeClasses(m highlight, p scene.Place, i int) highlight {
	isUncommitted := showsUncommitted(p.Items[i])
	m.class = joinClasses(m.class, textIf(isUncommitted, "uncommitted"), textIf(isGap(p, i), "hole"),
		textIf(i < p.Cover.Through, "covered"))
	m.note = joinNotes(textIf(isUncommitted, uncommittedWords), m.note)
	m.signs |= signUncommitted.onlyIf(isUncommitted)
	return m
}

func showsUncommitted(item scene.Item) bool { return item.Uncommitted && item.Look == scene.Plain }

// isGap reports whether slot i of p is empty although a later one is not. That matters only in a
// sequence, which is a place with marks.
func isGap(p scene.Place, i int) bool {
	return len(p.Marks) > 0 && p.Items[i].Look == scene.Absent &&
		slices.ContainsFunc(p.Items[i:], func(later scene.Item) bool { return later.Look != scene.Absent })
}

// widthPercentOfSlots returns the percentage of the width of p that the given number of slots take.
func widthPercentOfSlots(p scene.Place, slots int) float64 {
	return 100 * float64(min(slots, len(p.Items))) / float64(max(1, len(p.Items)))
}

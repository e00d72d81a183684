package stage

import (
	"cmp"
	"slices"

	"interleave/engine/scene"
)

// A pointer stands between two slots, for all marks that end there.
type pointer struct {
	at    float64 // in percent of the slots
	marks []shownMark
	class string
	label labelPosition
}

// A labelPosition is where a text begins or ends, in percent of the slots.
type labelPosition struct {
	at     float64
	isEnd  bool
	isDown bool // it has found no room, and stands a line lower
}

func (l labelPosition) class() string {
	return joinClasses("label", textIf(l.isEnd, "ends"), textIf(l.isDown, "lower"))
}

func labelWidth(text string) Em { return 0.9*TextWidth(text) + 0.6 }

// groupMarks returns a pointer for each position at which marks end, from left to right. Marks with
// the same number say it once: "committed, applied 4".
func groupMarks(marks []shownMark) (pointers []pointer) {
	slices.SortStableFunc(marks, func(a, b shownMark) int { return cmp.Compare(a.width, b.width) })
	for _, m := range marks {
		if len(pointers) == 0 || pointers[len(pointers)-1].at != m.width {
			pointers = append(pointers, pointer{at: m.width})
		}
		p := &pointers[len(pointers)-1]
		if len(p.marks) > 0 {
			previous := &p.marks[len(p.marks)-1]
			name, number := cutNumber(previous.Label)
			if _, own := cutNumber(m.Label); own == number && previous.shippedNote == "" {
				previous.Label = name
			}
		}
		p.marks = append(p.marks, m)
		p.class = joinClasses(p.class, flagClasses[m.Flag], textIf(m.signs&signPatch != 0, "patch"), textIf(m.signs&signChanged != 0, "changed"))
	}
	return pointers
}

func (p pointer) labelWidth() (sum Em) {
	for _, m := range p.marks {
		sum += labelWidth(m.Label + textIf(m.isBadge && m.Flag != scene.NoFlag, " cause ") + m.shippedNote)
	}
	return sum
}

// placeLabels positions the labels of pointers in a column of some width, so that none overlaps
// another. A label begins at its pointer if there is room, or else ends there, or else moves aside.
// The result is the position of a hint, which takes the largest gap.
func placeLabels(pointers []pointer, hint string, width Em) labelPosition {
	percent := func(w Em) float64 { return float64(100 * w / width) }
	var free, later float64 // where the last label ends, and what the remaining ones need
	for _, p := range pointers {
		later += percent(p.labelWidth())
	}
	var gap struct{ left, right float64 }
	for i, p := range pointers {
		own, next := percent(p.labelWidth()), 100.0
		if later -= own; i+1 < len(pointers) {
			next = pointers[i+1].at
		}
		left := max(free, min(p.at, 100-later-own))
		if pointers[i].label.at = left; (left != p.at || p.at+own > next) && p.at-own >= free && p.at+later <= 100 {
			left, pointers[i].label = p.at-own, labelPosition{at: p.at, isEnd: true}
		}
		if left-free > gap.right-gap.left {
			gap.left, gap.right = free, left
		}
		free = left + own
	}
	switch need := percent(labelWidth(hint) + 0.3); {
	case 100-free >= need:
		return labelPosition{at: 100, isEnd: true}
	case gap.right-gap.left >= need:
		return labelPosition{at: gap.left + min(gap.left, percent(1))}
	}
	return labelPosition{at: 100, isEnd: true, isDown: true}
}

package diagram

import (
	"cmp"
	"slices"

	"interleave/engine/scene"
)

// A pointer is drawn under a row of slots, at the boundary where one or more marks end, such as "applied 3".
type pointer struct {
	at    float64 // in percent of the slots
	marks []shownMark
	flag  scene.Flag // of one of its marks
	class string
}

// gaugedMarks is the number of labelled marks at which a log draws gauges: a separate line for each position where
// marks end. Fewer marks are easy to tell apart without gauges, and more would not fit.
const gaugedMarks = 3

// hasGauges reports whether the pointers of a column are lines from the first slot.
func (r *renderer) hasGauges(c *column) bool {
	if r.layout.lines < firstSectionLines || c.hasSentences {
		return false
	}
	return c.isLog && len(c.labelledMarks()) == gaugedMarks
}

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
			if _, own := cutNumber(m.Label); own == number && previous.unpatchedNote == "" {
				previous.Label = name
			}
		}
		p.marks = append(p.marks, m)
		p.flag = cmp.Or(p.flag, m.Flag)
		p.class = joinClasses(
			p.class,
			flagClasses[m.Flag],
			textIf(m.signs&signPatch != 0, "patch"),
			textIf(m.signs&signChanged != 0, "changed"),
		)
	}
	return pointers
}

// separateMarks returns a pointer for each mark.
func separateMarks(marks []shownMark) (pointers []pointer) {
	for _, m := range marks {
		pointers = append(pointers, pointer{at: m.width, marks: []shownMark{m}, flag: m.Flag})
	}
	return pointers
}

// isShort reports whether a gauge's line is too short to hold its labels. If so, the labels are
// drawn to the right of the line.
func (p pointer) isShort() bool {
	if p.marks[0].Sentence != "" {
		return p.at < 60
	}
	return p.at < 50
}

// hintComesFirst reports whether the hint of a cell has more room before its labels than after them.
func (cell shownCell) hintComesFirst() bool {
	return len(cell.pointers) > 0 && cell.pointers[0].at > 60
}

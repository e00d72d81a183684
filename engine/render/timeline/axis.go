package timeline

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine/render/band"
)

// Lengths are in em of the timeline's type.
const (
	designWidth = 76  // the lanes of a window that is 1280 pixels wide have a little more
	textGap     = 0.3 // between two texts
	dotWidth    = 1   // to each side of a numbered dot
	maxSlots    = 48  // with more texts than this, the steps are evenly spaced
)

// A slot is the width that a text needs on its lane, to the left and to the right of its step.
type slot struct {
	step, lane  int
	left, right float64
	isOptional  bool // it shrinks to the width of a dot if the other texts need more
	isOnBand    bool // the text is on the band, so steps on the lanes above need not keep clear of it
}

// An axis maps steps to positions from 0 to 1. Its knots fix the positions of some steps, and the steps between
// them are evenly spaced. It has one more step than the run, so that the last state has some width.
type axis []knot

type knot struct {
	step int
	x    float64
}

// A spacing says how tightly an axis is packed.
type spacing struct {
	dot      float64 // the width of a routine step
	reserved float64 // the share of a text's width that other lanes keep clear too
	widest   float64 // a loose spacing is used only if the names still fit a tablet
}

// spacings are tried in this order, until the run fits.
var spacings = []spacing{
	{5, 1, 48}, {2.5, 1, 48}, {1.5, 1, 56}, {0.9, 1, 56}, {0.5, 1, 56},
	{0.9, 1, designWidth}, {0.7, 0.8, designWidth}, {0.55, 0.6, designWidth}, {0.45, 0.4, designWidth}, {0.35, 0.2, designWidth},
}

// newAxis returns an axis for the steps 0 to last, on which texts get room and other steps little.
// It does not depend on the step that is shown, so nothing moves while one steps.
func newAxis(slots []slot, last int) (a axis) {
	if len(slots) == 0 || len(slots) > maxSlots {
		return axis{{0, 0}, {last + 1, 1}}
	}
	slices.SortStableFunc(slots, func(a, b slot) int { return cmp.Compare(a.step, b.step) })
	a = packLoosest(slots, last)
	for a.width() > designWidth && shrink(slots) {
		a = packLoosest(slots, last)
	}
	return a.dividedBy(a.width())
}

// shrink reduces the first optional slot to the size of a dot. If no slot is optional, it narrows all slots by a
// tenth, but not below the size of a dot. It reports whether any slot has changed.
func shrink(slots []slot) (hasShrunk bool) {
	if i := slices.IndexFunc(slots, func(s slot) bool { return s.isOptional }); i >= 0 {
		slots[i].left, slots[i].right = dotWidth, dotWidth
		slots[i].isOptional = false
		return true
	}
	for i, s := range slots {
		if s.left > dotWidth {
			slots[i].left = max(0.9*s.left, dotWidth)
			slots[i].right = max(0.9*s.right, dotWidth)
			hasShrunk = true
		}
	}
	return hasShrunk
}

// newGrowingAxis is like newAxis, but leaves room at its end. While there is enough of that, a new step
// hardly moves the earlier ones.
func newGrowingAxis(slots []slot, last int) axis {
	const growth = 1.06
	slices.SortStableFunc(slots, func(a, b slot) int { return cmp.Compare(a.step, b.step) })
	if a := (spacing{dot: 1.2, reserved: 1}).pack(slots, last); a.width()*growth <= designWidth {
		return a.dividedBy(designWidth)
	}
	return newAxis(slots, last).dividedBy(growth)
}

func (a axis) dividedBy(width float64) axis {
	for i := range a {
		a[i].x /= width
	}
	return a
}

func (a axis) width() float64 { return a[len(a)-1].x }

// packLoosest packs the slots with the first spacing that fits, or else with the last.
func packLoosest(slots []slot, last int) (a axis) {
	for _, s := range spacings {
		s.dot = min(s.dot, designWidth/2/float64(last+1))
		a = s.pack(slots, last)
		if a.width() <= s.widest {
			break
		}
	}
	return a
}

// clearance returns how much room the steps of all lanes leave free on one side of a text. side is the width of
// the text on that side. The result is enough to keep dots on adjacent lanes apart.
func (s spacing) clearance(side float64) float64 {
	return max(side*s.reserved, min(side, dotWidth/2.0))
}

// pack returns an axis in em, with each slot as far left as the spacing allows.
func (s spacing) pack(slots []slot, last int) axis {
	a := axis{{0, 0}}
	laneEnds := map[int]float64{}
	free := 0.0 // the position from which the next step may stand
	end := 0.0  // the position at which the texts end
	// place adds a step whose texts begin at from, and spreads the routine steps before it.
	place := func(step int, from, x float64) {
		before := a[len(a)-1].step
		pitch := (from - free) / float64(step-before)
		if step-before > 1 {
			a = append(a, knot{before + 1, free + pitch})
		}
		if step-before > 2 {
			a = append(a, knot{step - 1, from - pitch})
		}
		a = append(a, knot{step, x})
	}
	earliest := func(step int) float64 { return free + s.dot*float64(step-a[len(a)-1].step) }
	for len(slots) > 0 {
		step := slots[0].step
		count := 0
		left, right := 0.0, 0.0
		x := 0.0
		for ; count < len(slots) && slots[count].step == step; count++ {
			own := slots[count]
			if !own.isOnBand {
				left = max(left, s.clearance(own.left))
				right = max(right, s.clearance(own.right))
			}
			x = max(x, laneEnds[own.lane]+own.left)
		}
		x = max(x, earliest(step)+left)
		if step == 0 {
			a[0].x = x
		} else {
			place(step, x-left, x)
		}
		for _, own := range slots[:count] {
			laneEnds[own.lane] = x + own.right + textGap
			end = max(end, x+own.right)
		}
		free = x + right
		slots = slots[count:]
	}
	end = max(end, earliest(last+1))
	place(last+1, end, end)
	return a
}

// x returns the position of a step.
func (a axis) x(step int) float64 {
	i, isKnot := slices.BinarySearchFunc(a, step, func(k knot, step int) int { return cmp.Compare(k.step, step) })
	if isKnot || i == len(a) {
		return a[min(i, len(a)-1)].x
	}
	from, to := a[i-1], a[i]
	return from.x + (to.x-from.x)*float64(step-from.step)/float64(to.step-from.step)
}

// units returns the position of a step in the units of an SVG path.
func (a axis) units(step int) int { return int(a.x(step)*band.Width + 0.5) }

// String returns the knots for the page's script: "0:0.0000 3:0.1250".
func (a axis) String() string {
	knots := make([]string, len(a))
	for i, k := range a {
		knots[i] = fmt.Sprintf("%d:%.4f", k.step, k.x)
	}
	return strings.Join(knots, " ")
}

func percent(share float64) string { return fmt.Sprintf("%.2f%%", max(100*share, 0.01)) }

package timeline

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"interleave/engine/stage"
)

// widthTiers are the widths of the lanes, in em, for which keyevents.css has a container query. The
// server cannot know the width, so it says for each name from which tier on that has room.
var widthTiers = []float64{19, 25, 32, 40, 48, 56, 64, 70, 76, 86, 104, 128}

// A name is a key event at its place in a drawing.
type name struct {
	Event
	text     string
	id       string // of the first name with its look
	lane     int
	width, x float64
	tier     int // the first of widthTiers in which it is shown, or -1
	// isAftermath is true of a plain name well after the failure or the effect of the patch. It gives way first.
	isAftermath bool
	// Beside strips, one name stands at its new moment, and those that the new run lacks are traces.
	isMoved, isTrace bool
}

func newName(e Event, lane int) *name {
	const padding, regularType = 0.9, 0.93 // stage.TextWidth allows for bold type
	text := e.Text()
	width := float64(stage.TextWidth(text))
	if e.look != failure {
		width *= regularType
	}
	return &name{Event: e, text: text, lane: lane, width: width + padding, tier: -1}
}

// slot returns the room for the name at index i of a lane. A cause that stands next to its failure
// gets more, so that both fit on a tablet.
func (r *row) slot(i int) slot {
	n := r.names[i]
	hasDot := func(from, to int) bool {
		return r.node == "" || slices.Contains(r.run.nodes[max(0, from):min(to, len(r.run.nodes))], r.node)
	}
	const near = 6 // steps; a name is too short to reach further
	s := slot{n.Step, n.lane, n.width / 2, n.width / 2, hasDot(n.Step-near, n.Step), hasDot(n.Step+1, n.Step+1+near), n.isAftermath, false}
	if n.look == cause && i+1 < len(r.names) && r.names[i+1].look == failure {
		s.right *= 1.8
	}
	return s
}

// centre returns where the middle of a name is on lanes of some width. It never sticks out of them.
func (n *name) centre(width float64) float64 { return max(n.width/2, min(n.x*width, width-n.width/2)) }

// collidesWith reports whether two names overlap, or are too close for a finger on adjacent lanes.
func (n *name) collidesWith(other *name, width float64) bool {
	const fingerGap = 1.45
	switch distance := math.Abs(n.centre(width) - other.centre(width)); n.lane - other.lane {
	case 0:
		return distance < (n.width+other.width)/2
	case -1, 1:
		return distance < fingerGap
	}
	return false
}

// assignTiers decides from which width on each name is shown. The one at the given step comes first,
// then failures, causes and the other turning points, and then those nearest to the step.
func assignTiers(names []*name, step int) {
	ranks := map[look]int{failure: -3, cause: -2, effect: -2, recovered: -1}
	distance := func(n *name) int { return max(2*(n.Step-step)+1, 2*(step-n.Step)) } // the past wins a tie
	rank := func(n *name) int {
		switch {
		case n.Step == step:
			return -4
		case n.isAftermath && n.Step > step:
			return 1
		}
		return ranks[n.look]
	}
	names = slices.Clone(names)
	slices.SortStableFunc(names, func(a, b *name) int { return cmp.Or(rank(a)-rank(b), distance(a)-distance(b)) })
	var shown []*name
	for tier := range widthTiers {
		for _, n := range names[:min(len(names), maxSlots)] {
			if n.tier < 0 && !slices.ContainsFunc(shown, func(other *name) bool { return n.collidesFrom(tier, other) }) {
				n.tier, shown = tier, append(shown, n)
			}
		}
	}
}

func (n *name) collidesFrom(tier int, other *name) bool {
	return slices.ContainsFunc(widthTiers[tier:], func(width float64) bool { return n.collidesWith(other, width) })
}

// boxClass and boxWidth describe a box at the nearer end of the lane, whose middle is at the name's step.
func (n *name) boxClass() string {
	if n.x > 0.5 {
		return fmt.Sprint("key-box at-end tier", n.tier)
	}
	return fmt.Sprint("key-box tier", n.tier)
}

func (n *name) boxWidth() string { return percent(2 * min(n.x, 1-n.x)) }

func (n *name) class(step int) string {
	class := "key-event"
	if n.isTrace {
		return class + " is-trace"
	}
	if n.look != plain {
		class += " is-" + string(n.look)
	}
	if step >= 0 && n.Step > step {
		class += " is-ahead"
	}
	return class
}

func (n *name) tooltip() string { return strings.TrimSpace(fmt.Sprintf("Step %d. %s", n.Step, n.note)) }

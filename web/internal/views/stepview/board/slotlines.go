package board

import (
	"slices"

	"interleave/engine/scene"
	"interleave/web/internal/page"
	"interleave/web/internal/steprun"
)

// A slotLine describes the line of a grid in which a slot stands. The zero value means that there is no grid.
type slotLine struct {
	slots   int  // the number of slots in the line
	isLower bool // it is the second of two lines, which is hidden while it is idle
	isIdle  bool // none of its events can happen
}

// chooseGrids decides which nodes have their buttons in a grid: those whose slots need more than one line in the box
// of a replica. The other replicas then get one too, so that all look alike.
func chooseGrids(r *steprun.Run, nodes []*nodeEvents) {
	if r.Offers(steprun.FeatureVariables) {
		return // the commands of an opened file have any length, so they flow like text
	}
	needsGrid := func(n *nodeEvents) bool {
		if n.node.Size == scene.Outside { // its line is wider
			return len(n.plan) > slotsPerLine
		}
		return !n.plan.fitsOneLine()
	}
	isGridReplica := func(n *nodeEvents) bool { return isReplica(r, n.node) && needsGrid(n) }
	replicasHaveGrids := slices.ContainsFunc(nodes, isGridReplica)
	for _, n := range nodes {
		n.isGrid = needsGrid(n) || replicasHaveGrids && isReplica(r, n.node)
	}
}

// fitsOneLine reports whether the slots fit one line of a replica's box.
func (p slotPlan) fitsOneLine() bool { return len(p.lineLengths()) <= 1 }

// lineLengths returns the number of slots in each line of the grid. A line has two or three slots, and lines of
// two come first: five slots give 2 and 3. If the first slot may split, the first line has only two.
func (p slotPlan) lineLengths() (lengths []int) {
	if len(p) == runSlots && p.beginsWide() {
		return []int{2, 4} // only a challenge has six such slots, and a third line would make its page scroll
	}
	for left := len(p); left > 0; left -= lengths[len(lengths)-1] {
		needsWideSlots := lengths == nil && p.beginsWide()
		if left%slotsPerLine == 0 && !needsWideSlots {
			lengths = append(lengths, slotsPerLine)
		} else {
			lengths = append(lengths, min(left, 2))
		}
	}
	return lengths
}

// arrangeLines tells each slot of a grid about its line.
func (n *nodeEvents) arrangeLines() {
	if !n.isGrid || !n.hasButtons {
		return
	}
	rest := n.slots
	lengths := n.plan.lineLengths()
	for number, length := range lengths {
		isLive := func(s eventSlot) bool { return !s.isBlank() }
		line := slotLine{
			slots:   length,
			isLower: number == 1 && len(lengths) == 2,
			isIdle:  !slices.ContainsFunc(rest[:length], isLive),
		}
		for i := range length {
			rest[i].line = line
		}
		rest = rest[length:]
	}
}

var lineClasses = [...]string{2: "one-of-two", 3: "one-of-three", 4: "one-of-four"}

func (s eventSlot) class() string {
	class := page.JoinNonEmpty(" ", "event-slot", lineClasses[s.line.slots])
	if s.line.isLower {
		class += " lower"
	}
	if s.line.isLower && s.line.isIdle {
		class += " quiet"
	}
	if len(s.parts) > 1 {
		class += " split"
	}
	return class
}

func (n nodeEvents) class() string {
	const widestInTwoLines = 10 // in em: the widest text that fits two rows of a button in a line of three
	class := "events"
	if !n.isFromFile {
		class += " fixed"
	}
	if !n.hasLabels {
		class += " unlabelled"
	}
	if n.isGrid {
		class += " grid"
	}
	isThird := func(i int) bool { return n.slots[i].line.slots == slotsPerLine }
	for i := range n.plan {
		if isThird(i) && n.plan[i:i+1].isWiderThan(widestInTwoLines) {
			return class + " wordy"
		}
	}
	return class
}

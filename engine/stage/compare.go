package stage

import (
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/scene"
)

// A comparison says how the replicas relate in one column.
type comparison struct {
	isMade  bool // at least two replicas count
	differs bool
	slots   []bool   // by slot: they differ there
	behind  []string // the nodes whose log is a prefix of another's, if nothing else differs
}

// A holding is the place of a column on one replica.
type holding struct {
	node scene.Node
	*scene.Place
}

// A comparer compares the places of a column by the values of their cells. Items without cells, and
// all items if there is no view, are compared by what they show.
type comparer struct {
	*column
	view *engine.View
}

// compare compares the places of the replicas that count.
func (c comparer) compare(replicas []scene.Node) (result comparison) {
	var all []holding
	for _, n := range replicas {
		if p := placeInColumn(n, c.Place); p != nil && !n.Uncompared && n.Condition != scene.NotStarted {
			all = append(all, holding{n, p})
		}
	}
	if !c.isCompared || len(all) < 2 {
		return result
	}
	result = comparison{isMade: true, slots: make([]bool, len(c.Items))}
	for i, a := range all {
		for _, b := range all[:i] { // all pairs, since a purged entry equals any other
			for slot := range result.slots {
				result.slots[slot] = result.slots[slot] || !c.holdSame(a, b, slot)
			}
			result.differs = result.differs || len(a.Items) != len(b.Items) || !slices.Equal(c.reaches(a), c.reaches(b))
		}
	}
	if result.differs = result.differs || slices.Contains(result.slots, true); result.differs && (c.isLog || len(c.Marks) > 0) {
		result.behind = c.findBehind(all)
	}
	return result
}

// holdSame reports whether two replicas have the same in a slot.
func (c comparer) holdSame(a, b holding, slot int) bool {
	if slot >= min(len(a.Items), len(b.Items)) {
		return len(a.Items) == len(b.Items)
	}
	x, y := a.Items[slot], b.Items[slot]
	switch {
	case isAbsent(x) || isAbsent(y):
		return x.Look == y.Look
	case c.isLog && (x.Look == scene.Deleted || y.Look == scene.Deleted):
		return true // a purged entry counts as held
	case c.isLog && isApplied(x) != isApplied(y):
		return false
	}
	ofA, ofB := c.cellValues(a.node, x), c.cellValues(b.node, y)
	if ofA == nil || ofB == nil {
		return looksSame(x, y)
	}
	return slices.Equal(ofA, ofB) || c.isSingleValue() && looksSame(x, y) // a value may sum up many cells
}

// cellValues returns the node's own cells that an item shows, as "key=value" without the node.
func (c comparer) cellValues(n scene.Node, item scene.Item) (values []string) {
	for _, key := range item.Cells {
		if row, isOwn := strings.CutPrefix(key, n.Key+"/"); isOwn && c.view != nil {
			cell, _ := c.view.Cell(key)
			values = append(values, row+"="+cell.Value)
		}
	}
	return values
}

// noteComparedMarks records which marks of p, a place of n, count in the comparison of its column.
func (c *column) noteComparedMarks(n scene.Node, p scene.Place) {
	for i, m := range p.Marks {
		showsMark := func(other scene.Place) bool {
			return len(other.Items) == 1 && len(m.Cells) > 0 && slices.Index(other.Items[0].Cells, m.Cells[0]) == 0
		}
		if i == len(c.isMarkCompared) {
			c.isMarkCompared = append(c.isMarkCompared, true)
		}
		c.isMarkCompared[i] = c.isMarkCompared[i] && !slices.ContainsFunc(n.Places, showsMark)
	}
}

// reaches returns how far the compared marks of a place reach.
func (c comparer) reaches(h holding) (all []int) {
	for i, m := range h.Marks {
		if i < len(c.isMarkCompared) && c.isMarkCompared[i] {
			all = append(all, m.Through)
		}
	}
	return all
}

func isApplied(entry scene.Item) bool {
	return entry.Look == scene.Applied || entry.Look == scene.Flushed
}

// progress returns a number that grows as a log entry is stored, committed, applied and purged.
func progress(entry scene.Item) int {
	if entry.Look == scene.Plain && entry.Uncommitted {
		return 1
	}
	return 2 * slices.Index([]scene.Look{scene.Absent, scene.Plain, scene.Held, scene.Memory, scene.Disk, scene.Applied, scene.Flushed, scene.Deleted}, entry.Look)
}

// findBehind returns the nodes that are behind one replica, if all others equal that one.
func (c comparer) findBehind(all []holding) []string {
	for _, first := range all {
		var behind []string
		isConflict := func(h holding) bool {
			isPrefix, isShorter := c.isPrefix(h, first)
			if isShorter {
				behind = append(behind, h.node.Key)
			}
			return !isPrefix
		}
		if !slices.ContainsFunc(all, isConflict) && behind != nil {
			return behind
		}
	}
	return nil
}

// isPrefix reports whether a has only what b has too, without gaps, and whether it has less.
func (c comparer) isPrefix(a, b holding) (isPrefix, isShorter bool) {
	marksA, marksB := c.reaches(a), c.reaches(b)
	if len(a.Items) != len(b.Items) || len(marksA) != len(marksB) || hasGap(*a.Place) {
		return false, false
	}
	for i, x := range a.Items {
		switch y := b.Items[i]; {
		case c.holdSame(a, b, i):
		case x.Look == scene.Corrupt || progress(x) >= progress(y) || !isAbsent(x) && (x.Text != y.Text || x.Sub != y.Sub):
			return false, false
		default:
			isShorter = true
		}
	}
	for i := range marksA {
		if marksA[i] > marksB[i] {
			return false, false
		}
		isShorter = isShorter || marksA[i] < marksB[i]
	}
	return true, isShorter
}

// A sign is the result of a comparison in a caption. Its class also colours the slots that differ.
type sign struct{ class, text string }

var (
	signOfSame     = sign{"same", "= same"}
	signOfAgain    = sign{"again", "✓ same again"}
	signOfDiffers  = sign{"differs", "≠ differs"}
	signOfDiverged = sign{"diverged", "✕ diverged"}
)

// signOf returns the sign for a comparison of a column, or the zero sign if none was made.
func (r *renderer) signOf(c *column, result comparison) sign {
	holdsFailure := func(at spot) bool {
		p, _ := placeAt(r.Scene, at.placeKey)
		return slices.Contains(r.replicas, at.node) && linesUp(p, c.Place) && flagAt(p, at) == scene.Harm
	}
	switch {
	case !result.isMade:
		return sign{}
	case !result.differs && slices.Contains(r.sameAgain, c.ID()):
		return signOfAgain
	case !result.differs:
		return signOfSame
	case slices.ContainsFunc(r.badges, holdsFailure):
		return signOfDiverged
	}
	s := signOfDiffers
	if text := r.behindText(result.behind); text != "" && TextWidth(c.Title)+smallText*TextWidth(text)+columnGap <= c.width {
		s.text = text
	}
	if r.replicasAgree {
		s.class = "harmless"
	}
	return s
}

func (r *renderer) behindText(nodes []string) string {
	switch len(nodes) {
	case 0:
		return ""
	case 1:
		return "≠ " + r.nodeTitle(nodes[0]) + " is behind"
	case 2:
		return "≠ " + r.nodeTitle(nodes[0]) + " and " + r.nodeTitle(nodes[1]) + " are behind"
	}
	return "≠ " + strconv.Itoa(len(nodes)) + " are behind"
}

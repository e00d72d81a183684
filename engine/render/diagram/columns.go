package diagram

import (
	"slices"

	"interleave/engine/internal/replicas"
	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
	"interleave/engine/scene/nested"
)

// A Column is one place on all replicas, as a diagram shows it. It serves renderers other than HTML.
type Column struct {
	Key, Title string
	Sign       string       // how the replicas compare here, such as "om2 lags"; empty: they are not compared
	SignKind   SignKind     // chooses the colour of Sign
	Heads      []string     // the names of its slots, if they have any
	Width      textwidth.Em // the least width that the column needs
	IsLog      bool         // neighbours with the same look and text form one stretch of a bar
	IsFirst    bool         // it is in each replica's row, and not in the fold below

	// Changes says what the step has changed here, in a sentence for each replica. It is empty if another
	// column shows the same cells.
	Changes []string

	// Places has the place of each replica, or the zero Place if a replica lacks it. Items omit the texts that
	// Heads already has, and marks that need no label are left out. Among slots, only the item with the
	// failure's badge and the item with the cause's badge keep their flags.
	Places []scene.Place
	// Involved has, for each of Places, the flags of the items that are part of the failure or its cause, but lack
	// the badge. Places has no flags on those.
	Involved [][]scene.Flag
}

// SignKind says what a sign means, for outputs that have no style sheet.
type SignKind int8

// The kinds of sign.
const (
	SignOfDifference SignKind = iota // such as lag, which may be harmless
	SignOfNoConcern                  // the replicas agree, or a fault has damaged one
	SignOfDivergence
	SignOfConvergence
)

// signKinds has the kind for the class of a sign.
var signKinds = map[string]SignKind{
	relationClasses[replicas.Same]:     SignOfNoConcern,
	damagedClass:                       SignOfNoConcern,
	relationClasses[replicas.Diverged]: SignOfDivergence,
	convergedClass:                     SignOfConvergence,
}

// Table returns the replicas that the diagram draws as rows, and their columns. It returns nothing if
// all nodes are cards.
func (d *Diagram) Table() (replicas []scene.Node, columns []Column) {
	r := newRenderer(d, Options{})
	r.isListing = true
	t := r.newShownTable()
	if t == nil {
		return nil, nil
	}
	for i, section := range t.sections {
		for _, c := range section.columns {
			out := Column{Key: c.ID(), Title: c.Title, Sign: c.sign.text, SignKind: signKinds[c.sign.class], Width: c.width, IsLog: c.isLog, IsFirst: i == 0}
			for _, h := range c.heads {
				out.Heads = append(out.Heads, h.String())
			}
			for row, n := range t.replicas {
				out.Places = append(out.Places, c.wordedPlace(row))
				out.Involved = append(out.Involved, c.involvedFlags(row))
				if p := c.places[row]; p != nil && c.Placement != scene.Summarized && r.hasChanged(n, *p) {
					out.Changes = append(out.Changes, r.describeChange(n, *p))
				}
			}
			columns = append(columns, out)
		}
	}
	return t.replicas, columns
}

func (c shownColumn) involvedFlags(row int) (flags []scene.Flag) {
	place := c.cells[row].place
	if place == nil || place.Shape == scene.Queue { // a queue keeps all its flags
		return nil
	}
	for _, shown := range slices.Concat(place.rows...) {
		flags = append(flags, shown.Flag.If(!shown.isBadge))
	}
	return flags
}

func (c shownColumn) wordedPlace(row int) (p scene.Place) {
	cell := c.cells[row]
	if cell.place == nil {
		return p
	}
	p = cell.place.Place
	p.Items = slices.Clone(p.Items)
	p.Marks = nil
	for i, item := range p.Items {
		if i >= len(c.heads) {
			continue
		}
		if c.isLog {
			word := c.entryWord(i, item, c.heads[i])
			p.Items[i].Text = withCommitted(word, i < cell.place.countCommitted())
			p.Items[i].Sub = ""
		} else {
			p.Items[i] = withoutHead(item, c.heads[i].name)
		}
	}
	for i, shown := range slices.Concat(cell.place.rows...) {
		if p.Shape != scene.Queue && !shown.isBadge {
			p.Items[i].Flag = scene.NoFlag
		}
	}
	for _, pointer := range cell.pointers {
		for _, m := range pointer.marks {
			p.Marks = append(p.Marks, withOwnNumber(m.Mark, cell.place.Place))
		}
	}
	return p
}

// withOwnNumber returns the mark with the full label that it has in p. A page writes a shared number only once, as
// in "applied, flushed 0"; this turns "applied" back into "applied 0".
func withOwnNumber(shown scene.Mark, p scene.Place) scene.Mark {
	for _, whole := range p.Marks {
		if name, _ := cutNumber(whole.Label); name == shown.Label && whole.Through == shown.Through {
			shown.Label = whole.Label
		}
	}
	return shown
}

// AlignedSign returns how the processes of an opened trace compare in a column of its scene, such as
// "≠ op differs at entry 1". It is empty for a shared variable.
func (d *Diagram) AlignedSign(column nested.AlignedColumn) string {
	return newRenderer(d, Options{}).alignedSign(column).text
}

package engine

import (
	"slices"
	"strings"
)

// Holding declares one box of a scenario's small picture, which shows what a component has. The
// text comes from a cell, so the picture can be drawn for any state of any setup.
type Holding struct {
	Who  string                    // "om2", "client wrote"
	Cell string                    // the cell's full key, "om2/bucket-cache/b"; of several keys, the first that exists
	Says func(value string) string // describes the cell's value; if nil, Cell.Said is used
	Rule string                    // the property whose violation marks the box, or ""
}

// Held is the content of a [Holding]'s box in one state.
type Held struct {
	Who, What string
	Wrong     bool // the box's property is violated at its component
}

// Pictured returns the boxes of [Scenario.Picture], a small sketch of what each component has,
// filled in for step n of t. A box whose cell does not exist in the run's setup is left out.
func (s *Scenario) Pictured(t Trace, n int) []Held {
	if len(s.Picture) == 0 {
		return nil
	}
	view := t.View(n)
	var all []Held
	for _, h := range s.Picture {
		c, ok := h.findCell(view)
		if !ok {
			continue
		}
		what := c.Said()
		if h.Says != nil {
			what = h.Says(c.Value)
		}
		all = append(all, Held{Who: h.Who, What: what, Wrong: h.isBlamedByProperty(t.Steps[n].Verdicts)})
	}
	return all
}

// findCell returns the cell of the first key in h.Cell that v has, or false if it has none of them.
// Spaces separate the keys.
func (h Holding) findCell(v View) (Cell, bool) {
	for key := range strings.FieldsSeq(h.Cell) {
		if c, ok := v.Cell(key); ok {
			return c, true
		}
	}
	return Cell{}, false
}

// isBlamedByProperty reports whether the property h.Rule is violated in verdicts, and the violation concerns this
// box. It does if it names a cell of the component that h.Cell begins with, or names no cell at all.
func (h Holding) isBlamedByProperty(verdicts []Verdict) bool {
	component, _, _ := strings.Cut(h.Cell, "/")
	return slices.ContainsFunc(verdicts, func(v Verdict) bool {
		return v.Property == h.Rule && v.Outcome == Broken &&
			(len(v.Cells) == 0 || slices.ContainsFunc(v.Cells, func(key string) bool { return strings.HasPrefix(key, component+"/") }))
	})
}

// Essence is a small picture of the bug, drawn from a few cells of one state.
type Essence struct {
	Run   string        // story commands that lead to the state: "preset report at 12"
	Lines []EssenceLine // one or two
	Says  string        // what is wrong, in a few words; it is not shown
}

// EssenceLine is a row of boxes.
type EssenceLine struct {
	Title string
	// Cells has the key of the cell for each box.
	Cells   []string
	Against string // if it is not empty, every box of the line is marked as wrong
	Over    string // not used
	Claim   bool   // not used
}

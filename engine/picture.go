package engine

import (
	"slices"
	"strings"
)

// Holding is one box of a scenario's small picture: who has what. The words follow from a
// cell, so each state of each setup has a picture of its own.
type Holding struct {
	Who  string                    // "om2", "client wrote"
	Cell string                    // full key of the cell that decides: "om2/bucket-cache/b"; of several, the first that exists
	Says func(value string) string // words for the value; nil: those of the cell
	Rule string                    // the box is marked while this property is broken there; empty: never
}

// Held is a Holding in one state.
type Held struct {
	Who, What string
	Wrong     bool // this is the harm
}

// Pictured returns the scenario's picture for step n of a run. A box whose cell does not exist in
// the run's setup is left out.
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
		all = append(all, Held{Who: h.Who, What: what, Wrong: h.isViolated(t.Steps[n].Verdicts)})
	}
	return all
}

// findCell returns the first of the holding's cells that the view has.
func (h Holding) findCell(v View) (Cell, bool) {
	for key := range strings.FieldsSeq(h.Cell) {
		if c, ok := v.Cell(key); ok {
			return c, true
		}
	}
	return Cell{}, false
}

// isViolated reports whether the holding's property is broken at its component. A property that
// names no cells is broken at every component.
func (h Holding) isViolated(verdicts []Verdict) bool {
	component, _, _ := strings.Cut(h.Cell, "/")
	return slices.ContainsFunc(verdicts, func(v Verdict) bool {
		return v.Property == h.Rule && v.Outcome == Broken &&
			(len(v.Cells) == 0 || slices.ContainsFunc(v.Cells, func(key string) bool { return strings.HasPrefix(key, component+"/") }))
	})
}

// Essence is a small picture of the bug, drawn from a few cells of one state.
type Essence struct {
	Run   string        // commands of a story that lead to the state: "preset report at 12"
	Lines []EssenceLine // one or two
	Says  string        // what is wrong, in a few words without a value
}

// EssenceLine is a row of boxes.
type EssenceLine struct {
	Title string
	// Cells are their keys, a box each. A list whose line has Against is a box for
	// each member of that other list, and those that it lacks are holes.
	Cells   []string
	Against string
	Over    string // beginning of the keys of the cells that stand over the boxes, "om2/log/"; empty: labels
	Claim   bool   // with the first broken bracket of the cells' strip
}

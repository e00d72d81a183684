package engine

import (
	"slices"
	"strings"
)

// PanelView builds one panel of a view.
type PanelView[S comparable] struct {
	// Reads copies the fields that the panel shows from s into part, which is a zero state. Build
	// gets only part, so its result can be cached. If Reads is nil, Build gets the whole state.
	Reads func(part, s *S)
	Build func(part *S, t Tallies) Panel
}

// extractStateForPanel overwrites *part with the input for p.Build: the fields of s that p.Reads
// copies, and zero in all others. If p.Reads is nil, that is all of s.
func (p *PanelView[S]) extractStateForPanel(part, s *S) {
	if p.Reads == nil {
		*part = *s
		return
	}
	*part = *new(S)
	p.Reads(part, s)
}

// viewFromPanels returns a function for [Model.View], whose view has one panel from each given
// PanelView.
func viewFromPanels[S comparable](panels []PanelView[S]) func(*S, Tallies) View {
	return func(s *S, t Tallies) View {
		v := View{Panels: make([]Panel, len(panels))}
		for i := range panels {
			var part S
			panels[i].extractStateForPanel(&part, s)
			v.Panels[i] = panels[i].Build(&part, t)
		}
		return v
	}
}

// CellPlace is the place of a cell in a view. It is the same in every state of a setup.
type CellPlace struct {
	Panel, Table, Cell int
	Key                string // full: "om1/bucket/b"
}

// In returns the cell of v at position p. If another cell is there, it looks for p.Key instead, and
// returns the zero Cell if v has no such key.
func (p CellPlace) In(v *View) Cell {
	if p.Panel < len(v.Panels) && p.Table < len(v.Panels[p.Panel].Tables) {
		if cells := v.Panels[p.Panel].Tables[p.Table].Cells; p.Cell < len(cells) && strings.HasSuffix(p.Key, "/"+cells[p.Cell].Key) {
			return cells[p.Cell]
		}
	}
	c, _ := v.Cell(p.Key) // the slow path, for a model whose cells change places
	return c
}

// CellReader returns a function that returns the cells at the given places in a state. That
// function may reuse its result, and is not safe for concurrent use.
func CellReader(m Machine, places []CellPlace) func(State) []Cell {
	if c, ok := m.(interface {
		cellReader([]CellPlace) func(State) []Cell
	}); ok {
		return c.cellReader(places)
	}
	return func(s State) []Cell { return lookUpViewCells(m.View(s, nil), places) }
}

func lookUpViewCells(v View, places []CellPlace) []Cell {
	cells := make([]Cell, len(places))
	for i, p := range places {
		cells[i] = p.In(&v)
	}
	return cells
}

// maxCachedParts bounds the entries of a panelCache.
const maxCachedParts = 1 << 13

// A panelCache holds some cells of one panel, keyed by the part of the state that the panel reads.
type panelCache[S comparable] struct {
	panel  *PanelView[S]
	places []CellPlace // relative to a view that has only this panel
	at     []int       // for each place, its index in the result of the CellReader
	part   S           // a buffer for the fields that the panel reads
	cells  map[S][]Cell
}

// cellReader implements [CellReader]. It builds a panel only when the part of the state that it
// reads is new, which is rare.
func (c *compiled[S]) cellReader(places []CellPlace) func(State) []Cell {
	if c.model.Panels == nil {
		return func(s State) []Cell { return lookUpViewCells(c.View(s, nil), places) }
	}
	var all []panelCache[S]
	for i, p := range places {
		panel := &c.model.Panels[p.Panel]
		n := slices.IndexFunc(all, func(r panelCache[S]) bool { return r.panel == panel })
		if n < 0 {
			n = len(all)
			all = append(all, panelCache[S]{panel: panel, cells: map[S][]Cell{}})
		}
		p.Panel = 0
		all[n].places = append(all[n].places, p)
		all[n].at = append(all[n].at, i)
	}
	cells := make([]Cell, len(places))
	var s S
	return func(state State) []Cell {
		s = state.(S)
		defer repanicWithName(func() string { return "the view" })
		for i := range all {
			for n, c := range all[i].cellsInState(&s) {
				cells[all[i].at[n]] = c
			}
		}
		return cells
	}
}

// cellsInState returns the cells at c.places in a state. It builds the panel only on a cache miss.
func (c *panelCache[S]) cellsInState(s *S) []Cell {
	c.panel.extractStateForPanel(&c.part, s)
	cells, known := c.cells[c.part]
	if !known {
		if len(c.cells) == maxCachedParts {
			clear(c.cells)
		}
		part := c.part
		cells = lookUpViewCells(View{Panels: []Panel{c.panel.Build(&part, nil)}}, c.places)
		c.cells[c.part] = cells
	}
	return cells
}

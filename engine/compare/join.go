package compare

import (
	"slices"

	"interleave/engine"
)

// Second begins the keys of the second run's panels in a joined view.
const Second = "b:"

// Join returns one view with the components of both runs. The components of a come before the components of b. So
// code that shows one run can also show two.
func Join(a, b engine.View) engine.View {
	var v engine.View
	for _, kind := range append(a.Kinds(), b.Kinds()...) {
		if slices.ContainsFunc(v.Panels, func(p engine.Panel) bool { return p.Kind == kind }) {
			continue
		}
		panels, _ := a.Aligned(kind)
		others, _ := b.Aligned(kind)
		for _, p := range others {
			p.Key = Second + p.Key
			panels = append(panels, p)
		}
		v.Panels = append(v.Panels, padPanelsToSameCells(panels)...)
	}
	return v
}

// padPanelsToSameCells gives all panels the same tables and cells. A setup may have cells that
// another one does not have.
func padPanelsToSameCells(panels []engine.Panel) []engine.Panel {
	var all []engine.Table
	for _, p := range panels {
		for _, t := range p.Tables {
			i := slices.IndexFunc(all, func(o engine.Table) bool { return o.Key == t.Key })
			if i < 0 {
				i = len(all)
				all = append(all, engine.Table{Key: t.Key, Title: t.Title, Shape: t.Shape})
			}
			for _, c := range t.Cells {
				if cellIndex(all[i], c.Key) < 0 {
					absent := engine.Cell{Key: c.Key, Label: c.Label, Value: engine.Absent, Says: "not there", Derived: c.Derived}
					all[i].Cells = append(all[i].Cells, absent)
				}
			}
		}
	}
	for i, p := range panels {
		panels[i].Tables = slices.Clone(all)
		for n := range all {
			t := &panels[i].Tables[n]
			t.Cells = slices.Clone(t.Cells)
			for _, own := range p.Tables {
				if own.Key != t.Key {
					continue
				}
				t.Brackets = append(t.Brackets, own.Brackets...)
				for _, c := range own.Cells {
					t.Cells[cellIndex(*t, c.Key)] = c
				}
			}
		}
	}
	return panels
}

func cellIndex(t engine.Table, key string) int {
	return slices.IndexFunc(t.Cells, func(c engine.Cell) bool { return c.Key == key })
}

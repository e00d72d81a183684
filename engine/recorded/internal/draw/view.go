package draw

import (
	"fmt"
	"maps"
	"slices"

	"interleave/engine"
	"interleave/engine/recorded/internal/infer"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// View returns a panel for each process that has values, and one for what they share. vars are
// the variables as the file has them.
func (dr *Drawer) View(vars []trace.Var) engine.View {
	isHidden := func(v trace.Var) bool { return dr.hidden[dr.Wrappers.OriginalVariable(v.Name)] }
	unpacked := slices.DeleteFunc(slices.Clone(dr.Wrappers.Unpack(vars)), isHidden)
	view := engine.View{Picture: dr.svgPicture(unpacked), Aliases: dr.aliasPanels(vars)}
	for _, name := range dr.Names {
		view.Panels = append(view.Panels, dr.newPanel(name))
	}
	rest := dr.newPanel(infer.NoProcess)
	for _, v := range unpacked {
		switch {
		case dr.IsPerProcess[v.Name]:
			for i, part := range dr.SplitByProcess(v.Value) {
				if dr.HasCell(v.Name, dr.Names[i]) {
					dr.addCell(view.Panels[i], v.Name, dr.Spell(v.Name, part))
				}
			}
		case !isPicture(v.Value):
			dr.addCell(rest, v.Name, v.Value)
		}
	}
	view.Panels = slices.DeleteFunc(view.Panels, func(p engine.Panel) bool { return dr.IsSilentProcess(p.Title) })
	if !dr.Trace.NamesProcesses() {
		assignPanelKinds(view.Panels)
	}
	if len(rest.Tables[0].Cells) > 0 || len(view.Panels) == 0 {
		view.Panels = append(view.Panels, rest)
	}
	return view
}

// assignPanelKinds gives two panels different kinds if their processes have different variables. The panels of one
// kind are shown as one table.
func assignPanelKinds(panels []engine.Panel) {
	var kinds [][]engine.Cell
	for i, p := range panels {
		n := slices.IndexFunc(kinds, func(cells []engine.Cell) bool {
			return slices.EqualFunc(cells, p.Tables[0].Cells, func(a, b engine.Cell) bool { return a.Key == b.Key })
		})
		if n < 0 {
			n = len(kinds)
			kinds = append(kinds, p.Tables[0].Cells)
		}
		if n > 0 {
			panels[i].Kind = fmt.Sprintf("%s (%d)", p.Kind, n+1)
		}
	}
}

// aliasPanels returns the cells that an earlier revision had and this one lacks, or nil if there are none.
func (dr *Drawer) aliasPanels(vars []trace.Var) (panels []engine.Panel) {
	add := func(process, variable string, v value.Value) {
		i := slices.IndexFunc(panels, func(p engine.Panel) bool { return p.Key == dr.ProcessKey(process) })
		if i < 0 {
			i = len(panels)
			panels = append(panels, dr.newPanel(process))
		}
		dr.addCell(panels[i], variable, v)
	}
	for _, v := range vars {
		if dr.hidden[v.Name] {
			continue
		}
		dr.EachFormerCell(v, add)
	}
	return panels
}

// changedViews returns the views before and after a step, with only the cells that the changes affect. The wrappers
// in changes must already be unpacked.
func (dr *Drawer) changedViews(changes []trace.Change) (before, after engine.View) {
	panels := map[int][2]engine.Panel{}
	pair := func(at int, name string) [2]engine.Panel {
		if _, ok := panels[at]; !ok {
			panels[at] = [2]engine.Panel{dr.newPanel(name), dr.newPanel(name)}
		}
		return panels[at]
	}
	for _, change := range changes {
		if dr.hidden[dr.Wrappers.OriginalVariable(change.Name)] {
			continue
		}
		if dr.IsPerProcess[change.Name] {
			for _, part := range trace.ChangedParts(change.Before, change.After) {
				p := pair(dr.Positions[part.Name], part.Name)
				dr.addCell(p[0], change.Name, dr.Spell(change.Name, part.Before))
				dr.addCell(p[1], change.Name, dr.Spell(change.Name, part.After))
			}
		} else {
			for i, v := range []value.Value{change.Before, change.After} {
				if !isPicture(v) {
					dr.addCell(pair(len(dr.Names), infer.NoProcess)[i], change.Name, v)
				}
			}
		}
	}
	for _, at := range slices.Sorted(maps.Keys(panels)) {
		before.Panels = append(before.Panels, panels[at][0])
		after.Panels = append(after.Panels, panels[at][1])
	}
	return before, after
}

func (dr *Drawer) newPanel(process string) engine.Panel {
	if process == infer.NoProcess {
		return engine.Panel{Key: trace.SharedKey, Kind: trace.SharedKey, Title: dr.SharedTitle(), Tables: []engine.Table{{}}}
	}
	return engine.Panel{Key: dr.ProcessKey(process), Kind: "process", Title: process, Tables: []engine.Table{{}}}
}

func (d *Drawer) addCell(p engine.Panel, name string, v value.Value) {
	c := engine.Cell{Key: d.VariableKey(name), Label: name, Value: v.String(), Data: &v}
	switch {
	case v.Kind == value.Text && v.Text != "" && !engine.Bare(v.Text):
		c.Value = v.Text
		if v.HasOddSpaces() {
			c.Says = v.String()
		}
	case v.Kind == value.None:
		c.Value = engine.Nothing
	case len(v.Items) == 0 && (v.Kind == value.Set || v.Kind == value.Sequence):
		c.Value = engine.Empty
		c.Says = v.String()
	}
	p.Tables[0].Cells = append(p.Tables[0].Cells, c)
}

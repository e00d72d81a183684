package recorded

import (
	"maps"
	"slices"

	"interleave/engine"
	"interleave/engine/value"
)

// view returns a panel for each process and one for what they share.
func (l lanes) view(n *naming, vars []Var, hidden map[string]bool) engine.View {
	v := engine.View{Picture: picture(vars, hidden)}
	for _, name := range l.names {
		v.Panels = append(v.Panels, l.newPanel(n, name))
	}
	rest := l.newPanel(n, noProcess)
	for _, variable := range vars {
		switch {
		case hidden[variable.Name]:
		case l.of[variable.Name]:
			for i, part := range l.split(variable.Value) {
				n.addCell(v.Panels[i], variable.Name, part)
			}
		case !isPicture(variable.Value):
			n.addCell(rest, variable.Name, variable.Value)
		}
	}
	if len(rest.Tables[0].Cells) > 0 || len(v.Panels) == 0 {
		v.Panels = append(v.Panels, rest)
	}
	return v
}

// changedViews returns the views before and after a step with only the cells that it changes.
func (l lanes) changedViews(n *naming, changes []change, hidden map[string]bool) (before, after engine.View) {
	panels := map[int][2]engine.Panel{}
	pair := func(at int, name string) [2]engine.Panel {
		if _, ok := panels[at]; !ok {
			panels[at] = [2]engine.Panel{l.newPanel(n, name), l.newPanel(n, name)}
		}
		return panels[at]
	}
	for _, c := range changes {
		switch {
		case hidden[c.name]:
		case l.of[c.name]:
			for _, part := range changedParts(c.before, c.after) {
				p := pair(l.at[part.name], part.name)
				n.addCell(p[0], c.name, part.before)
				n.addCell(p[1], c.name, part.after)
			}
		default:
			for i, v := range []value.Value{c.before, c.after} {
				if !isPicture(v) {
					n.addCell(pair(len(l.names), noProcess)[i], c.name, v)
				}
			}
		}
	}
	for _, at := range slices.Sorted(maps.Keys(panels)) {
		before.Panels, after.Panels = append(before.Panels, panels[at][0]), append(after.Panels, panels[at][1])
	}
	return before, after
}

func (l lanes) newPanel(n *naming, process string) engine.Panel {
	if process == noProcess {
		return engine.Panel{Key: shared, Kind: shared, Title: l.sharedTitle(), Tables: []engine.Table{{}}}
	}
	return engine.Panel{Key: n.processKey(process), Kind: "process", Title: process, Tables: []engine.Table{{}}}
}

func (n *naming) addCell(p engine.Panel, name string, v value.Value) {
	c := engine.Cell{Key: n.variableKey(name), Label: name, Value: v.String(), Data: &v}
	switch {
	case v.Kind == value.Text && v.Text != "" && !engine.Bare(v.Text):
		c.Value = v.Text
	case v.Kind == value.None:
		c.Value = engine.Nothing
	case len(v.Items) == 0 && (v.Kind == value.Set || v.Kind == value.Sequence):
		c.Value, c.Says = engine.Empty, v.String()
	}
	p.Tables[0].Cells = append(p.Tables[0].Cells, c)
}

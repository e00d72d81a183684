package export

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/internal/replicas"
	"interleave/engine/scene"
)

// differenceTable returns a column for each replica and a row for each value in which the replicas differ at the
// shown step, or nil if they agree. It also returns the labels that say more than their keys. The replicas of a
// model agree if they differ only in their roles.
func (r *replayedRun) differenceTable() ([][]string, []keyLabel) {
	table, labels := r.differingValues()
	hasOnlyRole := len(table) == 2 && table[1][0] == roleCell
	if hasOnlyRole && !r.at.Scenario.FromFile() {
		return nil, nil
	}
	return table, labels
}

// roleCell is the key of the cell that says whether a replica leads.
const roleCell = "role"

// differingValues is like [replayedRun.differenceTable], but counts the role as any other value.
//
// If all nodes are replicas, any of their values may have a row, because scripts match those rows. If some are not,
// as with clients and servers, only the diagram tells which nodes are compared, and in what. The table then has the
// nodes and places that the page compares.
func (r *replayedRun) differingValues() ([][]string, []keyLabel) {
	view := r.Trace.View(r.at.Step)
	nodes := r.innerNodes()
	kinds := kindsOf(view, nodes)
	if len(kinds) > 1 && !shareComparedPlace(nodes) {
		if !r.Trace.ComparesReplicas() {
			return nil, nil
		}
		compared := replicas.OfScene(r.at.Scenario, scene.Scene{Nodes: nodes}).ComparedCells()
		return tabulate(alignCells(view, compared))
	}
	if len(kinds) == 0 { // there is no drawing
		kinds = view.Kinds()
	}
	for _, kind := range kinds {
		if table, labels := tabulate(view.Aligned(kind)); table != nil {
			return table, labels
		}
	}
	return nil, nil
}

// innerNodes returns the nodes that a model draws at the shown step, apart from outside and wide ones, which are
// never replicas. It returns nil for an opened file.
func (r *replayedRun) innerNodes() []scene.Node {
	if r.at.Scenario.FromFile() {
		return nil
	}
	var drawing scene.Scene
	_ = engine.CatchPanic(func() { drawing, _ = r.Trace.Scene(r.at.Step) }) // the page that draws this step reports it
	isApart := func(n scene.Node) bool { return n.Size == scene.Outside || n.Size == scene.Wide }
	return slices.DeleteFunc(slices.Clone(drawing.Nodes), isApart)
}

// kindsOf returns the kinds of the panels of some nodes, each once.
func kindsOf(view engine.View, nodes []scene.Node) (kinds []string) {
	for _, p := range view.Panels {
		isListed := slices.ContainsFunc(nodes, func(n scene.Node) bool { return n.Key == p.Key })
		if isListed && !slices.Contains(kinds, p.Kind) {
			kinds = append(kinds, p.Kind)
		}
	}
	return kinds
}

// shareComparedPlace reports whether there is a place in which all nodes are compared. For example, a node that only
// votes is of another kind than the others, but has the same log.
func shareComparedPlace(nodes []scene.Node) bool {
	return slices.ContainsFunc(nodes[0].Places, func(p scene.Place) bool {
		var column []scene.Place
		for _, n := range nodes {
			if other := replicas.Counterpart(n, p); other != nil {
				column = append(column, *other)
			}
		}
		return len(column) == len(nodes) && replicas.AreCompared(column)
	})
}

// alignCells is like [engine.View.Aligned] for the cells with the given full keys, whose panels may be of several kinds.
func alignCells(view engine.View, keys []string) (panels []engine.Panel, rows []engine.Row) {
	cells := map[string]engine.Cell{} // by full key
	for _, p := range view.Panels {
		_, own := engine.View{Panels: []engine.Panel{p}}.Aligned(p.Kind)
		own = slices.DeleteFunc(own, func(row engine.Row) bool { return !slices.Contains(keys, p.Key+"/"+row.Key) })
		if len(own) > 0 {
			panels = append(panels, p)
		}
		for _, row := range own {
			cells[p.Key+"/"+row.Key] = row.Cells[0]
			if !slices.ContainsFunc(rows, func(known engine.Row) bool { return known.Key == row.Key }) {
				rows = append(rows, row)
			}
		}
	}
	for i, row := range rows {
		first := row.Cells[0]
		row.Cells = nil
		for _, p := range panels {
			cell, isCompared := cells[p.Key+"/"+row.Key]
			if !isCompared {
				cell = first
				cell.Says = "not compared"
			}
			row.Cells = append(row.Cells, cell)
			row.Differs = row.Differs || cell.Value != first.Value
		}
		rows[i] = row
	}
	return panels, rows
}

// tabulate returns the table of the rows that differ, with their labels, or nil if none does. Explanations and
// counters do not count.
func tabulate(panels []engine.Panel, rows []engine.Row) (table [][]string, labels []keyLabel) {
	for _, row := range rows {
		if first := row.Cells[0]; !row.Differs || first.Derived || first.Tally {
			continue
		}
		cells := []string{row.Key}
		for _, c := range row.Cells {
			cells = append(cells, c.DisplayText())
		}
		table = append(table, cells)
		if label := labelAmong(row, rows); label != "" && !strings.EqualFold(label, row.Key) {
			labels = append(labels, keyLabel{row.Key, label})
		}
	}
	if table == nil {
		return nil, nil
	}
	head := []string{"replica"}
	for _, p := range panels {
		head = append(head, p.Title)
	}
	return slices.Insert(table, 0, head), labels
}

// labelAmong returns the label of a row. If another table has that label too, it adds the title of the row's own, as in
// "Merkle tree: chunk 3".
func labelAmong(row engine.Row, all []engine.Row) string {
	isNamesake := func(other engine.Row) bool { return other.Table != row.Table && other.Label() == row.Label() }
	if row.Table != "" && slices.ContainsFunc(all, isNamesake) {
		return row.Table + ": " + row.Label()
	}
	return row.Label()
}

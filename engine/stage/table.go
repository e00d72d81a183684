package stage

import (
	"slices"

	"interleave/engine/internal/replicas"
	"interleave/engine/scene"
)

// A table arranges replicas as rows, and their equal places as columns. Its shape depends only on
// what all states of a setup share, so nothing moves while one steps.
type table struct {
	replicas []scene.Node
	bands    [][]*column // the first one stands beside the boxes of the nodes
}

// A column is one place on all replicas.
type column struct {
	scene.Place                // that of the first replica which has it
	places      []*scene.Place // by replica; nil if it lacks the place
	initial     []scene.Place  // the same places at step 0

	isLog       bool
	isEssential bool
	isCompared  bool
	slotNames   []string // nil for a log, whose entries get their names later
	width       Em
}

// replicaKeys returns the keys of the nodes that are rows. A scene with trees has none.
func replicaKeys(drawing scene.Scene) []string {
	if hasTrees(drawing) {
		return nil
	}
	return replicas.Keys(drawing)
}

// replicasOf returns the nodes of a scene that the stage draws as rows.
func (s *Stage) replicasOf(drawing scene.Scene) []scene.Node {
	return slices.DeleteFunc(slices.Clone(drawing.Nodes), func(n scene.Node) bool { return !slices.Contains(s.replicas, n.Key) })
}

// newColumns returns the columns of some replicas, in the order of their places.
func (s *Stage) newColumns(nodes []scene.Node) (columns []*column) {
	for _, n := range nodes {
		next := len(columns) // a place that earlier replicas lack follows its neighbour
		for _, p := range n.Places {
			i := slices.IndexFunc(columns, func(c *column) bool { return replicas.LineUp(c.Place, p) })
			if i < 0 {
				i, columns = next, slices.Insert(columns, next, s.newColumn(nodes, p))
			}
			next = i + 1
		}
	}
	return columns
}

func (s *Stage) newColumn(nodes []scene.Node, first scene.Place) *column {
	c := &column{Place: first}
	for _, n := range nodes {
		p := replicas.Counterpart(n, first)
		c.places = append(c.places, p)
		c.isEssential = c.isEssential || p != nil && p.Essential
	}
	for _, n := range s.replicasOf(s.initial) {
		if p := replicas.Counterpart(n, first); p != nil {
			c.initial = append(c.initial, *p)
		}
	}
	if c.initial == nil { // a cut has added the place
		c.initial = []scene.Place{first}
	}
	c.isCompared = replicas.AreCompared(c.initial)
	if c.isLog, c.slotNames = nameSlots(c.initial); c.isCompared && !c.hasHeads() && len(c.Items) > 1 && c.Rows <= 1 {
		c.slotNames = make([]string, len(c.Items)) // A blank head still marks a slot that differs.
	}
	c.width = c.plannedWidth()
	return c
}

// newTable returns the table of the stage's replicas, or nil if it has only cards. With onlyEssential
// it leaves out the other places. room is the width of the first band, without the boxes of the nodes.
func (s *Stage) newTable(onlyEssential bool, room Em) *table {
	t := &table{replicas: s.replicasOf(s.Scene)}
	if len(t.replicas) == 0 {
		return nil
	}
	columns := slices.DeleteFunc(s.newColumns(t.replicas), func(c *column) bool { return onlyEssential && !c.isEssential })
	first, rest := chooseFirstBand(groupPipelines(columns), room)
	t.bands = append([][]*column{first}, fillBands(rest)...)
	return t
}

// groupPipelines returns the columns in groups that must stay together, because arrows lead through them.
func groupPipelines(columns []*column) (groups [][]*column) {
	for i, c := range columns {
		if i == 0 || !columns[i-1].Flows {
			groups = append(groups, nil)
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], c)
	}
	return groups
}

// chooseFirstBand takes all groups if they fit the room. Otherwise it takes those with an essential
// or compared place, as far as they fit, and at least one.
func chooseFirstBand(groups [][]*column, room Em) (first []*column, rest [][]*column) {
	if all := slices.Concat(groups...); widthOf(all) <= room {
		return all, nil
	}
	for _, group := range groups {
		matters := slices.ContainsFunc(group, func(c *column) bool { return c.isEssential || c.isCompared })
		if matters && widthOf(first)+widthOf(group) <= room {
			first = append(first, group...)
		} else {
			rest = append(rest, group)
		}
	}
	if first == nil {
		return rest[0], rest[1:]
	}
	return first, rest
}

// fillBands puts each group into the first band that has room for it.
func fillBands(groups [][]*column) (bands [][]*column) {
	for _, group := range groups {
		i := slices.IndexFunc(bands, func(band []*column) bool { return widthOf(band)+widthOf(group) <= laterBandRoom })
		if i < 0 {
			i, bands = len(bands), append(bands, nil)
		}
		bands[i] = append(bands[i], group...)
	}
	return bands
}

func widthOf(columns []*column) (sum Em) {
	for _, c := range columns {
		sum += c.width
	}
	return sum
}

// rowsIn returns the rows of the replicas that have a place in some columns.
func (t *table) rowsIn(columns []*column) (rows []int) {
	for row := range t.replicas {
		if slices.ContainsFunc(columns, func(c *column) bool { return c.places[row] != nil }) {
			rows = append(rows, row)
		}
	}
	return rows
}

// rowOf returns the row of a node, or -1 if it has none.
func (t *table) rowOf(key string) int {
	return slices.IndexFunc(t.replicas, func(n scene.Node) bool { return n.Key == key })
}

package diagram

import (
	"cmp"
	"slices"

	"github.com/a-h/templ"

	"interleave/engine/internal/replicas"
	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
)

// A table arranges replicas as rows, and their corresponding places as columns. Its shape depends only on
// what all states of a setup share, so nothing moves while the reader steps.
type table struct {
	replicas []scene.Node
	feet     []templ.Component // the buttons of each replica, or nil
	failing  string            // the key of the place that fails in the presets
	first    []*column         // the row: the section beside the boxes of the nodes
	later    []*column         // the fold: the section below, which the browser wraps

	isDeclared bool // the model has chosen the places of the row
	overflows  bool // some places of the row have found no room there
}

// A column is one place on all replicas.
type column struct {
	scene.Place                // as the first replica with this place has it
	places      []*scene.Place // by replica; nil if it lacks the place
	initial     []scene.Place  // the same places at step 0

	isLog        bool
	isEssential  bool
	isCompared   bool
	hasSign      bool     // its caption needs room for a sign
	slotNames    []string // nil for a log, whose entries get their names later
	spareSlots   int      // see logslots.go
	hasSentences bool     // some marks have a line of their own
	extent       extent

	// How the column is drawn, which depends on whether it is in the row or in the fold:
	hasSignBelow  bool // the sign stands below the title, in the line that other columns have for heads
	hasHintBelow  bool // the hint stands in that line, and not beside the title
	hasSignLine   bool // the sign has a line of its own, between the title and the heads
	hasTiles      bool // see tiles.go
	hasShortNames bool // the heads have only the first word of each name
	isShelved     bool // see shelves.go
	density       density
	lines         int // of text in a cell
	width         textwidth.Em
}

// replicaKeys returns the keys of the nodes that are rows. A scene with trees has none.
func replicaKeys(drawing scene.Scene) []string {
	if hasTrees(drawing) {
		return nil
	}
	return replicas.Keys(drawing)
}

// declaredRowKeys returns the keys of the nodes that declare a row. They get one even if there is nothing to compare.
func declaredRowKeys(drawing scene.Scene) (keys []string) {
	for _, n := range drawing.Nodes {
		if slices.ContainsFunc(n.Places, isInRow) && !hasTrees(drawing) {
			keys = append(keys, n.Key)
		}
	}
	return keys
}

// replicasOf returns the nodes of a scene that the diagram draws as rows.
func (d *Diagram) replicasOf(drawing scene.Scene) []scene.Node {
	return slices.DeleteFunc(slices.Clone(drawing.Nodes), func(n scene.Node) bool { return !slices.Contains(d.replicas, n.Key) })
}

// newColumns returns the columns of some replicas, in the order of their places.
func (d *Diagram) newColumns(nodes []scene.Node) (columns []*column) {
	for _, n := range nodes {
		next := len(columns) // a place that earlier replicas lack is inserted after the place before it
		for _, p := range n.Places {
			i := slices.IndexFunc(columns, func(c *column) bool { return replicas.LineUp(c.Place, p) })
			if i < 0 {
				i = next
				columns = slices.Insert(columns, next, d.newColumn(nodes, p))
			}
			next = i + 1
		}
	}
	return columns
}

func (d *Diagram) newColumn(nodes []scene.Node, first scene.Place) *column {
	c := &column{Place: first}
	for _, n := range nodes {
		p := replicas.Counterpart(n, first)
		c.places = append(c.places, p)
		if p != nil {
			c.isEssential = c.isEssential || p.Essential
			c.Placement = max(c.Placement, p.Placement)
		}
	}
	c.initial = d.placesIn(d.initial, first)
	if c.initial == nil { // the scene of step 0 lacks the place, for example because [Diagram.Cut] has added it
		c.initial = []scene.Place{first}
	}
	c.isCompared = replicas.AreCompared(c.initial)
	c.isLog, c.slotNames = nameSlots(c.initial)
	isRowOfSlots := len(c.Items) > 1 && c.Rows <= 1
	if c.isCompared && isRowOfSlots && !c.hasHeads() {
		c.slotNames = make([]string, len(c.Items)) // A blank head still marks a slot that differs.
	}
	return c
}

// placesIn returns the places of the replicas of a scene that line up with p.
func (d *Diagram) placesIn(drawing scene.Scene, p scene.Place) (places []scene.Place) {
	for _, key := range d.replicas {
		if own := replicas.Counterpart(drawing.Node(key), p); own != nil {
			places = append(places, *own)
		}
	}
	return places
}

// newTable chooses the diagram's layout, and returns the table of its replicas, or nil if it has only cards.
func (r *renderer) newTable() *table {
	t := &table{replicas: r.replicasOf(r.Scene), failing: cmp.Or(r.survey.failing[r.shape], r.survey.failing[""])}
	columns := r.newColumns(t.replicas)
	declaresRow := slices.ContainsFunc(columns, func(c *column) bool { return isInRow(c.Place) })
	t.isDeclared = declaresRow && (!r.Compact || r.Width > 0)
	t.feet = r.feetOf(t.replicas)
	r.layout = r.chooseLayout(t)
	if len(t.replicas) == 0 {
		return nil
	}
	columns = slices.DeleteFunc(columns, func(c *column) bool { return r.omitsColumn(t, c) })
	for _, c := range columns {
		r.measure(c)
	}
	switch {
	case t.isDeclared || r.Large:
		r.chooseRow(t, columns)
	case r.layout.isLow:
		planWidths(columns, r.layout.lines)
		t.first = r.choosePairedSection(columns, t.failing, r.layout.width)
	default:
		r.chooseDefaultRow(t, columns)
	}
	r.addSpareColumns(t, columns)
	endBrokenFlows(columns, t)
	return t
}

// feetOf returns the buttons of each node, or nil for a node that has none.
func (r *renderer) feetOf(nodes []scene.Node) []templ.Component {
	feet := make([]templ.Component, len(nodes))
	if r.Foot == nil || r.Compact {
		return feet
	}
	for i, n := range nodes {
		feet[i] = r.Foot(n)
	}
	return feet
}

// omitsColumn reports whether a column is neither in the row nor in the fold.
func (r *renderer) omitsColumn(t *table, c *column) bool {
	switch {
	case r.Compact && !t.isDeclared:
		return !c.isEssential
	case c.Placement != scene.Summarized || !t.isDeclared || r.isNarrated() || r.isListing:
		return false
	}
	return !r.isOutlined(t, c) && !r.hasBadgeIn(t, c)
}

// measure gives a column the width that it needs in any step of the presets.
func (r *renderer) measure(c *column) {
	c.extent = r.survey.extentOf(c).holding(c, c.initial)
	c.hasSign = c.isCompared && !r.OmitsSigns
	hasSentence := func(p scene.Place) bool { return c.sentencesOf(p) > 0 }
	c.hasSentences = r.layout.isDetailed && !r.isListing && slices.ContainsFunc(c.initial, hasSentence)
	if !c.isLog {
		return
	}
	if used, isKnown := r.survey.usedSlots[c.logKey()]; isKnown && used > 0 {
		c.spareSlots = len(c.Items) - used
	}
}

// chooseDefaultRow divides the columns of a model that declares no row.
func (r *renderer) chooseDefaultRow(t *table, columns []*column) {
	planWidths(columns, firstSectionLines)
	if r.layout.isDetailed {
		wrapHeadsOfLog(columns, r.layout.width)
	}
	t.first, t.later = chooseFirstSection(groupPipelines(columns), t.failing, r.layout.width)
	planWidths(t.later, laterSectionLines)
	if r.layout.lines < firstSectionLines {
		planWidths(t.first, r.layout.lines)
	}
}

// wrapHeadsOfLog narrows the columns if the names of a log's entries alone would push a compared column out of the row.
func wrapHeadsOfLog(columns []*column, width textwidth.Em) {
	compared := slices.DeleteFunc(slices.Clone(columns), func(c *column) bool { return !c.isCompared })
	hasLog := slices.ContainsFunc(compared, func(c *column) bool { return c.isLog })
	if !hasLog || widthOf(compared) <= width {
		return
	}
	planDensely(columns, firstSectionLines, wrapped)
	if widthOf(compared) > width {
		planWidths(columns, firstSectionLines)
	}
}

// endBrokenFlows removes each arrow whose target, the next column, is not in the same section.
func endBrokenFlows(columns []*column, t *table) {
	for i, c := range columns {
		isBeside := func(section []*column) bool {
			return slices.Contains(section, c) && slices.Contains(section, columns[i+1])
		}
		hasTarget := c.Flows && i+1 < len(columns)
		c.Flows = hasTarget && (isBeside(t.first) || isBeside(t.later))
	}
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

// chooseFirstSection divides the groups of columns between the row and the fold. If all fit into width, all go into the
// row. Otherwise the row gets the first group, and the group with the failing place even if that is a little too
// wide. While there is room, it then gets groups with a compared place, and then groups with an essential place.
func chooseFirstSection(groups [][]*column, failing string, width textwidth.Em) (first, later []*column) {
	all := slices.Concat(groups...)
	if widthOf(all) <= width {
		return all, nil
	}
	var chosen []*column
	take := func(width textwidth.Em, matters func(*column) bool) {
		for _, group := range groups {
			fits := chosen == nil || widthOf(chosen)+widthOf(group) <= width
			if fits && !slices.Contains(chosen, group[0]) && slices.ContainsFunc(group, matters) {
				chosen = append(chosen, group...)
			}
		}
	}
	const squeeze = 1.15
	take(width, func(c *column) bool { return c == all[0] })
	take(width*squeeze, func(c *column) bool { return c.ID() == failing })
	take(width, func(c *column) bool { return c.isCompared })
	take(width, func(c *column) bool { return c.isEssential })
	for _, c := range all {
		if slices.Contains(chosen, c) {
			first = append(first, c)
		} else {
			later = append(later, c)
		}
	}
	return first, later
}

// choosePairedSection returns the columns of a compared run, which has no fold. The first column, the failure and its
// cause are always included. While there is room, it adds the other places that failures flag, then the compared
// places, and then the essential places.
func (r *renderer) choosePairedSection(columns []*column, failing string, width textwidth.Em) []*column {
	needed := []string{failing}
	if r.pairedPlaces != nil {
		needed = append(needed, r.pairedPlaces()...)
	}
	chosen := slices.DeleteFunc(slices.Clone(columns), func(c *column) bool { return c != columns[0] && !slices.Contains(needed, c.ID()) })
	take := func(group ...*column) {
		group = slices.DeleteFunc(slices.Clone(group), func(c *column) bool { return slices.Contains(chosen, c) })
		if widthOf(chosen)+widthOf(group) <= width {
			chosen = append(chosen, group...)
		}
	}
	for _, place := range r.survey.flagged[r.shape] {
		if i := slices.IndexFunc(columns, func(c *column) bool { return c.ID() == place }); i >= 0 {
			take(columns[i])
		}
	}
	isCompared := func(c *column) bool { return c.isCompared }
	isEssential := func(c *column) bool { return c.isEssential }
	for _, matters := range []func(*column) bool{isCompared, isEssential} {
		for _, group := range groupPipelines(columns) {
			if slices.ContainsFunc(group, matters) {
				take(group...)
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(columns), func(c *column) bool { return !slices.Contains(chosen, c) })
}

func widthOf(columns []*column) (sum textwidth.Em) {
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

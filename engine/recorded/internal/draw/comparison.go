package draw

import (
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/scene"
	"interleave/engine/scene/nested"
	"interleave/engine/traceinfo"
	"interleave/engine/value"
)

// Limits of a comparison.
const (
	roomyLines      = 16 // nodes with fewer lines than this surely fit a window
	nodesInRow      = 4
	maxCompared     = 6   // processes
	maxComparedRows = 40  // in all
	maxVariableRows = 6   // of one variable
	maxComparedText = 36  // letters of a value
	maxReadText     = 160 // letters of a value that the violated property reads
)

// mayOverflowWindow reports whether the nodes may be higher than a window in some step.
func (dr *Drawer) mayOverflowWindow() bool {
	own := 0
	shared := 0
	for name, f := range dr.forms() {
		switch {
		case dr.Channels[name] != nil: // a message may take two lines
			own += 2 + 2*min(f.longest, maxOpenLines)
		case dr.IsPerProcess[name]:
			own += f.estimateLines()
		default:
			shared += f.estimateLines()
		}
	}
	const frame, sharedColumns = 3, 3
	nodes := len(slices.DeleteFunc(slices.Clone(dr.Names), dr.IsSilentProcess))
	rows := (nodes + nodesInRow - 1) / nodesInRow
	return rows*(own+frame)+shared/sharedColumns >= roomyLines
}

// estimateLines estimates the height of a place that shows values of this form.
func (f *form) estimateLines() int {
	switch {
	case f.depth == 0:
		return 1
	case f.fields != nil:
		return 1 + len(f.fields)
	case f.depth == 1 && f.width <= trace.MaxSummary:
		return 2
	}
	return 1 + min(f.longest, maxOpenLines)
}

// comparisonTable returns a table that compares values across processes. It has the variables that the violated
// property reads if they are known, and otherwise the values that the step changes. It returns nil if the nodes
// themselves can be seen at a glance.
func (d *drawing) comparisonTable(outline []scene.Node) *nested.Comparison {
	if len(d.Names) == 0 || !d.mayOverflowWindow() {
		return nil
	}
	columns, omitted := d.comparedProcesses(outline)
	table := &nested.Comparison{
		Omitted:      omitted,
		Grows:        d.isLast,
		IsOfProperty: slices.ContainsFunc(d.after, func(v trace.Var) bool { return d.isRead(v.Name) && d.isDrawn(v) }),
	}
	for _, at := range columns {
		table.Processes = append(table.Processes, d.Names[at])
	}
	var shared []nested.ComparedRow
	for _, i := range d.variableOrder() {
		name := d.after[i].Name
		before := d.before[i].Value
		after := d.after[i].Value
		if table.IsOfProperty != d.isRead(name) {
			continue
		}
		if !table.IsOfProperty && (before.Equal(after) || !d.belongsInComparison(name)) {
			continue
		}
		parts := []trace.MemberPair{{Before: before, After: after}}
		if d.IsPerProcess[name] {
			was := d.SplitByProcess(before)
			is := d.SplitByProcess(after)
			parts = nil
			for _, at := range columns {
				parts = append(parts, trace.MemberPair{Before: was[at], After: is[at]})
			}
		}
		var rows []nested.ComparedRow
		if table.IsOfProperty {
			rows = append(rows, comparedRow(name, parts, maxReadText))
		} else {
			rows = d.appendComparedRows(nil, name, parts)
		}
		table.More += max(0, len(rows)-maxVariableRows)
		for _, row := range rows[:min(len(rows), maxVariableRows)] {
			row.Shared = !d.IsPerProcess[name]
			if row.Shared {
				shared = append(shared, row)
			} else {
				table.Rows = append(table.Rows, row)
			}
		}
	}
	table.Rows = append(table.Rows, shared...)
	table.More += max(0, len(table.Rows)-maxComparedRows)
	table.Rows = table.Rows[:min(len(table.Rows), maxComparedRows)]
	return table
}

// belongsInComparison reports whether a variable is worth comparing across processes. Messages, the name of the
// step and the timestamp of a log line are not.
func (d *drawing) belongsInComparison(variable string) bool {
	name := trace.LastPathElement(variable)
	if d.Trace.Log && (trace.ContainsFold(trace.StampFields, name) || trace.ContainsFold(trace.PayloadFields, name)) {
		return false
	}
	return d.Channels[variable] == nil && variable != d.stepNameVariable
}

// comparedProcesses returns the positions of the processes that get a column, and the titles of the other processes
// that have values.
func (d *drawing) comparedProcesses(outline []scene.Node) (columns []int, omitted []string) {
	candidates := slices.DeleteFunc(slices.Clone(outline[:len(d.Names)]), func(n scene.Node) bool { return d.IsSilentProcess(n.Title) })
	shown, rest := traceinfo.ChooseNodes(candidates, d.actor, d.reads.variables, maxCompared)
	for _, n := range shown {
		columns = append(columns, d.Positions[n.Title])
	}
	for _, n := range rest {
		omitted = append(omitted, n.Title)
	}
	return columns, omitted
}

// appendComparedRows appends a row for each path inside the parts at which one of them changes.
func (d *drawing) appendComparedRows(rows []nested.ComparedRow, path string, parts []trace.MemberPair) []nested.ComparedRow {
	var keys []trace.MemberPair // the members that change, each from the first part in which it does
	var parent value.Value
	for _, m := range parts {
		change := changeKind(m)
		if change == nested.Unchanged {
			continue
		}
		if change == nested.Removed && d.Trace.Log {
			continue // the line only omits the value
		}
		if change != nested.ChangedInside || !isComparedByMember(m) {
			return append(rows, comparedRow(path, parts, maxComparedText))
		}
		parent = m.After
		for _, inner := range trace.PairMembers(m.Before, m.After) {
			isKnown := func(k trace.MemberPair) bool { return k.Key.Equal(inner.Key) }
			if len(keys) <= maxComparedRows && changeKind(inner) != nested.Unchanged && !slices.ContainsFunc(keys, isKnown) {
				keys = append(keys, inner)
			}
		}
	}
	step := d.selectionIn(parent)
	for _, k := range keys {
		step.key = k.Key
		inner := make([]trace.MemberPair, len(parts))
		for i, m := range parts {
			inner[i].Before, _ = m.Before.Part(k.Key.Name())
			inner[i].After, _ = m.After.Part(k.Key.Name())
		}
		if len(rows) <= maxComparedRows {
			rows = d.appendComparedRows(rows, path+step.selector(), inner)
		}
	}
	return rows
}

// isComparedByMember reports whether the members of a value are compared one by one.
func isComparedByMember(m trace.MemberPair) bool {
	const short = maxComparedText / 2
	if m.After.Kind == value.Set || m.After.Notation == value.Variant && !m.After.HasKeysOf(m.Before) {
		return false
	}
	return m.After.Kind != value.Sequence || len(trace.SummarizeValue(m.Before, short)) > short || len(trace.SummarizeValue(m.After, short)) > short
}

func comparedRow(path string, parts []trace.MemberPair, limit int) nested.ComparedRow {
	row := nested.ComparedRow{Path: path}
	for _, m := range parts {
		v := nested.ComparedValue{Changed: changeKind(m) != nested.Unchanged}
		was, is := summarizeBothSides(m, limit)
		v.Text = is
		hasRoomForBoth := limit <= maxComparedText || len(was) <= maxComparedText
		if hasRoomForBoth {
			if changeKind(m) == nested.ChangedInside && m.After.Kind == value.Set && strings.Contains(was+is, "…") {
				v.Text = describeSetDifference(m)
			} else if v.Changed && m.Before.Kind != value.None {
				v.Was = was
			}
		}
		row.Values = append(row.Values, v)
	}
	if limit == maxComparedText {
		tellRowApart(row, parts)
	}
	return row
}

// tellRowApart rewrites the texts of a row if two different values were shortened to the same text.
func tellRowApart(row nested.ComparedRow, parts []trace.MemberPair) {
	var values []value.Value
	var texts []string
	for i, m := range parts {
		values = append(values, m.After)
		texts = append(texts, row.Values[i].Text)
	}
	if strings.Join(trace.TagLookalikes(texts, trace.FirstEqualPositions(values)), "") == "" {
		return
	}
	for i, text := range trace.ShortenApart(values, maxComparedText) {
		row.Values[i].Text = text
	}
}

// describeSetDifference returns the members that a set has gained and lost.
func describeSetDifference(m trace.MemberPair) string {
	var parts []string
	if came := value.Subtract(m.After.Items, m.Before.Items); len(came) > 0 {
		parts = append(parts, trace.SummarizeMembers(value.List(value.Set, came...), maxComparedText)+" added")
	}
	if went := value.Subtract(m.Before.Items, m.After.Items); len(went) > 0 {
		parts = append(parts, trace.SummarizeMembers(value.List(value.Set, went...), maxComparedText)+" removed")
	}
	return strings.Join(parts, "; ")
}

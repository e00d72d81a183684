package diagram

import (
	"math"
	"slices"

	"interleave/engine/internal/replicas"
	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
	"interleave/engine/scene/nested"
)

// Estimated widths in the rows of an opened trace.
const (
	alignedLetter    textwidth.Em = 0.52
	alignedPadding   textwidth.Em = 1.6
	alignedSignWidth textwidth.Em = 20
	alignedWidth     textwidth.Em = 60 // of one column
	phoneWidth       textwidth.Em = 26
)

// newAlignedTable returns the table that lines up the processes of an opened trace, or nil if the diagram shows none.
// A diagram with a focus or a second run has no such table, because it would push their places aside.
func (r *renderer) newAlignedTable() *shownTable {
	if r.Compact || r.Focus != nil || r.isCompared() {
		return nil
	}
	t := &shownTable{table: &table{replicas: r.Scene.Nodes}}
	widths := []textwidth.Em{}
	need := textwidth.Em(0)
	for _, aligned := range r.Scene.Aligned {
		if !slices.ContainsFunc(t.replicas, func(n scene.Node) bool { return n.Place(aligned.Variable).Tree != nil }) {
			continue // the reader has filtered it out
		}
		c := r.newAlignedColumn(aligned)
		rows := t.rowsIn([]*column{c.column})
		i := 0
		for i < len(t.sections) && (widths[i]+c.width > laterSectionWidth || !slices.Equal(t.sections[i].rows, rows)) {
			i++
		}
		if i == len(t.sections) {
			class := joinClasses("rows", textIf(len(rows) > 1, "headed"))
			t.sections = append(t.sections, shownSection{class: class, rows: rows})
			widths = append(widths, 0)
		}
		t.sections[i].columns = append(t.sections[i].columns, c)
		widths[i] = widths[i] + c.width
		need = max(need, widths[i])
	}
	if t.sections == nil {
		return nil
	}
	need = max(need, alignedWidth*2/3)
	for i, width := range widths {
		t.sections[i].spare = max(0, need-1.5*width)
	}
	hasLongName := slices.ContainsFunc(t.replicas, func(n scene.Node) bool {
		hasRow := slices.ContainsFunc(r.Scene.Aligned, func(a nested.AlignedColumn) bool { return a.Rows[n.Key] != nil })
		return hasRow && len(n.Title) >= len("shared")
	})
	t.class = joinClasses("replicas aligned", textIf(hasLongName, "long-names"))
	t.width = namesWidth + need + tablePadding
	t.queriedWidth = t.width
	return t
}

// showsComparison reports whether the scene's table of values is drawn. If the table has the values of the violated
// property, it is drawn only in place of the aligned rows, when the trace is too large for those rows.
func (r *renderer) showsComparison() bool {
	if r.Scene.Comparison == nil || r.Compact || !r.OmitsEdits {
		return false
	}
	table := r.Scene.Comparison()
	return table != nil && (!table.IsOfProperty || r.Scene.Aligned == nil)
}

func (r *renderer) newAlignedColumn(a nested.AlignedColumn) shownColumn {
	c := shownColumn{column: &column{Place: scene.Place{Title: a.Path, Key: a.Path}}, sign: r.alignedSign(a)}
	caption := max(1.2*textwidth.Of(a.Path), signWidth) // with a margin, because a tablet narrows the column
	if a.IsSequence {
		caption = textwidth.Of(a.Path) + alignedSignWidth
		c.heads, c.comparison.Slots = alignedHeads(a)
	}
	slots := textwidth.Em(len(a.Slots)) * (textwidth.Em(a.Width)*alignedLetter + alignedPadding)
	c.width = textwidth.Em(math.Ceil(float64(min(max(caption, slots)+columnGap, alignedWidth))))
	for _, n := range r.Scene.Nodes {
		cell := shownCell{node: n}
		var place *scene.Place
		if values, ok := a.Rows[n.Key]; ok {
			place = &c.Place
			cell.content = alignedCell(a, values, r.ID+n.Key+"/"+a.Path)
		}
		c.places = append(c.places, place)
		c.cells = append(c.cells, cell)
	}
	c.class = joinClasses(
		"column",
		c.sign.class,
		textIf(!a.IsSequence, "headless"),
		textIf(a.Lines > 2, "tall"),
		textIf(a.IsSequence && slots > phoneWidth, "packed"),
	)
	return c
}

// alignedHeads returns the text above each slot, and which slots to highlight. It highlights the slots whose
// entries differ. If there are none, it highlights the first slot that some process lacks.
func alignedHeads(a nested.AlignedColumn) (heads []head, marks []replicas.Relation) {
	marks = make([]replicas.Relation, len(a.Slots))
	for i, slot := range a.Slots {
		differs := slot.Relation == nested.Differs
		heads = append(heads, head{number: textIf(differs, "≠ ") + slot.Name})
		if differs || i == firstDifferingSlot(a) {
			marks[i] = replicas.Differs
		}
	}
	return heads, marks
}

// firstDifferingSlot returns the first slot with unequal entries, or else the first that a process
// lacks, or else -1.
func firstDifferingSlot(a nested.AlignedColumn) int {
	if i := slices.IndexFunc(a.Slots, func(s nested.AlignedSlot) bool { return s.Relation == nested.Differs }); i >= 0 {
		return i
	}
	return slices.IndexFunc(a.Slots, func(s nested.AlignedSlot) bool { return s.Relation == nested.Shorter })
}

func alignedValueClass(a nested.AlignedColumn, slot nested.AlignedSlot, v nested.AlignedValue) string {
	look := "in-memory"
	switch {
	case v.IsAbsent && (slot.Relation == nested.Shorter || slot.Relation == nested.Differs):
		look = "lacking"
	case v.IsAbsent:
		look = "absent"
	case slot.IsFold || !a.IsSequence:
		look = ""
	case slot.Relation == nested.Differs:
		look = "unlike"
	}
	return joinClasses("thing", look, textIf(v.Changed, "changed"))
}

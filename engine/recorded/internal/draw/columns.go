package draw

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/scene/nested"
	"interleave/engine/sentences"
	"interleave/engine/value"
)

// Limits of the slots of a sequence, including its folds.
const (
	lettersInRow    = 112
	slotPadding     = 3 // letters
	leastSlots      = 5 // two entries, with folds around each
	neverFolded     = 8 // entries
	mostSlots       = 12
	leastPhoneSlots = 2
	mostPhoneSlots  = 3 // must match aligned.css
)

// alignColumns returns the columns of the step that is drawn.
func (d *drawing) alignColumns() (all []nested.AlignedColumn) {
	for i, planned := range d.columns {
		p := *planned
		before := d.before[p.index].Value
		after := d.after[p.index].Value
		column := nested.AlignedColumn{
			Variable:   p.variable,
			Path:       p.path(),
			IsSequence: p.isSequence(),
			Width:      p.format.width,
			Lines:      p.format.lines,
		}
		b := columnBuilder{AlignedColumn: &column, plan: &p, nodes: d.rowKeys(&p), compared: d.comparedRows(&p)}
		switch {
		case !p.isSequence():
			b.alignValues(p.valuesIn(before), p.valuesIn(after))
		case p.addPositions(after): // the plan of a state graph comes from a sample, and may lack positions
			grid := p.gridIn(after)
			b.alignSequences(p.gridIn(before), grid, d.losses[i].mayMisalign(d.lossStep, p.processes, grid))
		default:
			continue
		}
		p.format.describe(b.values)
		if p.processes == nil {
			showChangedMember(&column.Rows[trace.SharedKey][0], before, after, p.format.letters)
		}
		all = append(all, column)
	}
	return all
}

// showChangedMember improves the summary of a shared collection that was cut short. The new summary has one member,
// and a count of the others. It shows the first member that the step added or changed, or else the last member.
func showChangedMember(shown *nested.AlignedValue, before, after value.Value, letters int) {
	isCut := len(shown.Summary) == 1 && strings.Contains(shown.Summary[0].Text, "…")
	if !isCut || after.Kind == value.Record || len(after.Items) < 2 {
		return
	}
	at := len(after.Items) - 1
	if i := firstNewMember(before, after); i >= 0 {
		at = i
	}
	member := nested.AlignedField{Text: trace.SummarizeValue(after.Items[at], letters)}
	switch after.Kind {
	case value.Map:
		member.Name = trace.SummarizeValue(after.Keys[at], trace.MaxSummary)
	case value.Sequence:
		member.Name = fmt.Sprint("entry ", at+1)
	}
	if shown.Fields == nil {
		shown.Fields = shown.Summary
	}
	shown.Summary = []nested.AlignedField{member, {Text: "and " + sentences.Count(len(after.Items)-1, "other", "others")}}
}

// firstNewMember returns the position of the first member of a collection that it did not have before, or -1.
func firstNewMember(before, after value.Value) int {
	if after.Kind != value.Map {
		old := value.NewIndex(before.Items)
		return slices.IndexFunc(after.Items, func(item value.Value) bool { return old.Find(item, -1) < 0 })
	}
	oldKeys := value.NewIndex(before.Keys)
	for i, key := range after.Keys {
		if was := oldKeys.Find(key, i); was < 0 || !before.Items[was].Equal(after.Items[i]) {
			return i
		}
	}
	return -1
}

func (d *drawing) rowKeys(p *columnPlan) (keys []string) {
	if p.processes == nil {
		return []string{trace.SharedKey}
	}
	for _, process := range p.processes {
		keys = append(keys, d.ProcessKey(process))
	}
	return keys
}

// comparedRows returns the rows of the processes that exist in this step, so that a node that has not joined yet
// or has left is not shown as lagging. If fewer than two exist, it returns all rows: a single row would always
// be reported as "same".
func (d *drawing) comparedRows(p *columnPlan) (rows []int) {
	var all []int
	for row := range max(1, len(p.processes)) {
		all = append(all, row)
		if p.processes != nil && d.hasValuesOf(p.processes[row]) {
			rows = append(rows, row)
		}
	}
	if len(rows) < 2 {
		return all
	}
	return rows
}

func (d *drawing) hasValuesOf(process string) bool {
	return slices.ContainsFunc(d.after, func(v trace.Var) bool {
		_, ok := v.Value.Part(process)
		return ok && d.IsPerProcess[v.Name]
	})
}

// A columnBuilder fills one column for one step.
type columnBuilder struct {
	*nested.AlignedColumn
	plan     *columnPlan
	nodes    []string    // the key of each row
	compared []int       // the rows that count for the relations
	values   []slotValue // the values whose texts are still to be set
}

func (b *columnBuilder) makeSlots(n int) {
	b.Slots = make([]nested.AlignedSlot, n)
	b.Rows = map[string][]nested.AlignedValue{}
	for _, node := range b.nodes {
		b.Rows[node] = slices.Repeat([]nested.AlignedValue{{IsAbsent: true}}, n)
	}
}

func (b *columnBuilder) alignValues(before, after []value.Value) {
	var compared []value.Value
	for _, row := range b.compared {
		compared = append(compared, after[row])
	}
	if !areAllEqual(compared) {
		b.Relation = nested.Differs
	}
	b.makeSlots(1)
	b.Slots[0] = nested.AlignedSlot{Relation: b.Relation, Essential: true}
	differs := differingFields(compared)
	for row, node := range b.nodes {
		b.Rows[node][0] = nested.AlignedValue{Changed: !before[row].Equal(after[row])}
		b.values = append(b.values, slotValue{value: after[row], differs: differs, shown: &b.Rows[node][0]})
	}
}

func (b *columnBuilder) alignSequences(before, after sequenceGrid, mayMisalign bool) {
	relations := b.compareSequences(after, mayMisalign)
	firsts := b.plan.findFirstDifferences(after, relations)
	b.nameDifferences(firsts)
	needed := firsts.indexes()
	if i := firstChange(before, after); i >= 0 && firsts[i] == nil {
		needed = append(needed, i)
	}
	neededSlots := 2*(len(firsts)+1) + 1 // with folds; a step without a change keeps the layout
	phoneSlots := min(max(len(needed), leastPhoneSlots), mostPhoneSlots)
	maxSlots := min(max(lettersInRow/(b.Width+slotPadding), leastSlots, neededSlots), mostSlots, len(relations))
	if maxSlots < len(relations) && len(relations) <= neverFolded {
		maxSlots = len(relations)
		b.Lines++ // its fields may wrap
	}
	wanted := b.plan.rankPositions(needed, relations, slices.Concat(before, after), maxSlots)
	b.makeSlots(maxSlots)
	for i, s := range foldPositions(wanted, maxSlots) {
		slot := &b.Slots[i]
		slot.Name = strconv.Itoa(b.plan.positions[s.from])
		slot.Relation = slices.Max(relations[s.from:s.to])
		for row, node := range b.nodes {
			entries := after[row][s.from:s.to]
			b.Rows[node][i] = nested.AlignedValue{IsAbsent: len(trimVacant(entries)) == 0, Changed: !trace.HasPrefix(before[row][s.from:], entries)}
		}
		slot.IsFold = s.to-s.from > 1
		if slot.IsFold {
			slot.Name += fmt.Sprint("–", b.plan.positions[s.to-1])
			b.fillFold(i, s, after, relations)
		} else {
			slot.Essential = slices.Index(wanted, s.from) < phoneSlots
			b.fillSlot(i, s.from, after, firsts[s.from])
		}
	}
}

// compareSequences sets the relation of the column, and returns that of each position.
func (b *columnBuilder) compareSequences(grid sequenceGrid, mayMisalign bool) []nested.Relation {
	if mayMisalign {
		b.Relation = nested.Unaligned
		return slices.Repeat([]nested.Relation{nested.Unaligned}, len(b.plan.positions))
	}
	var compared sequenceGrid
	for _, row := range b.compared {
		compared = append(compared, grid[row])
		if grid.isShorter(grid[row]) {
			b.Shorter = append(b.Shorter, b.nodes[row])
		}
	}
	b.Relation = compared.relation()
	relations := compared.relations()
	b.FirstGap = b.findFirstGap(grid, relations)
	return relations
}

// findFirstGap returns the first position that some rows lack, extended for as long as they all lack the next one. It
// ignores the rows that are just shorter.
func (b *columnBuilder) findFirstGap(grid sequenceGrid, relations []nested.Relation) (gap nested.AlignedGap) {
	var rows []int
	for i, position := range b.plan.positions {
		lacks := func(row int) bool { return relations[i] != nested.Same && isVacant(grid[row][i]) }
		if rows != nil {
			if slices.ContainsFunc(rows, func(row int) bool { return !lacks(row) }) {
				break
			}
			gap.Last = position
			continue
		}
		for _, row := range b.compared {
			if lacks(row) && !slices.Contains(b.Shorter, b.nodes[row]) {
				rows = append(rows, row)
				gap = nested.AlignedGap{Nodes: append(gap.Nodes, b.nodes[row]), First: position, Last: position}
			}
		}
	}
	return gap
}

func (b *columnBuilder) nameDifferences(firsts firstDifferences) {
	for _, i := range firsts.indexes() {
		for _, name := range b.plan.format.inOrder(firsts[i]) {
			b.FirstDifferences = append(b.FirstDifferences, nested.AlignedField{
				Name:    strings.TrimSpace(name),
				Text:    strconv.Itoa(b.plan.positions[i]),
				Differs: true,
			})
		}
	}
}

func (b *columnBuilder) fillSlot(slot, at int, grid sequenceGrid, named []string) {
	var differs map[string]bool
	if b.Slots[slot].Relation == nested.Differs {
		differs = differingFields(grid.entriesAt(at))
	}
	for row, node := range b.nodes {
		entry := grid[row][at]
		shown := &b.Rows[node][slot]
		switch {
		case !shown.IsAbsent:
			b.values = append(b.values, slotValue{entry, differs, named, shown})
		case entry.Kind != value.None:
			shown.Summary = []nested.AlignedField{{Text: entry.Text}}
		}
	}
}

// fillFold counts the entries of each row in a span, and lists the first ones.
func (b *columnBuilder) fillFold(slot int, s positionSpan, grid sequenceGrid, relations []nested.Relation) {
	listed := min(s.to-s.from, maxMembers)
	var entries []value.Value
	for _, row := range grid {
		entries = append(entries, row[s.from:s.from+listed]...)
	}
	texts := trace.ShortenApart(entries, trace.MaxEditText)
	for row, node := range b.nodes {
		shown := &b.Rows[node][slot]
		count := 0
		for i, entry := range grid[row][s.from:s.to] {
			if isVacant(entry) {
				continue
			}
			count++
			if i < listed {
				name := strconv.Itoa(b.plan.positions[s.from+i])
				differs := relations[s.from+i] == nested.Differs
				shown.Fields = append(shown.Fields, nested.AlignedField{Name: name, Text: texts[row*listed+i], Differs: differs})
			}
		}
		if more := count - len(shown.Fields); more > 0 {
			shown.Fields = append(shown.Fields, nested.AlignedField{Text: fmt.Sprintf("and %d more", more)})
		}
		if count > 0 {
			shown.Summary = []nested.AlignedField{{Text: sentences.Count(count, "entry", "entries")}}
		}
	}
}

// rankPositions returns the indexes of positions, ordered by how much each deserves a slot of its own. The needed
// indexes come first, and the oldest entries and the blank slots come last. The result covers all positions up to
// the last that is in use, and has at least room indexes. grid has the rows both before and after the step.
func (p *columnPlan) rankPositions(needed []int, relations []nested.Relation, grid sequenceGrid, maxSlots int) (ranked []int) {
	used := len(grid.longest())
	isRanked := make([]bool, max(used, maxSlots))
	for used > 0 && areAllEqual(append(grid.entriesAt(used-1), p.blank)) {
		used--
	}
	add := func(indexes ...int) {
		for _, i := range indexes {
			if i >= 0 && i < len(isRanked) && !isRanked[i] {
				ranked = append(ranked, i)
				isRanked[i] = true
			}
		}
	}
	differing := slices.Index(relations, nested.Differs)
	lacking := slices.Index(relations, nested.Shorter)
	add(needed...)
	add(lacking, differing-1, used-1, lacking-1)
	for i := range used {
		if relations[i] == nested.Differs {
			add(i)
		}
	}
	for i := range used {
		add(used - 1 - i)
	}
	for i := range isRanked {
		add(i)
	}
	return ranked
}

// firstChange returns the first index at which an entry of some row changes, or -1.
func firstChange(before, after sequenceGrid) int {
	for i := range after[0] {
		for row := range after {
			if !before[row][i].Equal(after[row][i]) {
				return i
			}
		}
	}
	return -1
}

// A positionSpan has the indexes of the positions that share a slot. It excludes to.
type positionSpan struct{ from, to int }

// foldPositions divides the ranked indexes into at most room spans. The best-ranked indexes each get a span of
// their own, as far as room allows.
func foldPositions(ranked []int, maxSlots int) (spans []positionSpan) {
	edges := []int{0, len(ranked)}
	for _, i := range ranked {
		more := append(slices.Clone(edges), i, i+1)
		slices.Sort(more)
		more = slices.Compact(more)
		if len(more)-1 <= maxSlots {
			edges = more
		}
	}
	for i, to := range edges[1:] {
		spans = append(spans, positionSpan{edges[i], to})
	}
	return spans
}

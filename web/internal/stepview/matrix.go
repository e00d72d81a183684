package stepview

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/compare"
)

// Matrix is values by position: a head row of slots, and a row per replica.
type Matrix struct {
	Folded bool   // it stands among what is closed
	Title  string // empty: each row's name says what it is
	Wide   bool   // too many positions for a phone: it scrolls inside itself
	Named  bool   // a row's name has several words
	Heads  []Head
	Rows   []MatrixRow
}

// Head is a position.
type Head struct {
	Key, Tail string
	Told      bool // the chapter speaks of it
}

// MatrixRow is one replica in a Matrix.
type MatrixRow struct {
	Name     string
	Slots    []Slot
	Brackets []Bracket
}

// Bracket is a claim under the first slots of a row.
type Bracket struct {
	engine.Bracket
	Before string // the label before this step, if it was another one
}

// Slot is one position of one replica.
type Slot struct {
	Slot   engine.Slot
	Mark   engine.Mark // what this step did to it
	Text   string
	Told   bool   // the chapter speaks of it
	Broken bool   // it shows what is broken
	Ask    string // that it is so, as a question has it; empty: nobody can ask
}

// Bad reports whether something is missing or damaged that should be there.
func (s Slot) Bad() bool { return s.Slot == engine.SlotHole || s.Slot == engine.SlotCorrupt }

// speaks reports whether a chapter speaks of the slot, or something is broken there.
func (s Slot) speaks() bool { return s.Told || s.Broken }

// label names the matrix: components that stand alone share one without a title.
func (m Matrix) label() string {
	if m.Title != "" {
		return m.Title
	}
	names := make([]string, len(m.Rows))
	for i, r := range m.Rows {
		names[i] = r.Name
	}
	return strings.Join(names, ", ")
}

// speaks reports whether a chapter speaks of a position, or something is broken there.
func (m Matrix) speaks(i int) bool {
	return m.Heads[i].Told || slices.ContainsFunc(m.Rows, func(r MatrixRow) bool { return r.Slots[i].speaks() })
}

// picks reports whether a chapter speaks of some positions of many: a phone shows
// those alone.
func (m Matrix) picks() bool {
	for i := range m.Heads {
		if m.Wide && m.speaks(i) {
			return true
		}
	}
	return false
}

// aside is the class of a position that a phone leaves out.
func (m Matrix) aside(i int) string {
	if m.picks() && !m.speaks(i) {
		return "aside"
	}
	return ""
}

// aside is the class of a row that a phone leaves out.
func (r MatrixRow) aside(m Matrix) string {
	if m.picks() && !slices.ContainsFunc(m.Heads, func(h Head) bool { return h.Told }) && !slices.ContainsFunc(r.Slots, Slot.speaks) {
		return "aside"
	}
	return ""
}

// matrices are the strips of components of one kind, a row each, under the
// strip of the component that they are named after; and those of components
// that stand alone, under one head where their positions are the same.
func (u *Run) matrices() []Matrix {
	var several, alone []Matrix
	for _, kind := range u.after.Kinds() {
		panels, _ := u.after.Aligned(kind)
		for t, table := range panels[0].Tables {
			if table.Shape != engine.Strip || u.heads(panels[0].Key) {
				continue
			}
			m := u.matrix(panels, t)
			if len(panels) > 1 {
				several = append(several, m)
				continue
			}
			m.Rows[0].Name += " · " + table.Title
			same := func(o Matrix) bool {
				return slices.EqualFunc(o.Heads, m.Heads, func(a, b Head) bool { return a.Key == b.Key })
			}
			if i := slices.IndexFunc(alone, same); i >= 0 {
				alone[i].Rows = append(alone[i].Rows, m.Rows[0])
				continue
			}
			m.Title, m.Named = "", true
			alone = append(alone, m)
		}
	}
	return append(several, alone...)
}

// heads reports whether other components have a strip that is named after one.
func (u *Run) heads(component string) bool {
	for c := range u.after.Cells() {
		if c.Table.Shape == engine.Strip && c.Table.Key == component {
			return true
		}
	}
	return false
}

func (u *Run) matrix(panels []engine.Panel, t int) Matrix {
	table := panels[0].Tables[t]
	const narrow = 4 // positions that a phone has room for
	const short = 11 // letters that the column of names has room for
	m := Matrix{Title: table.Title, Wide: len(table.Cells) > narrow, Named: len(table.Title) > short || u.other != nil}
	for _, c := range table.Cells {
		key := table.Key + "/" + c.Key
		head, named := u.after.Cell(key)
		words := strings.FieldsFunc(c.Label, func(r rune) bool { return r == ' ' || r == ',' })
		if !named && !strings.HasPrefix(c.Label, table.Title) && !slices.Contains(words, c.Key) {
			head.Value = c.Label // and not one that only repeats the title or the position
		}
		m.Heads = append(m.Heads, Head{c.Key, head.Said(), u.focus.told[key] || u.follows(head) || u.a.Look.Key != "" && isOf(c.Key, u.a.Look.Key)})
	}
	for _, p := range panels {
		row := MatrixRow{Name: p.Title}
		if u.other != nil {
			row.Name += " " + u.Runs()[side(p)].versionWords()
		}
		for _, c := range p.Tables[t].Cells {
			row.Slots = append(row.Slots, u.slot(strings.ReplaceAll(p.Key+"/"+table.Key+"/"+c.Key, "//", "/"), c))
		}
		row.Brackets = u.brackets(p, t)
		m.Rows = append(m.Rows, row)
	}
	if u.other != nil {
		m.Rows = shared(panels, m.Rows)
	}
	return m
}

func (u *Run) slot(key string, c engine.Cell) Slot {
	if u.focus.hides(key, c) {
		return Slot{Text: hidden}
	}
	s := Slot{Slot: c.Slot, Text: c.Said(), Ask: u.isCondition(key, c), Told: u.focus.told[key] || u.follows(c), Broken: u.red[key]}
	if old, ok := u.before.Cell(key); ok && old.Value != c.Value {
		s.Mark = engine.Change{Before: old.Value, After: c.Value}.Mark()
	}
	return s
}

// brackets are what a component claims under one of its strips.
func (u *Run) brackets(p engine.Panel, t int) []Bracket {
	var was []engine.Bracket
	for _, old := range u.before.Panels {
		if old.Key == p.Key && t < len(old.Tables) {
			was = old.Tables[t].Brackets
		}
	}
	var all []Bracket
	for i, b := range p.Tables[t].Brackets {
		row := Bracket{Bracket: b}
		// With another number of claims one came or went, and none changed.
		if len(was) == len(p.Tables[t].Brackets) && was[i].Label != b.Label {
			row.Before = was[i].Label
		}
		all = append(all, row)
	}
	return all
}

// shared leaves out the rows of the second run that are as in the first.
func shared(panels []engine.Panel, rows []MatrixRow) []MatrixRow {
	var all []MatrixRow
	for i, r := range rows {
		first := slices.IndexFunc(panels, func(p engine.Panel) bool { return compare.Second+p.Key == panels[i].Key })
		if first < 0 || !slices.Equal(rows[first].Slots, r.Slots) || !slices.Equal(rows[first].Brackets, r.Brackets) {
			all = append(all, r)
			continue
		}
		all[slices.IndexFunc(all, func(o MatrixRow) bool { return o.Name == rows[first].Name })].Name = panels[first].Title + " in both"
	}
	return all
}

// mostPositions is from how many positions on equal neighbours of a picture become one.
const mostPositions = 5

// merged is a picture in which neighbours that say the same are one position: "1 to 4".
func merged(m Matrix) Matrix {
	var starts []int // the first position of each group
	for i := range m.Heads {
		if i == 0 || !neighbours(m, i) {
			starts = append(starts, i)
		}
	}
	out := Matrix{Title: m.Title, Named: m.Named, Rows: make([]MatrixRow, len(m.Rows))}
	for r := range m.Rows {
		out.Rows[r].Name = m.Rows[r].Name
		for _, b := range m.Rows[r].Brackets {
			b.Through, _ = slices.BinarySearch(starts, b.Through)
			out.Rows[r].Brackets = append(out.Rows[r].Brackets, b)
		}
	}
	ends := append(slices.Clone(starts[1:]), len(m.Heads))
	for g, from := range starts {
		to := ends[g]
		head := Head{Key: m.Heads[from].Key, Tail: m.Heads[from].Tail}
		if to-from > 1 {
			head = Head{Key: fmt.Sprintf("%s to %s", head.Key, m.Heads[to-1].Key)}
		}
		out.Heads = append(out.Heads, head)
		for r := range m.Rows {
			slot := m.Rows[r].Slots[from]
			if to-from > 1 {
				slot.Ask = "" // it stands for several values
			}
			out.Rows[r].Slots = append(out.Rows[r].Slots, slot)
		}
	}
	return out
}

// neighbours reports whether a position says the same as the one before it in every row, and is under the same
// claims.
func neighbours(m Matrix, i int) bool {
	return !slices.ContainsFunc(m.Rows, func(r MatrixRow) bool {
		x, y := r.Slots[i-1], r.Slots[i]
		x.Ask, y.Ask = "", ""
		return x != y || slices.ContainsFunc(r.Brackets, func(c Bracket) bool { return c.Through == i })
	})
}

// slotClasses are the classes of positions.
var slotClasses = map[engine.Slot]string{
	engine.SlotAbsent: "gone", engine.SlotPart: "part", engine.SlotDone: "done", engine.SlotCorrupt: "corrupt", engine.SlotHole: "hole", engine.SlotWaiting: "wait",
}

// The classes of marks, and what a screen reader says for marks and signs.
var (
	markClasses = map[engine.Mark]string{engine.Added: "add", engine.Changed: "chg", engine.Removed: "del"}
	markWords   = map[engine.Mark]string{engine.Added: "added", engine.Changed: "changed", engine.Removed: "removed"}
	signWords   = map[engine.Slot]string{engine.SlotHole: "claimed, and not done:", engine.SlotCorrupt: "wrong:", engine.SlotWaiting: "held up:"}
)

// Sign is what the picture has for a slot: "✕", "‖"; empty: nothing.
func (s Slot) Sign() string {
	return map[engine.Slot]string{engine.SlotCorrupt: "✕", engine.SlotHole: "✕", engine.SlotWaiting: "‖"}[s.Slot]
}

// wide is how many slots the words of a claim have room under.
func (b Bracket) wide(r MatrixRow) int {
	if b.Through == 0 {
		return len(r.Slots)
	}
	return b.Through
}

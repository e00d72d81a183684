package hdds16092

import (
	"fmt"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

// panels are the log and the OMs side by side.
func (m *model) panels() []engine.PanelView[state] {
	all := []engine.PanelView[state]{{Build: m.logPanel, Reads: func(_, _ *state) {}}}
	for x := range int8(oms) {
		all = append(all, engine.PanelView[state]{
			Build: func(s *state, _ engine.Tallies) engine.Panel { return m.omPanel(&s.oms[x], x) },
			Reads: func(part, s *state) { part.oms[x] = s.oms[x] },
		})
	}
	return all
}

func (m *model) logPanel(*state, engine.Tallies) engine.Panel {
	log := engine.Table{Title: "log", Shape: engine.Strip}
	for i, r := range m.requests {
		log.Cells = append(log.Cells, engine.Cell{Key: strconv.Itoa(i + 1), Label: fmt.Sprintf("entry %d", i+1), Value: r.String(), Says: r.says(), Slot: engine.SlotDone})
	}
	return engine.Panel{Key: "log", Kind: "log", Title: "log", Tables: []engine.Table{log}}
}

func (m *model) omPanel(o *member, x int8) engine.Panel {
	return engine.Panel{
		Key: omArgs[x].Name, Kind: "om", Title: omArgs[x].Name,
		Tables: []engine.Table{
			m.strip(o),
			{Title: "indexes", Cells: []engine.Cell{
				{Key: "index", Label: "transaction index", Value: number(o.Index), Pinned: true},
				{Key: "rows", Label: "flushed", Value: number(o.Rows), Says: engine.Through(int(o.Rows)), Pinned: true},
				{Key: "applied", Label: "applied index", Value: number(o.Applied), Pinned: true},
				{Key: "snapshot", Label: "index that the Ratis snapshot will write", Value: snapshot(o), Says: map[bool]string{true: "none"}[!o.Taking]},
			}},
			{Key: "key", Title: "keys in RocksDB", Cells: keyCells(&o.rows, true)},
			{Title: "deletedTable", Cells: []engine.Cell{deletedCell(o.rows.doomed)}},
			{Key: "answer", Title: "responses", Cells: m.answerCells(o)},
			{Key: "key-cache", Title: "keys in the table cache", Cells: keyCells(&o.seen, false)},
			{Title: "process", Cells: []engine.Cell{
				{Key: "buffer", Label: "double buffer", Value: kit.List(m.buffered(o)), List: true},
				{Key: "state", Label: "process", Value: phaseNames[o.phase], Says: [...]string{up: "running", stopping: "stopping", down: "down", terminated: "terminated"}[o.phase]},
				{Key: "fixed", Label: "runs the fix", Value: kit.YesNo(m.fixed(o, x))},
			}},
		},
	}
}

// strip shows how far each entry has come. The bracket is what the database says of
// itself: rows behind its end are the defect.
func (m *model) strip(o *member) engine.Table {
	t := engine.Table{Key: "log", Title: "entries", Shape: engine.Strip,
		Brackets: []engine.Bracket{{Label: "transaction index", Through: int(o.Index), Broken: o.Rows > o.Index}}}
	for i := int8(1); i <= m.last(); i++ {
		c := engine.Cell{Key: strconv.Itoa(int(i)), Label: fmt.Sprintf("entry %d", i), Value: "-", Says: "not applied"}
		switch conf := m.node.At(i).Conf(); {
		case conf && i <= o.Handed:
			c.Value, c.Says, c.Slot = "applied", "done", engine.SlotDone
		case conf:
		case i <= o.Rows && i > o.Index:
			c.Value, c.Says, c.Slot = "disclaimed", "flushed, beyond the transaction index", engine.SlotCorrupt
		case i <= o.Rows:
			c.Value, c.Says, c.Slot = "committed", "flushed", engine.SlotDone
		case i <= o.Executed:
			c.Value, c.Says, c.Slot = "applied", "applied, not flushed", engine.SlotPart
		}
		t.Cells = append(t.Cells, c)
	}
	return t
}

func number(i int8) string { return strconv.Itoa(int(i)) }

// snapshot is what a snapshot that has begun will write, as far as it knows.
func snapshot(o *member) string {
	switch {
	case !o.Taking:
		return engine.Nothing
	case o.Read == om.Kept:
		return "nothing"
	}
	return number(o.Read)
}

// keyCells are the rows of the keys, with the updateID of each, or what lookups find.
func keyCells(n *names, db bool) []engine.Cell {
	label, open := "key %s in the cache", "open keys in the cache"
	if db {
		label, open = "key %s in RocksDB", "open keys in RocksDB"
	}
	var cells []engine.Cell
	var written []string
	for k, name := range keyNames {
		cells = append(cells, engine.Cell{Key: name, Label: fmt.Sprintf(label, name), Value: blockNames[n.keys[k].blocks], Says: blocksSays[blockNames[n.keys[k].blocks]], Pinned: db})
		if n.open[k] {
			written = append(written, name)
		}
	}
	for k, name := range keyNames {
		cells = append(cells, engine.Cell{Key: name + "-update", Label: "updateID of " + fmt.Sprintf(label, name), Value: update(n.keys[k])})
	}
	return append(cells, engine.Cell{Key: "open", Label: open, Value: kit.List(strings.Join(written, " ")), List: true})
}

func update(r row) string {
	if r.blocks == none {
		return engine.Nothing
	}
	return number(r.update)
}

// deletedCell lists the data that is to be deleted.
func deletedCell(doomed uint8) engine.Cell {
	var all, said []string
	for b := old; b <= fresh; b++ {
		if doomed&(1<<b) != 0 {
			all, said = append(all, blockNames[b]), append(said, blocksSays[blockNames[b]])
		}
	}
	return engine.Cell{Key: "deleted", Label: "blocks to delete", Value: kit.List(strings.Join(all, " ")), Says: strings.Join(said, " / "), List: true}
}

func (m *model) answerCells(o *member) []engine.Cell {
	var cells []engine.Cell
	for i, r := range m.requests {
		if r.op != conf {
			cells = append(cells, engine.Cell{Key: strconv.Itoa(i + 1), Label: "response to " + r.String(), Value: answerNames[o.answers[i+1]], Says: answerSays[o.answers[i+1]], Pinned: true})
		}
	}
	return cells
}

// bufferedEntries returns the entries that are applied and not flushed.
func (m *model) bufferedEntries(o *member) []int8 {
	var all []int8
	for i := o.Flushed + 1; i <= o.Executed; i++ {
		if !m.node.At(i).Conf() {
			all = append(all, i)
		}
	}
	return all
}

// buffered returns the same as the value of a cell.
func (m *model) buffered(o *member) string {
	var all []string
	for _, i := range m.bufferedEntries(o) {
		all = append(all, number(i))
	}
	return strings.Join(all, " ")
}

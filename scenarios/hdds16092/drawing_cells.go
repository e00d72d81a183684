package hdds16092

import (
	"fmt"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

// panels returns the panels of the view: the log, and each OM.
func (m *model) panels() []engine.PanelView[state] {
	all := []engine.PanelView[state]{{Build: m.logPanel, Reads: func(_, _ *state) {}}}
	for x := range int8(omCount) {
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
		log.Cells = append(log.Cells, engine.Cell{
			Key:   strconv.Itoa(i + 1),
			Label: fmt.Sprintf("entry %d", i+1),
			Value: r.String(),
			Says:  r.describe(),
			Slot:  engine.SlotDone,
		})
	}
	return engine.Panel{Key: "log", Kind: "log", Title: "log", Tables: []engine.Table{log}}
}

func (m *model) omPanel(o *replica, x int8) engine.Panel {
	return engine.Panel{
		Key: omArgs[x].Name, Kind: "om", Title: omArgs[x].Name,
		Tables: []engine.Table{
			m.logStrip(o),
			{Title: "indexes", Cells: []engine.Cell{
				{Key: "index", Label: "transaction index", Value: indexText(o.Index), Pinned: true},
				{Key: "rows", Label: "flushed", Value: indexText(o.Rows), Says: engine.Through(int(o.Rows)), Pinned: true},
				{Key: "applied", Label: "applied index", Value: indexText(o.Applied), Pinned: true},
				{
					Key:   "snapshot",
					Label: "index that the Ratis snapshot will write",
					Value: snapshotValue(o),
					Says:  map[bool]string{true: "none"}[!o.Taking],
				},
			}},
			{Key: "key", Title: "keys in RocksDB", Cells: keyCells(&o.db, true)},
			{Title: "deletedTable", Cells: []engine.Cell{deletedBlocksCell(o.db.deletedTable)}},
			{Key: "answer", Title: "responses", Cells: m.answerCells(o)},
			{Key: "key-cache", Title: "keys in the table cache", Cells: keyCells(&o.cache, false)},
			{Title: "process", Cells: []engine.Cell{
				{Key: "buffer", Label: "double buffer", Value: kit.List(m.bufferValue(o)), List: true},
				{
					Key:   "state",
					Label: "process",
					Value: phaseNames[o.phase],
					Says:  [...]string{up: "running", stopping: "stopping", down: "down", terminated: "terminated"}[o.phase],
				},
				{Key: "fixed", Label: "runs the fix", Value: kit.YesNo(m.isUpgraded(o, x))},
			}},
		},
	}
}

// logStrip draws one cell for each log entry, which shows whether it is applied and flushed. A
// bracket spans the entries up to the transaction index. An entry that is flushed to RocksDB but
// lies beyond that index shows the bug, and is drawn as corrupt.
func (m *model) logStrip(o *replica) engine.Table {
	t := engine.Table{Key: "log", Title: "entries", Shape: engine.Strip,
		Brackets: []engine.Bracket{{Label: "transaction index", Through: int(o.Index), Broken: o.isIndexTooLow()}}}
	for i := int8(1); i <= m.lastEntry(); i++ {
		c := engine.Cell{Key: strconv.Itoa(int(i)), Label: fmt.Sprintf("entry %d", i), Value: "-", Says: "not applied"}
		switch {
		case m.raftLog.At(i).Conf():
			if i <= o.Handed {
				c.Value = "applied"
				c.Says = "done"
				c.Slot = engine.SlotDone
			}
		case i <= o.Rows && i > o.Index:
			c.Value = "disclaimed"
			c.Says = "flushed, beyond the transaction index"
			c.Slot = engine.SlotCorrupt
		case i <= o.Rows:
			c.Value = "committed"
			c.Says = "flushed"
			c.Slot = engine.SlotDone
		case i <= o.Executed:
			c.Value = "applied"
			c.Says = "applied, not flushed"
			c.Slot = engine.SlotPart
		}
		t.Cells = append(t.Cells, c)
	}
	return t
}

func indexText(i int8) string { return strconv.Itoa(int(i)) }

// snapshotValue returns the cell value for what a snapshot that has begun will write, as far as it
// knows.
func snapshotValue(o *replica) string {
	switch {
	case !o.Taking:
		return engine.Nothing
	case o.Read == om.Kept:
		return "nothing"
	}
	return indexText(o.Read)
}

// keyCells returns the cells of the keys and their updateIDs: those in RocksDB if db is set, and
// otherwise those in the cache.
func keyCells(t *tables, db bool) []engine.Cell {
	label := "key %s in the cache"
	open := "open keys in the cache"
	if db {
		label = "key %s in RocksDB"
		open = "open keys in RocksDB"
	}
	var cells []engine.Cell
	var written []string
	for k, name := range keyNames {
		cells = append(cells, engine.Cell{
			Key:    name,
			Label:  fmt.Sprintf(label, name),
			Value:  blockNames[t.keyTable[k].blocks],
			Says:   blockTexts[blockNames[t.keyTable[k].blocks]],
			Pinned: db,
		})
		if t.openKeyTable[k] {
			written = append(written, name)
		}
	}
	for k, name := range keyNames {
		cells = append(cells, engine.Cell{
			Key:   name + "-update",
			Label: "updateID of " + fmt.Sprintf(label, name),
			Value: updateIDValue(t.keyTable[k]),
		})
	}
	return append(cells, engine.Cell{Key: "open", Label: open, Value: kit.List(strings.Join(written, " ")), List: true})
}

func updateIDValue(r row) string {
	if r.blocks == noBlocks {
		return engine.Nothing
	}
	return indexText(r.updateID)
}

// deletedBlocksCell returns the cell that lists the blocks to be deleted.
func deletedBlocksCell(deletedTable blockSet) engine.Cell {
	var all, said []string
	for b := oldBlocks; b <= newBlocks; b++ {
		if deletedTable.has(b) {
			all = append(all, blockNames[b])
			said = append(said, blockTexts[blockNames[b]])
		}
	}
	return engine.Cell{
		Key:   "deleted",
		Label: "blocks to delete",
		Value: kit.List(strings.Join(all, " ")),
		Says:  strings.Join(said, " / "),
		List:  true,
	}
}

func (m *model) answerCells(o *replica) []engine.Cell {
	var cells []engine.Cell
	for i, r := range m.requests {
		if r.op != conf {
			cells = append(cells, engine.Cell{
				Key:    strconv.Itoa(i + 1),
				Label:  "response to " + r.String(),
				Value:  answerNames[o.answers[i+1]],
				Says:   answerTexts[o.answers[i+1]],
				Pinned: true,
			})
		}
	}
	return cells
}

// bufferedEntries returns the entries that are applied and not flushed.
func (m *model) bufferedEntries(o *replica) []int8 {
	var all []int8
	for i := o.Flushed + 1; i <= o.Executed; i++ {
		if !m.raftLog.At(i).Conf() {
			all = append(all, i)
		}
	}
	return all
}

// bufferValue returns the entries of bufferedEntries as the value of a cell.
func (m *model) bufferValue(o *replica) string {
	var all []string
	for _, i := range m.bufferedEntries(o) {
		all = append(all, indexText(i))
	}
	return strings.Join(all, " ")
}

// Each constant is appended to the message of a violated property, and names the cells to highlight. A placeholder
// such as {0} stands for an argument of that message.
const (
	highlightIndexAndRows    = " @ om{0}/index om{0}/rows"
	highlightProcessAndIndex = " @ om{0}/state om{0}/index"
	highlightAnswers         = " @ om{1}/answer/{0} om{3}/answer/{0}"
	highlightKeys            = " @ om{1}/key/{0:key} om{2}/key/{0:key}"
	highlightDeletedTables   = " @ om{0}/deleted om{1}/deleted"
	highlightDeletedTable    = " @ om{0}/deleted"
	highlightRows            = " @ om{0}/rows"
)

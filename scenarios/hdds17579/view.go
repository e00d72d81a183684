package hdds17579

import (
	"fmt"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
	"interleave/scenarios/kit"
)

// panels are the OMs side by side, then what the clients have.
func (m *model) panels() []engine.PanelView[state] {
	var all []engine.PanelView[state]
	for x := range int8(oms) {
		build := m.omPanel
		if !m.whole.Has(x) {
			build = m.voterPanel
		}
		if m.members.Has(x) {
			all = append(all, engine.PanelView[state]{
				Build: func(s *state, _ engine.Tallies) engine.Panel { return build(s, x) },
				Reads: func(part, s *state) {
					part.ring, part.oms[x], part.client.acked = s.ring, s.oms[x], s.client.acked
					part.cut, part.unheard, part.service = s.cut, s.unheard, s.service
				},
			})
		}
	}
	return append(all, engine.PanelView[state]{Build: m.clientPanel, Reads: func(part, s *state) { part.ring, part.client = s.ring, s.client }})
}

// slots is the room that a log is shown with.
func (m *model) slots() int8 { return min(m.early+m.late+m.terms, raft.MaxLog) }

func (m *model) omPanel(s *state, x int8) engine.Panel {
	o, n := s.of(x)
	p := engine.Panel{
		Key: omNames[x], Kind: "om", Title: omNames[x],
		Tables: []engine.Table{
			m.stateStrip(s, x),
			m.logStrip(s, x),
			{Title: "readiness", Cells: m.readyCells(s, x)},
			{Key: "would", Title: "what a read would get now", Cells: m.wouldCells(s, x)},
			{Title: "log indexes", Cells: m.appliedCells(s, x)},
			{Title: "apply queue", Cells: []engine.Cell{
				{Key: "execution-queue", Label: "apply queue", Value: kit.List(m.indexes(n, o.Executed, o.Handed)), List: true, Pinned: true},
				{Key: "stalled", Label: "locked buckets", Value: stalledName(o.stalled), List: true},
				{Key: "permits", Label: "free permits for unflushed writes", Value: m.permits(s, x)},
			}},
			{Key: "buffer", Title: "double buffer", Cells: []engine.Cell{
				{Key: "current", Label: "double buffer", Value: kit.List(m.indexes(n, o.Swapped, o.Executed)), List: true},
				{Key: "ready", Label: "batch being flushed", Value: kit.List(m.indexes(n, o.Flushed, o.Swapped)), List: true},
				{Key: "paused", Label: "flushing is paused", Value: kit.YesNo(o.paused)},
			}},
			{Key: "key-cache", Title: "table cache", Cells: m.keyCells(s, x, true)},
			{Key: "key", Title: "RocksDB", Cells: m.keyCells(s, x, false)},
			{Title: "process", Cells: m.processCells(s, x)},
		},
	}
	p.Tags = []string{strings.ToLower(n.Role.String())}
	return p
}

// stateStrip shows how far each entry has come on an OM. The brackets are what
// it claims: an empty slot under one that is broken is the defect.
func (m *model) stateStrip(s *state, x int8) engine.Table {
	o, n := s.of(x)
	t := engine.Table{Key: "state", Title: "entries", Shape: engine.Strip, Brackets: m.brackets(s, x)}
	claimed := int8(0)
	for _, b := range t.Brackets {
		if b.Broken {
			claimed = max(claimed, int8(b.Through))
		}
	}
	for i := int8(1); i <= m.slots(); i++ {
		c := engine.Cell{Key: strconv.Itoa(int(i)), Label: m.slotName(s, i), Value: "-"}
		switch conf := n.At(i).Conf(); {
		case i > n.Last:
		case i > o.Handed:
			c.Says = "in the log"
		case conf:
			c.Value, c.Slot = "done", engine.SlotDone
		case i <= o.Flushed:
			c.Value, c.Says, c.Slot = "flushed", "", engine.SlotDone
		case i <= o.Executed:
			c.Value, c.Says, c.Slot = "executed", "applied, not flushed", engine.SlotDone
		case i <= claimed:
			c.Value, c.Says, c.Slot = "queued", "not applied", engine.SlotHole
		case i == o.Next(n) && m.holds(s, x):
			c.Value, c.Says, c.Slot = "queued", "blocked", engine.SlotWaiting
		default:
			c.Value, c.Says, c.Slot = "queued", "in the apply queue", engine.SlotPart
		}
		t.Cells = append(t.Cells, c)
	}
	return t
}

// slotName is what an entry is in the newest log.
func (m *model) slotName(s *state, i int8) string {
	switch n := &s.ring[s.ring.Newest()]; {
	case i > n.Last:
		return fmt.Sprintf("entry %d", i)
	case n.At(i).Conf():
		return "startup entry"
	default:
		return m.logName(n, i)
	}
}

// brackets are an OM's claims over its log. Each one is shown only where something depends
// on it: the second for reads through Ratis, the third for the patch.
func (m *model) brackets(s *state, x int8) []engine.Bracket {
	o, n := s.of(x)
	var all []engine.Bracket
	if m.status(s, x) == om.LeaderReady {
		all = append(all, engine.Bracket{Label: "reports ready", Through: int(n.StartIndex()), Broken: !m.caughtUp(s, x)})
	}
	if m.options.Linearizable {
		level := o.Level(n, m.code[x].NotifiesInOrder)
		all = append(all, engine.Bracket{Label: "ReadIndex passed", Through: int(level), Broken: n.Transaction(level) > o.Executed})
	}
	if m.code[x].NeedsTerm || m.code[x].NeedsIndex {
		all = append(all, engine.Bracket{Label: "last applied index", Through: int(o.Applied), Broken: n.Transaction(o.Applied) > o.Flushed})
	}
	return all
}

// logStrip is the OM's log.
func (m *model) logStrip(s *state, x int8) engine.Table {
	n := &s.ring[x]
	t := engine.Table{Key: "log", Title: "log", Shape: engine.Strip}
	for i := int8(1); i <= m.slots(); i++ {
		c := engine.Cell{Key: strconv.Itoa(int(i)), Label: fmt.Sprintf("entry %d in the log", i), Value: "-"}
		if i <= n.Last {
			c.Value, c.Slot = fmt.Sprintf("%d %s", n.At(i).Term, m.logName(n, i)), engine.SlotPart
			c.Says = m.slotWords(n, i)
			if i <= n.Commit || !m.whole.Has(x) {
				c.Slot = engine.SlotDone
			}
		}
		t.Cells = append(t.Cells, c)
	}
	return t
}

// slotWords is what an entry is, in the room of a slot: "w1" or "startup entry".
func (m *model) slotWords(n *raft.Node, i int8) string {
	if n.At(i).Conf() {
		return "startup entry"
	}
	return m.logName(n, i)
}

func (m *model) logName(n *raft.Node, i int8) string {
	if w := m.write(n, i); w > 0 {
		return "w" + strconv.Itoa(int(w))
	}
	return "CONF"
}

func (m *model) readyCells(s *state, x int8) []engine.Cell {
	o, n := s.of(x)
	start, ratis := "-", "-"
	if n.Role == raft.Leader {
		start, ratis = strconv.Itoa(int(n.StartIndex())), kit.YesNo(o.StartupDone(&m.code[x], n))
	}
	return []engine.Cell{
		{Key: "status", Label: "leader status", Value: m.status(s, x).String(), Says: statusSays[m.status(s, x)], Pinned: true},
		{Key: "ratis-ready", Label: "Ratis calls it ready", Value: ratis, Derived: true},
		{Key: "start-index", Label: "index of its startup entry", Value: start},
	}
}

// wouldCells show what a read of each mode on offer would get now.
func (m *model) wouldCells(s *state, x int8) []engine.Cell {
	var cells []engine.Cell
	for mode, on := range m.modes {
		if !on {
			continue
		}
		c := engine.Cell{Key: modeNames[mode], Label: "answer to " + modeArgs[mode].Title + " now", Derived: true, Ahead: true, Pinned: true}
		way := m.options.Route(&m.code[x], om.Mode(mode), m.status(s, x))
		c.Value, c.Says = way.String(), waySays[way]
		switch {
		case s.oms[x].down:
			c.Value, c.Says = "-", ""
		case way == om.Local:
			c.Value, c.Says = m.lookup(s, x), m.found(s, x)
		case way == om.Ratis:
			c.Value = "through Ratis"
		}
		cells = append(cells, c)
	}
	return cells
}

func (m *model) appliedCells(s *state, x int8) []engine.Cell {
	o, n := s.of(x)
	indexCell := func(key, label string, i int8) engine.Cell {
		return engine.Cell{Key: key, Label: label, Value: strconv.Itoa(int(i))}
	}
	cells := []engine.Cell{
		indexCell("ratis-applied", "applied index in Ratis", o.Handed),
		indexCell("executed", "last applied write", o.Executed),
		{Key: "applied", Label: "last applied index", Value: fmt.Sprintf("%d:%d", n.At(o.Applied).Term, o.Applied), Says: fmt.Sprintf("%d, term %d", o.Applied, n.At(o.Applied).Term)},
		indexCell("flushed", "last flushed write", o.Flushed),
		indexCell("read-notified", "highest ReadIndex that passes", o.Level(n, m.code[x].NotifiesInOrder)),
		indexCell("commit", "commit index", n.Commit),
	}
	for i := range cells[:3] {
		cells[i].Pinned = true
	}
	return cells
}

func (m *model) permits(s *state, x int8) string {
	if m.flows[x].Permits == 0 {
		return "-"
	}
	return strconv.Itoa(s.oms[x].Free(&m.flows[x], &s.ring[x]))
}

// keyCells: with the flush the entry of the cache goes too here.
func (m *model) keyCells(s *state, x int8, cache bool) []engine.Cell {
	o, n := s.of(x)
	var cells []engine.Cell
	for w := int8(1); w <= m.early+m.late; w++ {
		i := m.place(n, w)
		name := "w" + strconv.Itoa(int(w))
		c := engine.Cell{Key: name, Label: "key " + name + " in RocksDB", Value: engine.Absent, Says: "no row"}
		switch {
		case cache && i > o.Flushed && i <= o.Executed:
			c.Value, c.Says = fmt.Sprintf("present@%d", i), "exists"
		case cache:
			c.Value = "-"
		case i > 0 && i <= o.Flushed:
			c.Value, c.Says = "present", "exists"
		}
		if cache {
			c.Label = "key " + name + " in the table cache"
		}
		cells = append(cells, c)
	}
	return cells
}

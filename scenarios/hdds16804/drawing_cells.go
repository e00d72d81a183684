package hdds16804

import (
	"fmt"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// panels returns the cells of what SCM has asked for and, by container, of what the datanodes make of
// it.
func (m *model) panels() []engine.PanelView[state] {
	all := []engine.PanelView[state]{{Build: m.scmPanel}}
	if m.timePasses {
		all = append(all, engine.PanelView[state]{Build: clockPanel, Reads: func(part, s *state) { part.now = s.now }})
	}
	for i := range m.nodeCount {
		all = append(all, engine.PanelView[state]{
			Build: func(s *state, t engine.Tallies) engine.Panel { return m.nodePanel(s, i, t) },
			Reads: func(part, s *state) {
				part.nodes[i] = s.nodes[i]
				part.requests = s.requests
				part.now = s.now
			},
		})
	}
	if m.delaysDelivery {
		all = append(all, engine.PanelView[state]{Build: m.networkPanel, Reads: func(part, s *state) {
			part.nodes = s.nodes
			part.now = s.now
		}})
	}
	return all
}

func clockPanel(s *state, _ engine.Tallies) engine.Panel {
	return engine.Panel{Key: "clock", Kind: "clock", Title: "clock", Tables: []engine.Table{{Cells: []engine.Cell{
		{Key: "now", Label: "minute", Value: strconv.Itoa(int(s.now)), Pinned: true},
	}}}}
}

func (m *model) networkPanel(s *state, _ engine.Tallies) engine.Panel {
	p := engine.Panel{Key: "net", Kind: "net", Title: "on the way", Tables: []engine.Table{{}}}
	for i := range m.nodeCount {
		p.Tables[0].Cells = append(p.Tables[0].Cells, s.nodes[i].OnTheWayCell(&m.rules[i], m.shownMinute(s)))
	}
	return p
}

// shownMinute returns the minute of the clock, or -1 if no time passes.
func (m *model) shownMinute(s *state) int16 {
	if m.timePasses {
		return s.now
	}
	return -1
}

func containerName(c int8) string { return "c" + strconv.Itoa(int(c)) }

// containerStrip returns a table with a cell for each container.
func (m *model) containerStrip(key, title string, cell func(container int8) engine.Cell) engine.Table {
	t := engine.Table{Key: key, Title: title, Shape: engine.Strip, Cells: make([]engine.Cell, 0, m.containerCount)}
	for c := int8(1); int(c) <= m.containerCount; c++ {
		made := cell(c)
		made.Key = containerName(c)
		made.Label = title + ", " + made.Key
		t.Cells = append(t.Cells, made)
	}
	return t
}

func (m *model) scmPanel(s *state, t engine.Tallies) engine.Panel {
	p := engine.Panel{Key: "scm", Kind: "scm", Title: "SCM", Tables: []engine.Table{
		m.containerStrip("accepted", "commands sent", func(c int8) engine.Cell {
			n := t["scm/accepted/"+containerName(c)]
			cell := engine.Cell{Value: strconv.Itoa(n), Tally: true}
			if n > 0 {
				cell.Slot = engine.SlotDone
			}
			return cell
		}),
	}}
	rows := []engine.Cell{{Key: "term", Label: "term of the leader", Value: strconv.Itoa(int(s.term)), Pinned: true},
		{Key: "left", Label: "commands that it may still send", Value: strconv.Itoa(int(s.commandsLeft))}}
	if m.hasReplicationManager() {
		p.Tables = append(p.Tables, m.containerStrip("pending", "pending operation", func(c int8) engine.Cell { return m.pendingCell(s, c) }))
		rows = append(rows, engine.Cell{
			Key:   "manager",
			Label: "ReplicationManager runs from minute",
			Value: strconv.Itoa(int(s.firstManagerPassMinute())),
		})
	}
	p.Tables = append(p.Tables, engine.Table{Cells: rows})
	return p
}

// pendingCell shows until when the leader's operations for a container are pending.
func (m *model) pendingCell(s *state, c int8) engine.Cell {
	var words, said []string
	cell := engine.Cell{Value: "-"}
	for i := range s.requests {
		e := &s.requests[i]
		if e.container != c || e.pendingUntil <= s.now || s.isRepaired(e) {
			continue
		}
		word := fmt.Sprintf("until %d min", e.pendingUntil)
		says := word
		if len(m.distinctWorkKinds()) > 1 || m.nodeCount > 1 {
			says = fmt.Sprintf("%s on d%d %s", taskTitles[e.work], e.node, word)
			word = fmt.Sprintf("d%d %s %s", e.node, e.work, word)
		}
		words = append(words, word)
		said = append(said, says)
		cell.Slot = engine.SlotPart
	}
	if words != nil {
		cell.Value = strings.Join(words, ", ")
		cell.Says = strings.Join(said, ", ")
	}
	return cell
}

// taskTitles has the title of each work's row of containers.
var taskTitles = map[datanode.Kind]string{
	datanode.Reconcile:     "reconcile",
	datanode.EC:            "reconstruct",
	datanode.ReplicationD2: "replicate to d2",
	datanode.ReplicationD3: "replicate to d3",
}

func (m *model) nodePanel(s *state, n int, t engine.Tallies) engine.Panel {
	d := &s.nodes[n]
	r := &m.rules[n]
	p := engine.Panel{Key: r.Name(), Kind: "dn", Title: r.Name()}
	for _, w := range m.distinctWorkKinds() {
		cellOf := func(c int8) engine.Cell { return m.taskCell(s, n, c, w) }
		p.Tables = append(p.Tables, m.containerStrip("task/"+w.String(), taskTitles[w], cellOf))
	}
	p.Tables = append(p.Tables, m.containerStrip("processed", "times started", func(c int8) engine.Cell {
		times := t[r.Name()+"/processed/"+containerName(c)]
		cell := engine.Cell{Value: strconv.Itoa(times), Tally: true}
		switch {
		case times > 0:
			cell.Slot = engine.SlotDone
		case len(m.lostCommands(s, n, c)) > 0:
			cell.Slot = engine.SlotHole
		}
		return cell
	}))
	p.Tables = append(p.Tables, m.containerStrip("last-equal", "kept duplicate", func(c int8) engine.Cell {
		cell := engine.Cell{Value: d.Remembers(c)}
		if cell.Value != "-" {
			cell.Slot = engine.SlotPart
			cell.Says = m.describeKeptDuplicates(cell.Value)
		}
		return cell
	}))
	p.Tables = append(p.Tables, datanode.Counters(r, t), datanode.Silent(r, t),
		engine.Table{Title: "commands and tasks", Cells: append([]engine.Cell{m.lostCell(s, n)}, d.PlaceCells(m.shownMinute(s))...)},
		engine.Table{Key: "equal", Title: "equality of tasks", Cells: m.taskEqualityCells(r)})
	return p
}

// describeKeptDuplicates rewords the kept duplicates of a cell for readers: "term 1", or
// "reconcile, term 1" if there are several kinds of command.
func (m *model) describeKeptDuplicates(remembered string) string {
	for _, k := range m.kinds {
		title := taskTitles[k.Work()] + ", "
		if len(m.kinds) == 1 {
			title = ""
		}
		remembered = strings.ReplaceAll(remembered, k.String()+" t", title+"term ")
	}
	return remembered
}

// kindPlurals has the plural of each kind of command, by the first word of its name.
var kindPlurals = map[string]string{"reconcile": "reconciliations", "ec": "reconstructions", "replication": "replications"}

// taskEqualityCells shows what two tasks of each kind must share to be equal.
func (m *model) taskEqualityCells(r *datanode.Rules) []engine.Cell {
	var cells []engine.Cell
	for _, w := range m.distinctWorkKinds() {
		name, _, _ := strings.Cut(w.String(), "-")
		if len(cells) > 0 && cells[len(cells)-1].Key == name {
			continue
		}
		cells = append(cells, engine.Cell{
			Key:     name,
			Label:   "two " + kindPlurals[name] + " are equal if they share",
			Value:   r.Version.Key(w),
			Says:    r.Version.KeySays(w),
			Derived: true,
		})
	}
	return cells
}

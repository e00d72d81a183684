package hdds16810

import (
	"fmt"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// panels are the datanodes side by side, SCM, what a client's reads would get, and the commits.
func (m *model) panels() []engine.PanelView[state] {
	var all []engine.PanelView[state]
	for i := range m.n {
		all = append(all, engine.PanelView[state]{
			Build: func(s *state, _ engine.Tallies) engine.Panel { return m.nodePanel(s, int8(i)) },
			Reads: func(part, s *state) { part.nodes[i] = s.nodes[i] },
		})
	}
	replicas := func(part, s *state) {
		for i := range s.nodes {
			part.nodes[i].replica = s.nodes[i].replica
		}
		part.scm = s.scm
	}
	all = append(all,
		engine.PanelView[state]{Build: m.scmPanel, Reads: replicas},
		engine.PanelView[state]{Build: m.clientPanel, Reads: replicas},
		engine.PanelView[state]{Build: m.commitPanel, Reads: func(_, _ *state) {}})
	if m.init.failures > 0 {
		all = append(all, engine.PanelView[state]{Build: networkPanel, Reads: func(part, s *state) { part.failures = s.failures }})
	}
	return all
}

// pairPanels are those of this setup with the BCSIDs as shipped beside them.
func (m *model) pairPanels() []engine.PanelView[pair] {
	var all []engine.PanelView[pair]
	for i, panel := range m.panels() {
		all = append(all, engine.PanelView[pair]{
			Build: func(p *pair, t engine.Tallies) engine.Panel {
				built := panel.Build(&p.here, t)
				for j := range built.Tables {
					if table := &built.Tables[j]; i < m.n && table.Key == "container" {
						table.Cells = append(table.Cells, engine.Cell{Key: "bcsid-shipped", Label: "container BCSID, all as shipped",
							Value: number(p.shipped.nodes[i].replica.BCSID, p.shipped.nodes[i].replica.State != datanode.NoReplica), Pinned: true})
					}
				}
				return built
			},
			Reads: func(part, p *pair) {
				panel.Reads(&part.here, &p.here)
				if i < m.n {
					part.shipped.nodes[i].replica = p.shipped.nodes[i].replica
				}
			},
		})
	}
	return all
}

func networkPanel(s *state, _ engine.Tallies) engine.Panel {
	return engine.Panel{Key: "network", Kind: "network", Title: "network", Tables: []engine.Table{
		{Title: "network", Cells: []engine.Cell{{Key: "failures", Label: "calls that may still fail", Value: strconv.Itoa(int(s.failures))}}}}}
}

func (m *model) commitPanel(*state, engine.Tallies) engine.Panel {
	t := engine.Table{Title: "commit log"}
	for n := m.layout.First; n <= m.layout.Last(); n++ {
		first := m.layout.Through(n - 1)
		c := engine.Cell{Key: strconv.Itoa(int(n)), Label: fmt.Sprintf("commit %d", n), Value: datanode.ChunkName(first)}
		block := first / datanode.ChunksPerBlock
		c.Says = fmt.Sprintf("chunk %d, in block %d", datanode.ChunkNumber(first), block)
		if m.layout.PerCommit > 1 {
			c.Value, c.Says = datanode.BlockName(block), fmt.Sprintf("block %d", block)
		}
		t.Cells = append(t.Cells, c)
	}
	return engine.Panel{Key: "commits", Kind: "commits", Title: "commit log", Tables: []engine.Table{t}}
}

func (m *model) nodePanel(s *state, i int8) engine.Panel {
	n := &s.nodes[i]
	r := &n.replica
	p := engine.Panel{Key: dn(i), Kind: "datanode", Title: dn(i)}
	if n.upgraded {
		p.Tags = append(p.Tags, "upgraded")
	}
	p.Tables = []engine.Table{m.chunkStrip(r), m.treeStrip(r), m.containerRows(r), m.blockRows(r), m.taskRows(s, i), m.commandRows(n)}
	return p
}

// chunkStrip shows the chunks on disk in the order of their commits, and under
// them what the container BCSID claims.
func (m *model) chunkStrip(r *datanode.Replica) engine.Table {
	t := engine.Table{Key: "chunk", Title: "chunks on disk", Shape: engine.Strip}
	claimed := r.Claimed(m.layout)
	for c := range m.layout.Chunks() {
		cell := engine.Cell{Key: datanode.ChunkName(c), Label: chunkArgs[c].Title, Value: r.Chunks[c].String(), Says: chunkSays[r.Chunks[c].String()]}
		switch {
		case r.Chunks[c] == datanode.ChunkGood:
			cell.Slot = engine.SlotDone
		case r.Chunks[c] == datanode.ChunkCorrupt:
			cell.Slot = engine.SlotCorrupt
		case r.Chunks[c].Listed() || c < claimed:
			cell.Slot = engine.SlotHole
		}
		t.Cells = append(t.Cells, cell)
	}
	if r.State != datanode.NoReplica {
		t.Brackets = []engine.Bracket{{Label: fmt.Sprintf("BCSID %d", r.BCSID), Through: int(claimed), Broken: r.NotHeld(m.layout, false) >= 0}}
	}
	return t
}

// treeStrip shows what the persisted tree lists, which is what peers see.
func (m *model) treeStrip(r *datanode.Replica) engine.Table {
	t := engine.Table{Key: "tree", Title: "Merkle tree", Shape: engine.Strip}
	for c := range m.layout.Chunks() {
		cell := engine.Cell{Key: datanode.ChunkName(c), Label: chunkArgs[c].Title, Value: r.Tree.Leaf(c), Says: leafSays[r.Tree.Leaf(c)]}
		cell.Slot = map[string]engine.Slot{"ok": engine.SlotDone, "unhealthy": engine.SlotCorrupt}[cell.Value]
		t.Cells = append(t.Cells, cell)
	}
	return t
}

// number is a value, or "-" where there is none.
func number(n int8, there bool) string {
	if !there {
		return "-"
	}
	return strconv.Itoa(int(n))
}

func (m *model) containerRows(r *datanode.Replica) engine.Table {
	there := r.State != datanode.NoReplica
	held := r.Held(m.layout)
	return engine.Table{Key: "container", Title: "container", Cells: []engine.Cell{
		{Key: "state", Label: "state", Value: r.State.String(), Pinned: true},
		{Key: "bcsid", Label: "container BCSID", Value: number(r.BCSID, there), Pinned: true},
		{Key: "held", Label: "holds every commit up to", Value: number(held, there && held >= 0), Pinned: true, Derived: true},
	}}
}

func (m *model) blockRows(r *datanode.Replica) engine.Table {
	t := engine.Table{Key: "block", Title: "blocks"}
	for b := range m.layout.Blocks {
		c := engine.Cell{Key: datanode.BlockName(b), Label: fmt.Sprintf("BCSID of block %d", b), Value: engine.Absent, Says: "no block"}
		if r.HasBlock(b) {
			c.Value, c.Says = strconv.Itoa(int(r.Blocks[b])), ""
		}
		t.Cells = append(t.Cells, c)
	}
	return t
}

// taskRows are the reconciliation that runs, and what the rule for the
// container BCSID makes of its round.
func (m *model) taskRows(s *state, i int8) engine.Table {
	t, v := &s.nodes[i].task, m.version(s, i)
	round := t.Phase >= datanode.ReconcileRepairs
	peers, peer := "", "-"
	for _, p := range t.Peers {
		if p != 0 {
			peers += " " + dn(p-1)
		}
	}
	if peers == "" {
		peers = " empty"
	}
	if t.Phase > datanode.ReconcileNext {
		peer = dn(t.Peer() - 1)
	}
	return engine.Table{Key: "task", Title: "reconciliation", Cells: []engine.Cell{
		{Key: "peers", Label: "peers still to ask", Value: peers[1:], List: true},
		{Key: "peer", Label: "peer of this round", Value: peer},
		{Key: "peer-bcsid", Label: "container BCSID of the peer", Value: number(t.PeerBCSID, t.PeerKnown)},
		{Key: "worklist", Label: "blocks to repair", Value: shownWorklist(t, round), List: round},
		{Key: "covered", Label: "repaired blocks as complete as the peer's", Value: yes(t.Covered, round)},
		{Key: "filtered", Label: "chunks left out as unhealthy", Value: number(t.Filtered, round)},
		{Key: "adopted", Label: "highest adopted block BCSID", Value: number(t.Adopted, round)},
		{Key: "raise", Label: "raise of the container BCSID", Value: raiseWords(t, v, &s.nodes[i].replica), Says: m.raiseSays(s, i), Derived: true, Ahead: true},
	}}
}

func yes(is, there bool) string {
	if !there {
		return "-"
	}
	return kit.YesNo(is)
}

func shownWorklist(t *datanode.Reconciliation, round bool) string {
	if !round {
		return "-"
	}
	return worklist(t)
}

// worklist returns the blocks of a round as the value of a cell.
func worklist(t *datanode.Reconciliation) string {
	var names []string
	for _, b := range worklistBlocks(t) {
		names = append(names, datanode.BlockName(b))
	}
	return kit.List(strings.Join(names, " "))
}

func raiseWords(t *datanode.Reconciliation, v *datanode.ReconcileVersion, r *datanode.Replica) string {
	switch value, why := t.Raises(v, r); {
	case t.Phase < datanode.ReconcileRepairs:
		return "-"
	case t.Pending():
		return "after the repairs"
	case why.Well():
		return fmt.Sprintf("raise from %d to %d", r.BCSID, value)
	default:
		return "no: " + why.Say(nil)
	}
}

func (m *model) commandRows(n *node) engine.Table {
	t := engine.Table{Title: "commands", Cells: []engine.Cell{{Key: "scan", Label: "scan", Value: map[bool]string{true: "due", false: "-"}[n.scanDue]}}}
	if m.grain != grainRound {
		t.Cells = append(t.Cells, engine.Cell{Key: "commands", Label: "reconcile commands left", Value: strconv.Itoa(int(n.commands))})
	}
	return t
}

package hdds16810

import (
	"fmt"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// panels returns the cells of the datanodes, of SCM, of a client's reads, and of the commits.
func (m *model) panels() []engine.PanelView[state] {
	var all []engine.PanelView[state]
	for i := range m.nodeCount {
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
	if m.init.failuresLeft > 0 {
		all = append(all, engine.PanelView[state]{Build: networkPanel, Reads: func(part, s *state) { part.failuresLeft = s.failuresLeft }})
	}
	return all
}

// pairPanels returns the panels of this setup, with the BCSIDs of the unpatched code beside its own.
func (m *model) pairPanels() []engine.PanelView[statePair] {
	var all []engine.PanelView[statePair]
	for i, panel := range m.panels() {
		all = append(all, engine.PanelView[statePair]{
			Build: func(p *statePair, t engine.Tallies) engine.Panel {
				built := panel.Build(&p.here, t)
				for j := range built.Tables {
					if table := &built.Tables[j]; i < m.nodeCount && table.Key == "container" {
						table.Cells = append(table.Cells, engine.Cell{Key: "bcsid-shipped", Label: "container BCSID, all unpatched",
							Value: numberValue(p.unpatched.nodes[i].replica.BCSID, p.unpatched.nodes[i].replica.State != datanode.NoReplica), Pinned: true})
					}
				}
				return built
			},
			Reads: func(part, p *statePair) {
				panel.Reads(&part.here, &p.here)
				if i < m.nodeCount {
					part.unpatched.nodes[i].replica = p.unpatched.nodes[i].replica
				}
			},
		})
	}
	return all
}

func networkPanel(s *state, _ engine.Tallies) engine.Panel {
	return engine.Panel{Key: "network", Kind: "network", Title: "network", Tables: []engine.Table{
		{
			Title: "network",
			Cells: []engine.Cell{{Key: "failures", Label: "calls that may still fail", Value: strconv.Itoa(int(s.failuresLeft))}},
		},
	}}
}

func (m *model) commitPanel(*state, engine.Tallies) engine.Panel {
	t := engine.Table{Title: "commit log"}
	for n := m.layout.First; n <= m.layout.Last(); n++ {
		first := m.layout.Through(n - 1)
		c := engine.Cell{Key: strconv.Itoa(int(n)), Label: fmt.Sprintf("commit %d", n), Value: datanode.ChunkName(first)}
		block := first / datanode.ChunksPerBlock
		c.Says = fmt.Sprintf("chunk %d, in block %d", datanode.ChunkNumber(first), block)
		if m.layout.PerCommit > 1 {
			c.Value = datanode.BlockName(block)
			c.Says = fmt.Sprintf("block %d", block)
		}
		t.Cells = append(t.Cells, c)
	}
	return engine.Panel{Key: "commits", Kind: "commits", Title: "commit log", Tables: []engine.Table{t}}
}

func (m *model) nodePanel(s *state, i int8) engine.Panel {
	n := &s.nodes[i]
	r := &n.replica
	p := engine.Panel{Key: nodeName(i), Kind: "datanode", Title: nodeName(i)}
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
		cell := engine.Cell{
			Key:   datanode.ChunkName(c),
			Label: chunkArgs[c].Title,
			Value: r.Chunks[c].String(),
			Says:  chunkSays[r.Chunks[c].String()],
		}
		switch {
		case r.Chunks[c] == datanode.ChunkGood:
			cell.Slot = engine.SlotDone
		case r.Chunks[c] == datanode.ChunkCorrupt:
			cell.Slot = engine.SlotCorrupt
		case r.Chunks[c].InMetadata() || c < claimed:
			cell.Slot = engine.SlotHole
		}
		t.Cells = append(t.Cells, cell)
	}
	if r.State != datanode.NoReplica {
		t.Brackets = []engine.Bracket{
			{Label: fmt.Sprintf("BCSID %d", r.BCSID), Through: int(claimed), Broken: m.firstClaimedChunkNotHeld(r) != noChunk},
		}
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

// numberValue returns a number as the value of a cell, or "-" if there is none.
func numberValue(n int8, there bool) string {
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
		{Key: "bcsid", Label: "container BCSID", Value: numberValue(r.BCSID, there), Pinned: true},
		{Key: "held", Label: "holds every commit up to", Value: numberValue(held, there && held >= 0), Pinned: true, Derived: true},
	}}
}

func (m *model) blockRows(r *datanode.Replica) engine.Table {
	t := engine.Table{Key: "block", Title: "blocks"}
	for b := range m.layout.Blocks {
		c := engine.Cell{Key: datanode.BlockName(b), Label: fmt.Sprintf("BCSID of block %d", b), Value: engine.Absent, Says: "no block"}
		if r.HasBlock(b) {
			c.Value = strconv.Itoa(int(r.Blocks[b]))
			c.Says = ""
		}
		t.Cells = append(t.Cells, c)
	}
	return t
}

// taskRows shows the reconciliation that runs, and whether its round raises the container BCSID.
func (m *model) taskRows(s *state, i int8) engine.Table {
	t := &s.nodes[i].task
	v := m.version(s, i)
	round := t.Phase >= datanode.ReconcileRepairs
	peers := ""
	peer := "-"
	for _, p := range t.Peers {
		if p != 0 {
			peers += " " + nodeName(p-1)
		}
	}
	if peers == "" {
		peers = " empty"
	}
	if t.Phase > datanode.ReconcileNext {
		peer = nodeName(t.Peer() - 1)
	}
	return engine.Table{Key: "task", Title: "reconciliation", Cells: []engine.Cell{
		{Key: "peers", Label: "peers still to ask", Value: peers[1:], List: true},
		{Key: "peer", Label: "peer of this round", Value: peer},
		{Key: "peer-bcsid", Label: "container BCSID of the peer", Value: numberValue(t.PeerBCSID, t.PeerKnown)},
		{Key: "worklist", Label: "blocks to repair", Value: worklistValue(t, round), List: round},
		{Key: "covered", Label: "repaired blocks as complete as the peer's", Value: yesNoValue(t.Covered, round)},
		{Key: "filtered", Label: "chunks left out as unhealthy", Value: numberValue(t.Filtered, round)},
		{Key: "adopted", Label: "highest adopted block BCSID", Value: numberValue(t.Adopted, round)},
		{
			Key:     "raise",
			Label:   "raise of the container BCSID",
			Value:   raiseValue(t, v, &s.nodes[i].replica),
			Says:    m.describeRaise(s, i),
			Derived: true,
			Ahead:   true,
		},
	}}
}

// yesNoValue returns a flag as the value of a cell, or "-" if there is none.
func yesNoValue(is, there bool) string {
	if !there {
		return "-"
	}
	return kit.YesNo(is)
}

// worklistValue returns the blocks that are left to repair, or "-" outside of a round.
func worklistValue(t *datanode.Reconciliation, round bool) string {
	if !round {
		return "-"
	}
	return formatWorklist(t)
}

// formatWorklist returns the blocks of a round as the value of a cell.
func formatWorklist(t *datanode.Reconciliation) string {
	var names []string
	for _, b := range worklistBlocks(t) {
		names = append(names, datanode.BlockName(b))
	}
	return kit.List(strings.Join(names, " "))
}

// raiseValue returns the decision about the container BCSID as the value of a cell.
func raiseValue(t *datanode.Reconciliation, v *datanode.ReconcileVersion, r *datanode.Replica) string {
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
	t := engine.Table{
		Title: "commands",
		Cells: []engine.Cell{{Key: "scan", Label: "scan", Value: map[bool]string{true: "due", false: "-"}[n.scanDue]}},
	}
	if m.grain != grainRound {
		t.Cells = append(t.Cells, engine.Cell{Key: "commands", Label: "reconcile commands left", Value: strconv.Itoa(int(n.commandsLeft))})
	}
	return t
}

// scmPanel shows what SCM knows, and what it would do.
func (m *model) scmPanel(s *state, _ engine.Tallies) engine.Panel {
	c := m.scmKnowledge(s)
	replicas := engine.Table{Key: "replica", Title: "replicas, as SCM knows them"}
	for i := range m.nodeCount {
		k := c.replicas[i]
		cell := engine.Cell{Key: nodeName(int8(i)), Label: nodeName(int8(i)) + ", as it reported", Value: "-", Says: "nothing"}
		if k.state != datanode.NoReplica {
			cell.Value = fmt.Sprintf("%s %d", k.state, k.sequenceID)
			cell.Says = fmt.Sprintf("%s, BCSID %d", k.state, k.sequenceID)
		}
		cell.Derived = !m.scmActs
		replicas.Cells = append(replicas.Cells, cell)
	}
	forced := engine.Cell{Key: "force-close", Label: "would force close", Value: "held", Derived: true, Pinned: true}
	if who, why := c.replicasToForceClose(); why.Well() {
		forced.Value = listNodes(who)
		forced.List = true
	} else {
		forced.Says = "none: " + why.Say(nil)
	}
	return engine.Panel{Key: "scm", Kind: "scm", Title: "SCM", Tables: []engine.Table{
		{Key: "container", Title: "container", Cells: []engine.Cell{
			{Key: "state", Label: "state", Value: c.containerState.String()},
			{Key: "sequence-id", Label: "sequence ID", Value: strconv.Itoa(int(c.sequenceID))},
		}},
		replicas,
		{Title: "decisions", Cells: []engine.Cell{
			forced,
			{Key: "sources", Label: "would copy from", Value: listNodes(c.copySources()), List: true, Derived: true},
			{Key: "closing", Label: "force close sent to", Value: listNodes(c.closeSent), List: true},
		}},
	}}
}

// clientPanel shows what a read of each block at its committed BCSID would get.
func (m *model) clientPanel(s *state, _ engine.Tallies) engine.Panel {
	p := engine.Panel{Key: "client", Kind: "client", Title: "client"}
	for i := range m.nodeCount {
		t := engine.Table{Key: "read/" + nodeName(int8(i)), Title: "reads from " + nodeName(int8(i))}
		for b := range m.layout.Blocks {
			c := engine.Cell{Key: datanode.BlockName(b), Label: fmt.Sprintf("block %d from %s", b, nodeName(int8(i))), Value: "-", Derived: true}
			if r := &s.nodes[i].replica; r.State != datanode.NoReplica {
				c.Value = r.Read(m.layout, b).String()
				c.Says = readSays[c.Value]
			}
			t.Cells = append(t.Cells, c)
		}
		p.Tables = append(p.Tables, t)
	}
	return p
}

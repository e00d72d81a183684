package hdds16810

import (
	"fmt"
	"strconv"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// scmPanel is what SCM knows and would do.
func (m *model) scmPanel(s *state, _ engine.Tallies) engine.Panel {
	c := m.scmOf(s)
	replicas := engine.Table{Key: "replica", Title: "replicas, as SCM knows them"}
	for i := range m.n {
		k, cell := c.known[i], engine.Cell{Key: dn(int8(i)), Label: dn(int8(i)) + ", as it reported", Value: "-", Says: "nothing"}
		if k.state != datanode.NoReplica {
			cell.Value, cell.Says = fmt.Sprintf("%s %d", k.state, k.bcsid), fmt.Sprintf("%s, BCSID %d", k.state, k.bcsid)
		}
		cell.Derived = !m.scm
		replicas.Cells = append(replicas.Cells, cell)
	}
	forced := engine.Cell{Key: "force-close", Label: "would force close", Value: "held", Derived: true, Pinned: true}
	if who, why := c.forceCloses(); why.Well() {
		forced.Value, forced.List = members(who), true
	} else {
		forced.Says = "none: " + why.Say(nil)
	}
	return engine.Panel{Key: "scm", Kind: "scm", Title: "SCM", Tables: []engine.Table{
		{Key: "container", Title: "container", Cells: []engine.Cell{
			{Key: "state", Label: "state", Value: c.container.String()},
			{Key: "sequence-id", Label: "sequence ID", Value: strconv.Itoa(int(c.sequence))},
		}},
		replicas,
		{Title: "decisions", Cells: []engine.Cell{
			forced,
			{Key: "sources", Label: "would copy from", Value: members(c.sources()), List: true, Derived: true},
			{Key: "closing", Label: "force close sent to", Value: members(c.closing), List: true},
		}},
	}}
}

// clientPanel is what reads of each block at its committed BCSID would get.
func (m *model) clientPanel(s *state, _ engine.Tallies) engine.Panel {
	p := engine.Panel{Key: "client", Kind: "client", Title: "client"}
	for i := range m.n {
		t := engine.Table{Key: "read/" + dn(int8(i)), Title: "reads from " + dn(int8(i))}
		for b := range m.layout.Blocks {
			c := engine.Cell{Key: datanode.BlockName(b), Label: fmt.Sprintf("block %d from %s", b, dn(int8(i))), Value: "-", Derived: true}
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

package hdds16810

import (
	"cmp"
	"fmt"
	"strings"

	"interleave/engine/ozone/datanode"
	"interleave/engine/scene"
)

// scmNode shows the BCSIDs that SCM knows, and what it would do with the replicas.
func (m *model) scmNode(s *state, c scene.Context) scene.Node {
	known := m.scmOf(s)
	var names, reported, cells []string
	for i := range int8(m.n) {
		k := known.known[i]
		reported = append(reported, shownNumber(k.bcsid, k.state != datanode.NoReplica))
		names, cells = append(names, dn(i)), append(cells, "scm/replica/"+dn(i))
	}
	closes, _ := known.forceCloses()
	bcsids := scene.ValuePlace("BCSIDs", scene.Item{Text: strings.Join(reported, "·"), Cells: cells})
	closing := scene.ValuePlace("Would close", replicaList(closes, "scm/force-close"))
	sources := scene.ValuePlace("Copy source", replicaList(known.sources(), "scm/sources"))
	bcsids.Hint, bcsids.Term, closing.Term = strings.Join(names, "·"), "BCSID", "Force close"
	stuck := c.IsBroken("closable") && m.dataApart(s).Well()
	closing.Items[0].Flag = scene.Harm.If(stuck || c.IsBroken("closed-complete") && m.anyIncomplete(s, closes))
	sources.Items[0].Flag = scene.Harm.If(c.IsBroken("source-complete") && closing.Items[0].Flag == scene.NoFlag)
	node := scene.Node{Key: "scm", Size: scene.Outside}
	if m.scm {
		node.Role, closing.Title, closing.Cells = "container "+known.container.String(), "Force close", []string{"scm/closing"}
		if sent := replicaList(known.closing, "scm/closing"); count(known.closing[:]) > 0 {
			closing.Items[0].Text, closing.Items[0].Look = sent.Text+" sent", scene.Held
		}
	}
	bcsids.Essential, closing.Essential, sources.Essential = true, true, true
	node.Places = []scene.Place{bcsids, closing, sources, holdPlace(&known, cells, scene.Cause.If(stuck))}
	return node
}

// holdPlace names the UNHEALTHY replica whose higher BCSID keeps the container QUASI_CLOSED.
func holdPlace(known *scm, cells []string, flag scene.Flag) scene.Place {
	item, highest := scene.Item{Text: "none", Cells: cells}, int8(-1)
	for _, k := range known.known {
		if k.state != datanode.NoReplica && k.state != datanode.Unhealthy {
			highest = max(highest, k.bcsid)
		}
	}
	for i, k := range known.known {
		if k.state == datanode.Unhealthy && k.bcsid > highest && known.container != datanode.Closed {
			item.Text, item.Flag, highest = dn(int8(i))+" UNHEALTHY", flag, k.bcsid
		}
	}
	return scene.ValuePlace("Close blocked by", item)
}

// replicaList returns an item that names some datanodes.
func replicaList(who [maxNodes]bool, cell string) scene.Item {
	var names []string
	for i, is := range who {
		if is {
			names = append(names, dn(int8(i)))
		}
	}
	return scene.Item{Text: cmp.Or(strings.Join(names, " "), "none"), Cells: []string{cell}}
}

// anyIncomplete reports whether one of some replicas lacks a chunk that its BCSID covers.
func (m *model) anyIncomplete(s *state, who [maxNodes]bool) bool {
	for i, is := range who {
		if is && s.nodes[i].replica.NotHeld(m.layout, true) >= 0 {
			return true
		}
	}
	return false
}

// clientNode shows for each block which replicas would serve a read of it.
func (m *model) clientNode(s *state, c scene.Context) scene.Node {
	node := scene.Node{Key: "client", Size: scene.Outside}
	for b := range m.layout.Blocks {
		var serving, cells []string
		hole := false
		for i := range int8(m.n) {
			cells = append(cells, "client/read/"+dn(i)+"/"+datanode.BlockName(b))
			if r := &s.nodes[i].replica; r.State != datanode.NoReplica && r.Read(m.layout, b) == datanode.ReadOK {
				serving = append(serving, dn(i))
				hole = hole || unlistedChunk(r, b) >= 0
			}
		}
		item := scene.Item{Text: cmp.Or(strings.Join(serving, " "), "none"), Flag: scene.Harm.If(hole && c.IsBroken("no-read-of-hole")), Cells: cells}
		node.Places = append(node.Places, scene.ValuePlace(fmt.Sprintf("Reads block %d from", b), item))
	}
	return node
}

// unlistedChunk returns the first chunk of a block that a replica never got, or -1.
func unlistedChunk(r *datanode.Replica, block int8) int8 {
	for c := block * datanode.ChunksPerBlock; c < (block+1)*datanode.ChunksPerBlock; c++ {
		if !r.Chunks[c].Listed() {
			return c
		}
	}
	return -1
}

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
	known := m.scmKnowledge(s)
	var names, reported, cells []string
	for i := range int8(m.nodeCount) {
		k := known.replicas[i]
		reported = append(reported, nodeName(i)+": "+numberOrDash(k.sequenceID, k.state != datanode.NoReplica))
		names = append(names, nodeName(i))
		cells = append(cells, "scm/replica/"+nodeName(i))
	}
	closes, _ := known.replicasToForceClose()
	bcsids := scene.ValuePlace("BCSIDs", scene.Item{Text: strings.Join(reported, ", "), Cells: cells})
	closing := scene.ValuePlace("Would close", replicaNamesItem(closes, "scm/force-close"))
	sources := scene.ValuePlace("Would copy from", replicaNamesItem(known.copySources(), "scm/sources"))
	bcsids.Term = "BCSID"
	closing.Term = "Force close"
	closing.Key = "would-close"
	closing.Was = []string{"close-blocked-by"}
	sources.Key = "copy-source"
	stuck := c.IsBroken("closable") && m.dataConverges(s).Well()
	if m.scmActs || stuck {
		closing.Hint = describeCloseBlocker(&known)
	}
	closing.Items[0].Flag = scene.Harm.If(stuck || c.IsBroken("closed-complete") && m.anyIncomplete(s, closes))
	sources.Items[0].Flag = scene.Harm.If(c.IsBroken("source-complete") && closing.Items[0].Flag == scene.NoFlag)
	node := scene.Node{Key: "scm", Size: scene.Outside}
	if m.scmActs {
		closing.Key = "force-close"
		node.Role = "container " + known.containerState.String()
		closing.Title = "Force close"
		closing.Cells = []string{"scm/closing"}
		for _, name := range names { // it names a replica that has closed with a gap
			closing.Cells = append(closing.Cells, name+"/container/state")
		}
		if sent := replicaNamesItem(known.closeSent, "scm/closing"); countTrue(known.closeSent[:]) > 0 {
			closing.Items[0].Text = sent.Text + " sent"
			closing.Items[0].Look = scene.Blocked
			closing.Items[0].Flag = closing.Items[0].Flag.If(stuck || m.anyIncomplete(s, known.closeSent))
		}
		if closed := m.closedIncomplete(s); c.IsBroken("closed-complete") && known.containerState != datanode.Closed && countTrue(closed[:]) > 0 {
			item := &closing.Items[0]
			*item = scene.Item{Text: replicaNamesItem(closed, "").Text + " closed", Flag: scene.Harm, Cells: item.Cells}
		}
	}
	bcsids.Essential = true
	closing.Essential = true
	sources.Essential = true
	node.Places = []scene.Place{bcsids, closing, sources}
	return node
}

// describeCloseBlocker names the UNHEALTHY replica whose higher BCSID keeps the container
// QUASI_CLOSED, or returns "".
func describeCloseBlocker(known *scm) string {
	text := ""
	highest := int8(-1)
	for _, k := range known.replicas {
		if k.state != datanode.NoReplica && k.state != datanode.Unhealthy {
			highest = max(highest, k.sequenceID)
		}
	}
	for i, k := range known.replicas {
		if k.state == datanode.Unhealthy && k.sequenceID > highest && known.containerState != datanode.Closed {
			text = "unhealthy " + nodeName(int8(i)) + " is ahead"
			highest = k.sequenceID
		}
	}
	return text
}

// replicaNamesItem returns an item that names some datanodes.
func replicaNamesItem(who nodeSet, cell string) scene.Item {
	var names []string
	for i, is := range who {
		if is {
			names = append(names, nodeName(int8(i)))
		}
	}
	return scene.Item{Text: cmp.Or(strings.Join(names, " "), "none"), Cells: []string{cell}}
}

// anyIncomplete reports whether one of some replicas lacks a chunk that its BCSID covers.
func (m *model) anyIncomplete(s *state, who nodeSet) bool {
	for i, is := range who {
		if is && m.firstClaimedChunkNotIntact(&s.nodes[i].replica) != noChunk {
			return true
		}
	}
	return false
}

// closedIncomplete returns the CLOSED replicas that lack a chunk which their BCSID covers.
func (m *model) closedIncomplete(s *state) (closed nodeSet) {
	for i := range m.nodeCount {
		r := &s.nodes[i].replica
		closed[i] = r.State == datanode.Closed && m.firstClaimedChunkNotIntact(r) != noChunk
	}
	return closed
}

// clientNode shows for each block which replicas would serve a read of it.
func (m *model) clientNode(s *state, c scene.Context) scene.Node {
	node := scene.Node{Key: "client", Size: scene.Outside}
	for b := range m.layout.Blocks {
		var serving, cells []string
		hole := false
		for i := range int8(m.nodeCount) {
			cells = append(cells, "client/read/"+nodeName(i)+"/"+datanode.BlockName(b))
			if r := &s.nodes[i].replica; r.State != datanode.NoReplica && r.Read(m.layout, b) == datanode.ReadOK {
				serving = append(serving, nodeName(i))
				hole = hole || firstUnlistedChunk(r, b) != noChunk
			}
		}
		item := scene.Item{
			Text:  cmp.Or(strings.Join(serving, " "), "none"),
			Flag:  scene.Harm.If(hole && c.IsBroken("no-read-of-hole")),
			Cells: cells,
		}
		node.Places = append(node.Places, scene.ValuePlace(fmt.Sprintf("Reads block %d from", b), item))
	}
	return node
}

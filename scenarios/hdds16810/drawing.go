package hdds16810

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/engine/scene"
)

// drawScene draws SCM above the datanodes, and the client where a version lets it read a hole.
func (m *model) drawScene(s *state, c scene.Context) scene.Scene {
	b := m.blameReplicas(s, c)
	nodes := []scene.Node{m.scmNode(s, c)}
	if m.anyVersionRaisesPerBlock() {
		nodes = append(nodes, m.clientNode(s, c))
	}
	for i := range int8(m.nodeCount) {
		nodes = append(nodes, m.datanodeNode(s, i, b.replicas[i]))
	}
	drawing := scene.Scene{Nodes: nodes, Arrows: append(b.arrows, lostCalls(c)...), Outlook: m.outlookSentence(s)}
	if c.Step == 0 && m.isSuiteLayout {
		drawing.Outlook = otherContainer
	}
	return drawing
}

// lostCalls returns an arrow for the call that the step has lost, if there is one. The state only counts such calls,
// so their ends come from the event, such as "fail-rpc:d2:d1:b0".
func lostCalls(c scene.Context) []scene.Arrow {
	args, isLost := strings.CutPrefix(c.Event, "fail-rpc:")
	if !isLost {
		return nil
	}
	caller, args, _ := strings.Cut(args, ":")
	peer, _, _ := strings.Cut(args, ":")
	return []scene.Arrow{{From: caller, To: peer, Text: "call lost", Lost: true}}
}

// otherContainer warns a reader who has learned from the ticket's run that BCSID 4 covers four chunks.
const otherContainer = "This run uses another container, not the ticket’s. Its commits are numbered differently: one for each block, 0 to 2."

// drawLockstepScene draws this setup, with the container BCSIDs of the unpatched code beside its own.
func (m *model) drawLockstepScene(p *statePair, c scene.Context) scene.Scene {
	drawing := m.drawScene(&p.here, c)
	datanodes := drawing.Nodes[len(drawing.Nodes)-m.nodeCount:]
	for i := range datanodes {
		here, unpatched := &p.here.nodes[i].replica, &p.unpatched.nodes[i].replica
		places := datanodes[i].Places
		bcsid := &places[slices.IndexFunc(places, func(p scene.Place) bool { return p.Title == bcsidTitle })]
		if unpatched := numberOrDash(unpatched.BCSID, unpatched.State != datanode.NoReplica); unpatched != bcsid.Items[0].Text {
			bcsid.Hint = "unpatched: " + unpatched
		}
		if c.IsBroken("patch-only-lowers") && *here != *unpatched && here.BCSID >= unpatched.BCSID {
			bcsid.Items[0].Flag = scene.Harm
		}
	}
	return drawing
}

func (m *model) anyVersionRaisesPerBlock() bool {
	for _, v := range m.versions[:m.nodeCount] {
		if v.RaisesPerBlock {
			return true
		}
	}
	return false
}

// firstDifference compares the chunks of all replicas, and then their container BCSIDs.
func (m *model) firstDifference(s *state) engine.Reason {
	var damage, bcsids engine.Reason
	first := -1
	for i := range m.nodeCount {
		r := &s.nodes[i].replica
		if r.State == datanode.NoReplica {
			continue
		}
		if first < 0 {
			first = i
		}
		other := &s.nodes[first].replica
		for c := range m.layout.Chunks() {
			a, b := other.Chunks[c], r.Chunks[c]
			if chunkStates[a] == chunkStates[b] {
				continue
			}
			const text = "chunk {0} is {1:chunk} on d{2} and {3:chunk} on d{4}"
			why := engine.Because(text, datanode.ChunkNumber(c), int(a), first+1, int(b), i+1)
			switch {
			case a == datanode.ChunkGood || b == datanode.ChunkGood:
				return why
			case damage.Well(): // neither has it, which is hard to see as a difference
				damage = why
			}
		}
		if bcsids.Well() && other.BCSID != r.BCSID {
			bcsids = engine.Because("d{0} has container BCSID {1}, and d{2} has {3}", first+1, int(other.BCSID), i+1, int(r.BCSID))
		}
	}
	if !damage.Well() {
		return damage
	}
	return bcsids
}

// outlookSentence names the replicas that have a hole and rightly keep their BCSID below it, which is what the patch
// achieves. If there are none, it names a complete replica whose BCSID has stayed behind. If that complete replica
// cannot reconcile again, it is named even if other replicas have a hole.
func (m *model) outlookSentence(s *state) string {
	var holed []string
	hole := int8(-1)
	behind := ""
	stuck := ""
	for i := range int8(m.nodeCount) {
		n := &s.nodes[i]
		isFinished := m.grain != grainRound && n.task.Phase == datanode.ReconcileIdle && n.commandsLeft == 0
		switch gap := m.firstHole(&n.replica); {
		case m.firstClaimedChunkNotHeld(&n.replica) != noChunk:
			return ""
		case isFinished && m.isBehind(&n.replica) && m.isIntact(&n.replica):
			stuck = cmp.Or(stuck, fmt.Sprintf("%s has every chunk, but its container BCSID stays at %d.", nodeName(i), n.replica.BCSID))
		case gap >= 0 && (hole < 0 || gap == hole):
			hole = gap
			holed = append(holed, nodeName(i))
		case behind == "" && n.task.Phase == datanode.ReconcileIdle && m.isBehind(&n.replica) && m.isIntact(&n.replica):
			behind = fmt.Sprintf("%s has every chunk, but its container BCSID is only %d.", nodeName(i), n.replica.BCSID)
		}
	}
	switch {
	case stuck != "" || holed == nil:
		return cmp.Or(stuck, behind)
	case len(holed) == 1:
		return fmt.Sprintf("%s lacks chunk %d, and its container BCSID does not claim it.", holed[0], datanode.ChunkNumber(hole))
	}
	return fmt.Sprintf("%s lack chunk %d, and their container BCSIDs do not claim it.", joinAnd(holed), datanode.ChunkNumber(hole))
}

// firstHole returns the first chunk that a replica lacks although it has a later one, or -1.
func (m *model) firstHole(r *datanode.Replica) int8 {
	gap := int8(-1)
	for c := range m.layout.Chunks() {
		switch listed := r.Chunks[c].InMetadata(); {
		case listed && gap >= 0:
			return gap
		case !listed && gap < 0:
			gap = c
		}
	}
	return -1
}

package hdds16810

import (
	"fmt"

	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// describeRound says how far a datanode is with its current peer, in words that follow its name.
func (m *model) describeRound(s *state, i int8) string {
	t := &s.nodes[i].task
	if t.Phase == datanode.ReconcileIdle {
		return kit.Only(s.nodes[i].scanDue, "is due to scan its disk")
	}
	peer := nodeName(t.Peer() - 1)
	switch {
	case t.Phase == datanode.ReconcileNext:
		return "asks " + peer + " next for its list of chunks"
	case t.Phase == datanode.ReconcileServed:
		return "waits for the answer of " + peer
	case t.Pending():
		return fmt.Sprintf("has yet to repair block %d from %s", t.Head(), peer)
	case t.Equal:
		return "and " + peer + " listed the same chunks"
	}
	return m.describeRepairs(t, &s.nodes[t.Peer()-1].replica)
}

// describeRepairs says what the repairs of a round have achieved. To get all that a peer has listed is enough for a
// raise of the container BCSID, even if the list has a gap. That is the bug.
func (m *model) describeRepairs(t *datanode.Reconciliation, from *datanode.Replica) string {
	peer := nodeName(t.Peer() - 1)
	isClean := t.RequireCleanRound().Well()
	if isClean && t.PeerKnown && t.PeerBCSID < t.Adopted {
		return fmt.Sprintf("got all that %s listed, but %[1]s claimed only %d", peer, t.PeerBCSID)
	}
	for c := range m.layout.Chunks() {
		switch {
		case t.Tree.Leaf(c) == "ok":
		case isClean:
			return fmt.Sprintf("got all that %s listed, but chunk %d was not listed", peer, datanode.ChunkNumber(c))
		case from.Chunks[c].InMetadata():
			return fmt.Sprintf("did not get chunk %d from %s", datanode.ChunkNumber(c), peer)
		}
	}
	if isClean {
		return "got all that " + peer + " listed"
	}
	return "did not complete a repair from " + peer
}

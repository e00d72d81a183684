package hdds16810

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// timeline shows whether a replica reconciles with a peer that is only partly repaired.
func (m *model) timeline() engine.Timeline[state] {
	return engine.Timeline[state]{
		Names: map[string]string{
			"force-close": "Force close", "close": "Closes", "delete-stale": "Replica deleted", "place": "Gets empty replica",
			"damage": "Disk fault", "upgrade": "Upgraded",
		},
		KeyEvent: m.keyEvent, MessageLabel: messageLabel,
		Window:   "a peer can pull from a partly repaired replica",
		Nodes:    nodeArgs[:m.nodeCount],
		InWindow: m.canMisleadPeer,
		Values: []engine.MainValue{
			{Key: "container/bcsid", Label: "Container BCSID", Converges: true}, {Key: "chunk/b0c1", Label: "Chunk 2"},
			{Key: "block/b1", Label: "BCSID of block 1"}, {Key: "container/state", Label: "Container state"},
		},
	}
}

// lockstepTimeline is the timeline of this setup, without its unpatched twin.
func (m *model) lockstepTimeline() engine.Timeline[statePair] {
	own := m.timeline()
	here := func(t engine.Transition[statePair]) engine.Transition[state] {
		return engine.Transition[state]{Action: t.Action, At: t.At, Before: &t.Before.here, After: &t.After.here}
	}
	return engine.Timeline[statePair]{
		Names: own.Names, Window: own.Window, Nodes: own.Nodes, Values: own.Values,
		InWindow: func(p *statePair, x int8) bool { return own.InWindow(&p.here, x) },
		KeyEvent: func(t engine.Transition[statePair]) engine.KeyEvent {
			return own.KeyEvent(here(t))
		},
		MessageLabel: func(t engine.Transition[statePair], message engine.Message) string {
			return own.MessageLabel(here(t), message)
		},
	}
}

func hasBlockAboveBCSID(r *datanode.Replica) bool { return slices.Max(r.Blocks[:]) > r.BCSID }

// canMisleadPeer reports whether a peer has yet to pull a block that is above the container BCSID of x.
func (m *model) canMisleadPeer(s *state, x int8) bool {
	own := &s.nodes[x].replica
	for i := range m.nodeCount {
		for b, bcsid := range own.Blocks {
			if peer := &s.nodes[i]; bcsid > own.BCSID && peer.hasReplica() && peer.replica.Blocks[b] < bcsid {
				return true
			}
		}
	}
	return false
}

func (m *model) keyEvent(t engine.Transition[state]) (key engine.KeyEvent) {
	was, is := &t.Before.nodes[t.At[0]], &t.After.nodes[t.At[0]]
	switch {
	case t.Action == "copy":
		key.Name = "Copied from " + nodeArgs[t.At[0]].Name
		key.Node = nodeArgs[t.At[1]].Name
	case is.replica.BCSID > was.replica.BCSID:
		key.Name = fmt.Sprintf("BCSID %d → %d", was.replica.BCSID, is.replica.BCSID)
		key.NamesFailure = true
		key.Caption = m.raiseCaption(nodeName(t.At[0]), was, is)
		key.Subject = nodeName(t.At[0]) + "/container/bcsid"
	case t.Action == "fail-rpc":
		key.Name = "Call to " + nodeArgs[t.At[1]].Name + " fails"
	case t.Action == "fetch" && (is.task.Pending() || lacksChunkOf(&is.replica, &t.Before.nodes[t.At[1]].replica)):
		key.Name = "Asks " + nodeName(t.At[1])
		key.Caption = describeFetch(t.Before, t.At[0], t.At[1])
		key.Subject = nodeName(t.At[0])
		key.DecidedBy = nodeName(t.At[1])
		if chunk := firstOmittedChunk(t.Before, t.At[0], t.At[1]); chunk >= 0 {
			key.DecidedBy += "/chunk/" + datanode.ChunkName(int8(chunk))
		}
	case t.Action == "round" && is.replica.Chunks != was.replica.Chunks:
		key.Name = "Pulls from " + nodeArgs[t.At[1]].Name
		key.Caption = fmt.Sprintf("%s pulls from %s, and keeps container BCSID %d", nodeName(t.At[0]), nodeName(t.At[1]), is.replica.BCSID)
	case t.Action == "repair" || t.Action == "put-block":
		return repairKeyEvent(t)
	case t.Action == "write-tree" && hasBlockAboveBCSID(&is.replica):
		key.Caption = describeKeptBCSID(nodeName(t.At[0]), was, m.version(t.Before, t.At[0]))
		key.Name = fmt.Sprint("BCSID stays ", is.replica.BCSID)
		key.Subject = nodeName(t.At[0]) + "/container/bcsid"
		key.DecidedBy = m.findWhyBCSIDStays(t.At[0], was)
	}
	return key
}

// findWhyBCSIDStays returns the key of the cell that explains why datanode i keeps its container BCSID. That is a
// chunk which it missed in its round, or else the peer's BCSID if that caps the raise. It returns "" if neither
// applies.
func (m *model) findWhyBCSIDStays(i int8, d *node) string {
	if !d.task.RequireCleanRound().Well() {
		for chunk := range m.layout.Chunks() {
			if d.replica.Chunks[chunk] != datanode.ChunkGood {
				return nodeName(i) + "/chunk/" + datanode.ChunkName(chunk)
			}
		}
	}
	if d.task.PeerKnown && d.task.PeerBCSID <= d.replica.BCSID {
		return nodeName(d.task.Peer()-1) + "/container/bcsid"
	}
	return ""
}

// lacksChunkOf reports whether a peer lists a chunk that a replica does not, even if it is corrupt there.
func lacksChunkOf(own, peer *datanode.Replica) bool {
	for i, chunk := range peer.Chunks {
		if chunk.InMetadata() && !own.Chunks[i].InMetadata() {
			return true
		}
	}
	return false
}

// repairKeyEvent names a repair that gives a block a higher BCSID, or fails to get a chunk that the
// peer lists. Any other is routine.
func repairKeyEvent(t engine.Transition[state]) (key engine.KeyEvent) {
	own := t.At[0]
	peer := t.At[1]
	block := t.At[2]
	was := &t.Before.nodes[own].replica
	is := &t.After.nodes[own].replica
	theirs := &t.Before.nodes[peer].replica
	if is.Blocks[block] > was.Blocks[block] {
		key.Name = fmt.Sprint("Pulls block ", block)
		key.Subject = nodeName(own) + "/block/" + datanode.BlockName(block)
		key.From = nodeName(peer) + "/block/" + datanode.BlockName(block)
		key.Caption = fmt.Sprintf("%s pulls block %d from %s, with block BCSID %d", nodeName(own), block, nodeName(peer), is.Blocks[block])
		return key
	}
	for chunk := block * datanode.ChunksPerBlock; chunk < (block+1)*datanode.ChunksPerBlock; chunk++ {
		if theirs.Chunks[chunk].InMetadata() && is.Chunks[chunk] != datanode.ChunkGood {
			key.Name = fmt.Sprint("Misses chunk ", chunk+1)
			key.Subject = nodeName(own) + "/chunk/" + datanode.ChunkName(chunk)
			key.DecidedBy = nodeName(peer) + "/chunk/" + datanode.ChunkName(chunk)
			key.Caption = fmt.Sprintf("%s does not get chunk %d", nodeName(own), chunk+1)
			if theirs.Chunks[chunk] == datanode.ChunkCorrupt {
				key.Caption += ": it is corrupt on " + nodeName(peer)
			}
			break
		}
	}
	return key
}

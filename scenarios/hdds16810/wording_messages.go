package hdds16810

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// messageLabel says what a message carries. It returns "" if the label that was recorded with the message says enough.
func messageLabel(t engine.Transition[state], message engine.Message) string {
	n := &t.After.nodes[t.At[0]]
	switch message.Text {
	case "Merkle tree and BCSID":
		if n.task.PeerKnown { // the peer may have read it in an earlier step
			return fmt.Sprint("Merkle tree, BCSID ", n.task.PeerBCSID)
		}
	case "container report":
		return fmt.Sprint("report: BCSID ", n.replica.BCSID)
	case "replica":
		return fmt.Sprint("replica at BCSID ", n.replica.BCSID)
	case "delete":
		return "delete the replica"
	}
	if t.Action == "repair" {
		last := (t.At[2]+1)*datanode.ChunksPerBlock - 1
		if t.Before.nodes[t.At[1]].replica.Chunks[last].InMetadata() && n.replica.Chunks[last] != datanode.ChunkGood {
			return fmt.Sprint(message.Text, ", but not ", datanode.ChunkNumber(last))
		}
	}
	return ""
}

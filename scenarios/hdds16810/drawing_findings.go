package hdds16810

import (
	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// Each constant is appended to the message of a violated property, and names the cells to highlight. A placeholder
// such as {0} stands for an argument of that message.
const (
	highlightChunk         = " @ d{0}/chunk/b{2}c{3}"
	highlightBCSIDAndChunk = " @ d{0}/container/bcsid d{0}/chunk/b{2}c{3}"
	highlightReadAndChunk  = " @ client/read/d{0}/b{2} d{0}/chunk/b{2}c{3}"
	highlightBCSID         = " @ d{0}/container/bcsid"
	highlightBCSIDs        = " @ {0:bcsids}"
	highlightForceClose    = " @ scm/force-close"
)

// chunkFinding returns a finding whose text may name the datanode {0}, the state of the chunk {1},
// its block {2}, its position there {3}, its number {4}, and the container BCSID {5}.
func chunkFinding(text string, node int, r *datanode.Replica, c int8) engine.Reason {
	block := int(c / datanode.ChunksPerBlock)
	position := int(c % datanode.ChunksPerBlock)
	return engine.Because(text, node+1, int(r.Chunks[c]), block, position, datanode.ChunkNumber(c), int(r.BCSID))
}

// reasonNames returns the lists from which reasons and findings take words for their numbers.
func reasonNames() engine.Names {
	return engine.Names{"state": datanode.ReplicaStates(), "chunk": chunkStates, "nodes": nodeSets, "bcsids": bcsidSets}
}

// nodeSets has the words for each value of [nodeBits], and bcsidSets the cells of their container BCSIDs.
var nodeSets, bcsidSets = func() (sets, cells []string) {
	for set := range nodeBits(1 << maxNodes) {
		var names []string
		keys := ""
		for i := range int8(maxNodes) {
			if set.has(int(i)) {
				names = append(names, nodeName(i))
				keys = keys + nodeName(i) + "/container/bcsid "
			}
		}
		sets = append(sets, joinAnd(names))
		cells = append(cells, keys)
	}
	return sets, cells
}()

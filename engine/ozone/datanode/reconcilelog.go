package datanode

import (
	"strconv"

	"interleave/engine"
)

// Teller records the log lines and the messages of a reconciliation. The lines use the words of Ozone's source,
// with "…" for values that the model does not have. During a search the Teller is nil, and each method returns
// before it builds any text.
type Teller struct {
	Name string // of the datanode
	Rec  *engine.Recorder
}

// Tell returns the log of the datanode with a number, 1 for d1. It returns nil during a search.
func Tell(datanode int8, rec *engine.Recorder) *Teller {
	if rec == nil {
		return nil
	}
	return &Teller{nodeName(datanode), rec}
}

func (t *Teller) log(level engine.Level, format string, args ...any) {
	t.Rec.Log(t.Name, level, "KeyValueHandler", format, args...)
}

func nodeName(datanode int8) string { return "d" + string('0'+rune(datanode)) }

func (t *Teller) logGetBlockFailure(what string, block int8) {
	if t == nil {
		return
	}
	t.log(engine.Error, "Error while reconciling %s for block %d in container 1", what, block)
}

func (t *Teller) logReadChunkFailure(chunk, peer int8) {
	if t == nil {
		return
	}
	block, offset := chunk/ChunksPerBlock, chunk%ChunksPerBlock
	t.log(engine.Error, "Failed to ingest chunk at offset %d for block %d in container 1 from peer %s", offset, block, nodeName(peer))
}

func (t *Teller) logStopAtHole(chunk int8) {
	if t == nil {
		return
	}
	t.log(engine.Warn, "Exiting reconciliation for block %d in container 1 at length …. The previous chunk required for offset %d is not present locally.", chunk/ChunksPerBlock, chunk%ChunksPerBlock)
}

func (t *Teller) logSkippedChunk(chunk, peer int8) {
	if t == nil {
		return
	}
	t.log(engine.Warn, "Skipping chunk at offset %d in block %d of container 1 from peer %s since peer reported it as unhealthy.", chunk%ChunksPerBlock, chunk/ChunksPerBlock, nodeName(peer))
}

func (t *Teller) recordPulledChunk(chunk, peer int8) {
	if t != nil {
		t.Rec.Message(nodeName(peer), t.Name, "chunk "+strconv.Itoa(ChunkNumber(chunk)))
	}
}

// logRepairEnd logs the end of a block's repair. kept means that the block lacks a chunk that the peer lists, and so
// keeps its BCSID. It logs nothing after a failed GetBlock, which has its own log line.
func (t *Teller) logRepairEnd(p blockRepair, peer int8, kept bool) {
	if t == nil {
		return
	}
	switch {
	case p.Failed && p.Oracle == 0:
		return
	case p.Failed, p.Hole && kept:
		t.log(engine.Warn, "Partially reconciled block %d in container 1 with peer %s. …/… chunks were obtained successfully", p.Block, nodeName(peer))
		return
	case kept:
		t.log(engine.Warn, "Repaired all … diff chunks for block %d in container 1 from peer %s, but the local block does not cover the peer's committed chunk list. BCSID stays at the local value.", p.Block, nodeName(peer))
	}
	t.log(engine.Debug, "Reconciled all … chunks in block %d in container 1 from peer %s", p.Block, nodeName(peer))
}

// Began logs the start of a round. Ozone does that before it calls the peer.
func (t *Teller) Began(peer int8) {
	if t == nil {
		return
	}
	t.log(engine.Info, "Beginning reconciliation for container 1 with peer %s. Current data checksum is …", nodeName(peer))
}

// Unreached logs that a peer is skipped because it cannot be reached.
func (t *Teller) Unreached(peer int8) {
	if t == nil {
		return
	}
	t.log(engine.Error, "Failed to reconcile with peer %s for container #1. Skipping to next peer.", nodeName(peer))
}

// Wrote logs the end of a round, even if there was nothing to pull. changed says whether the round has changed
// the tree.
func (t *Teller) Wrote(peer int8, changed bool) {
	if t == nil {
		return
	}
	if changed {
		t.log(engine.Warn, "Container 1 reconciled with peer %s. Data checksum updated from … to …. …", nodeName(peer))
		return
	}
	t.log(engine.Info, "Container 1 reconciled with peer %s. Data checksum … was not updated. Time taken: … ms", nodeName(peer))
}

// Completed notes the end of a task. Ozone logs whether the checksum has changed since the task started. The model
// cannot, because it does not keep the old checksum.
func (t *Teller) Completed() {
	if t != nil {
		t.Rec.Note(t.Name, "the reconciliation of container 1 is complete")
	}
}

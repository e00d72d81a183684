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

func (w *Teller) log(level engine.Level, format string, args ...any) {
	w.Rec.Log(w.Name, level, "KeyValueHandler", format, args...)
}

func nodeName(datanode int8) string { return "d" + string('0'+rune(datanode)) }

func (w *Teller) logGetBlockFailure(what string, block int8) {
	if w == nil {
		return
	}
	w.log(engine.Error, "Error while reconciling %s for block %d in container 1", what, block)
}

func (w *Teller) logReadChunkFailure(chunk, peer int8) {
	if w == nil {
		return
	}
	block, offset := chunk/ChunksPerBlock, chunk%ChunksPerBlock
	w.log(engine.Error, "Failed to ingest chunk at offset %d for block %d in container 1 from peer %s", offset, block, nodeName(peer))
}

func (w *Teller) logStopAtHole(chunk int8) {
	if w == nil {
		return
	}
	w.log(engine.Warn, "Exiting reconciliation for block %d in container 1 at length …. The previous chunk required for offset %d is not present locally.", chunk/ChunksPerBlock, chunk%ChunksPerBlock)
}

func (w *Teller) logSkippedChunk(chunk, peer int8) {
	if w == nil {
		return
	}
	w.log(engine.Warn, "Skipping chunk at offset %d in block %d of container 1 from peer %s since peer reported it as unhealthy.", chunk%ChunksPerBlock, chunk/ChunksPerBlock, nodeName(peer))
}

func (w *Teller) recordPulledChunk(chunk, peer int8) {
	if w != nil {
		w.Rec.Message(nodeName(peer), w.Name, "chunk "+strconv.Itoa(ChunkNumber(chunk)))
	}
}

// logRepairEnd logs the end of a block's repair. kept means that the block lacks a chunk that the peer lists, and so
// keeps its BCSID. It logs nothing after a failed GetBlock, which has its own log line.
func (w *Teller) logRepairEnd(p blockRepair, peer int8, kept bool) {
	if w == nil {
		return
	}
	switch {
	case p.Failed && p.Oracle == 0:
		return
	case p.Failed, p.Hole && kept:
		w.log(engine.Warn, "Partially reconciled block %d in container 1 with peer %s. …/… chunks were obtained successfully", p.Block, nodeName(peer))
		return
	case kept:
		w.log(engine.Warn, "Repaired all … diff chunks for block %d in container 1 from peer %s, but the local block does not cover the peer's committed chunk list. BCSID stays at the local value.", p.Block, nodeName(peer))
	}
	w.log(engine.Debug, "Reconciled all … chunks in block %d in container 1 from peer %s", p.Block, nodeName(peer))
}

// Began logs the start of a round. Ozone does that before it calls the peer.
func (w *Teller) Began(peer int8) {
	if w == nil {
		return
	}
	w.log(engine.Info, "Beginning reconciliation for container 1 with peer %s. Current data checksum is …", nodeName(peer))
}

// Unreached logs that a peer is skipped because it cannot be reached.
func (w *Teller) Unreached(peer int8) {
	if w == nil {
		return
	}
	w.log(engine.Error, "Failed to reconcile with peer %s for container #1. Skipping to next peer.", nodeName(peer))
}

// Wrote logs the end of a round, even if there was nothing to pull. changed says whether the round has changed
// the tree.
func (w *Teller) Wrote(peer int8, changed bool) {
	if w == nil {
		return
	}
	if changed {
		w.log(engine.Warn, "Container 1 reconciled with peer %s. Data checksum updated from … to …. …", nodeName(peer))
		return
	}
	w.log(engine.Info, "Container 1 reconciled with peer %s. Data checksum … was not updated. Time taken: … ms", nodeName(peer))
}

// Completed notes the end of a task. Ozone logs whether the checksum has changed since the task started. The model
// cannot, because it does not keep the old checksum.
func (w *Teller) Completed() {
	if w != nil {
		w.Rec.Note(w.Name, "the reconciliation of container 1 is complete")
	}
}

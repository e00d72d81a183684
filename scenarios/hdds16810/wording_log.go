package hdds16810

import (
	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// The functions of this file record messages and Ozone's log lines. r is nil during a search.

// logOf returns the log of a datanode's reconciliation.
func logOf(i int8, r *engine.Recorder) *datanode.Teller { return datanode.Tell(numberOf(i), r) }

// logAnswer records the answer of a peer, with which a round begins.
func (m *model) logAnswer(s *state, i, peer int8, r *engine.Recorder) {
	if r == nil {
		return
	}
	answer := "Merkle tree"
	if m.version(s, peer).SendsBCSID {
		answer += " and BCSID"
	}
	r.Message(nodeName(peer), nodeName(i), answer)
	logOf(i, r).Began(numberOf(peer))
}

func recordReportToSCM(i int8, r *engine.Recorder) { r.Message(nodeName(i), "scm", "container report") }

func logBCSIDMismatch(r *engine.Recorder) {
	r.Log("scm", engine.Warn, "ContainerReportHandler", "Replica BCSID mismatched for Container #1 …")
}

func logContainerClosed(r *engine.Recorder) {
	r.Log("scm", engine.Info, "ContainerReportHandler", "FORCE_CLOSE for Container #1 …")
}

func logForceClose(chosen nodeSet, r *engine.Recorder) {
	for i, isChosen := range chosen {
		if isChosen {
			r.Message("scm", nodeName(int8(i)), "force close")
		}
	}
	r.Log("scm", engine.Info, "QuasiClosedContainerHandler", "Force closing container #1 with BCSID …, which is in QUASI_CLOSED state.")
}

func logReplicaClosed(i int8, r *engine.Recorder) {
	r.Log(nodeName(i), engine.Info, "KeyValueContainer", "Closed container: … #1 …")
}

func logCopy(source, target int8, r *engine.Recorder) {
	r.Message(nodeName(source), nodeName(target), "replica")
}

func logDelete(i int8, r *engine.Recorder) { r.Message("scm", nodeName(i), "delete") }

package hdds17579

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/raft"
)

// The functions here record the messages and log lines of an event. The lines are those of Ozone's and
// Ratis' source, with … for an id, a group or a time that the model lacks. rec is nil during a search.

func recordElected(x, term int8, rec *engine.Recorder) {
	if rec == nil {
		return
	}
	rec.Log(omNames[x], engine.Info, "RaftServer.Division", "…: change Leader from … to %s at term %d for becomeLeader, leader elected after …", omNames[x], term)
}

func recordConfiguration(x, i int8, n *raft.Node, rec *engine.Recorder) {
	if rec == nil {
		return
	}
	rec.Log(omNames[x], engine.Info, "OzoneManagerStateMachine", "notifyConfigurationChanged from Ratis: term=%d, index=%d, New Peer list: %s, New Listener list", n.At(i).Term, i, peerList(n.At(i).Ring))
}

func peerList(p raft.Peers) string {
	if p.Len() == 1 {
		return "om1(…)"
	}
	return "om1(…), om2(…), om3(…)"
}

func (m *model) recordLeaderReady(s *state, x int8, rec *engine.Recorder) {
	if rec == nil || m.versions[x].StartupWaits && !s.hasAppliedEarlierTerms(x) {
		return
	}
	start := s.ring[x].StartIndex()
	rec.Log(omNames[x], engine.Info, "RaftServer.Division", "Leader %s@… is ready since appliedIndex == startIndex == %d", omNames[x], start)
	rec.Note(omNames[x], "a Ratis event in the metrics: Ready to serve requests as the leader")
}

func recordBucketNotFound(x int8, rec *engine.Recorder) {
	rec.Note(omNames[x], "the preExecute of OMKeyCreateRequest fails: BUCKET_NOT_FOUND")
	rec.Message(omNames[x], "client", "BUCKET_NOT_FOUND")
}

func recordRejection(x int8, why rejection, rec *engine.Recorder) {
	if rec == nil {
		return
	}
	text := map[rejection]string{
		notLeader:  fmt.Sprintf("OM:%s is not the leader.", omNames[x]),
		notReady:   fmt.Sprintf("%s is Leader but not ready to process request yet.", omNames[x]),
		readFailed: "the read index was not reached",
	}[why]
	rec.Note(omNames[x], "answers with %s: %s", exceptionNames[why], text)
	rec.Message(omNames[x], "client", exceptionNames[why])
}

func recordRestart(x, flushed int8, n *raft.Node, rec *engine.Recorder) {
	switch {
	case rec == nil:
		return
	case flushed == 0:
		rec.Log(omNames[x], engine.Info, "OzoneManagerStateMachine", "TransactionInfo not found in OM DB.")
		return
	}
	const format = "LastAppliedIndex is set from TransactionInfo from OM DB as (t:%d, i:%d)"
	rec.Log(omNames[x], engine.Info, "OzoneManagerStateMachine", format, n.At(flushed).Term, flushed)
}

// serviceLogs has the class of each service, and the line that a run logs first.
var serviceLogs = [...]struct{ class, line string }{
	keyDeleting:         {"KeyDeletingService", "Running KeyDeletingService for active object store, …"},
	snapshotKeyDeleting: {"KeyDeletingService", "Running KeyDeletingService for snapshot : …, …"},
	openKeyCleanup:      {"OpenKeyCleanupService", "Running OpenKeyCleanupService"},
}

func (m *model) recordServiceStart(x int8, rec *engine.Recorder) {
	if rec != nil {
		rec.Log(omNames[x], engine.Debug, serviceLogs[m.service].class, "%s", serviceLogs[m.service].line)
	}
}

func (m *model) recordServiceRequest(x int8, rec *engine.Recorder) {
	rec.Message(serviceLogs[m.service].class, omNames[x], "submitRequest")
}

func recordRequest(x int8, rec *engine.Recorder) { rec.Message("client", omNames[x], "submitRequest") }

func recordAcknowledgement(x int8, rec *engine.Recorder) { rec.Message(omNames[x], "client", "OK") }

func recordAnswer(x int8, rec *engine.Recorder) { rec.Message(omNames[x], "client", "answer") }

func recordAppend(leader, follower int8, rec *engine.Recorder) {
	rec.Message(omNames[leader], omNames[follower], "appendEntries")
}

func recordHeartbeat(leader, follower int8, rec *engine.Recorder) {
	rec.Message(omNames[leader], omNames[follower], "heartbeat")
}

func recordReadIndexCall(follower, leader int8, rec *engine.Recorder) {
	rec.Message(omNames[follower], omNames[leader], "readIndex")
}

package hdds16832

import "interleave/engine"

// The functions here record the messages and log lines of an event. The lines are those of Ozone's and
// Ratis' source, with … for an id, a path or a time that the model lacks. rec is nil during a search.

func (m *model) recordNotification(s *state, l, f int8, rec *engine.Recorder) {
	if rec == nil {
		return
	}
	leader := &s.ring[l]
	follower := &s.ring[f]
	first := m.logIndex(leader, leader.Purged) + 1
	next := m.logIndex(leader, s.ring.Match(l, f)) + 1
	last := m.logIndex(follower, follower.Last)
	rec.Message(omKeys[l], omKeys[f], "installSnapshot")
	rec.Log(omKeys[l], engine.Info, "GrpcLogAppender", "%s@…->%s…: notifyInstallSnapshot with firstAvailable=(t:%d, i:%d), followerNextIndex=%d …", omTitles[l], omTitles[f], leader.Term, first, next)
	if s.oms[f].install.Collects(&m.rules[f]) {
		return
	}
	const received = "%s@…: Received notification to install snapshot at index %d"
	rec.Log(omKeys[f], engine.Info, "SnapshotInstallationHandler", received, omTitles[f], first)
	if s.ring.Installed(l, f) {
		rec.Log(omKeys[f], engine.Info, "SnapshotInstallationHandler", "%s@…: InstallSnapshot notification result: ALREADY_INSTALLED, current snapshot index: %d", omTitles[f], m.logIndex(follower, follower.Snapshot))
		return
	}
	rec.Log(omKeys[f], engine.Info, "SnapshotInstallationHandler", "%s@…: notifyInstallSnapshot: nextIndex is %d but the leader's first available index is %d.", omTitles[f], last+1, first)
	rec.Log(omKeys[f], engine.Info, "OzoneManagerStateMachine", "Received install snapshot notification from OM leader: %s with term index: (t:%d, i:%d)", omTitles[l], leader.Term, first)
}

func recordDownloadStart(x, from int8, rec *engine.Recorder) {
	if rec == nil {
		return
	}
	rec.Log(omKeys[x], engine.Info, "RDBSnapshotProvider", "Prepare to download the snapshot from leader OM %s and reloading state from the snapshot.", omTitles[from])
}

func (m *model) recordDownloadEnd(s *state, x, from, index int8, rec *engine.Recorder) {
	if rec == nil {
		return
	}
	n := &s.ring[from]
	rec.Message(omKeys[from], omKeys[x], "checkpoint")
	const format = "Install Checkpoint is finished with Term: %d and Index: %d. Spend … ms."
	rec.Log(omKeys[x], engine.Info, "OzoneManager", format, n.At(index).Term, m.logIndex(n, index))
}

func (m *model) recordInstalled(s *state, l, x int8, rec *engine.Recorder) {
	if rec == nil {
		return
	}
	n := &s.ring[x]
	rec.Message(omKeys[l], omKeys[x], "installSnapshot")
	rec.Log(omKeys[x], engine.Info, "SnapshotInstallationHandler", "%s@…: InstallSnapshot notification result: SNAPSHOT_INSTALLED, at index: (t:%d, i:%d)", omTitles[x], n.At(n.Snapshot).Term, m.logIndex(n, n.Snapshot))
}

func recordBootstrap(x, l int8, rec *engine.Recorder) { rec.Message(omKeys[x], omKeys[l], "bootstrap") }

func recordDecommission(x, l int8, rec *engine.Recorder) {
	if rec != nil { // building the text allocates, which would slow a search
		rec.Message("client", omKeys[l], "decommission "+omTitles[x])
	}
}

func recordWrite(l int8, rec *engine.Recorder) { rec.Message("client", omKeys[l], "write") }

func recordAppend(l, f int8, rec *engine.Recorder) {
	rec.Message(omKeys[l], omKeys[f], "appendEntries")
}

func recordHeartbeat(l, f int8, rec *engine.Recorder) { rec.Message(omKeys[l], omKeys[f], "heartbeat") }

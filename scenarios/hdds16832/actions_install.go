package hdds16832

import (
	"interleave/engine"
	"interleave/engine/ozone/raft"
)

// installActions returns the steps of a checkpoint install. A notification queues it. The download
// then succeeds, and the next notification completes the install. Or it fails, and the leader tries again.
func (m *model) installActions() []action {
	return []action{
		{Name: "notify", Key: "n", Group: engine.GroupLog, Fair: true, Each: engine.Pairs(omArgs),
			Ozone: "SnapshotInstallationHandler.notifyStateMachineToInstallSnapshot", Unless: m.blocksNotifyInstall, Do: m.notifyInstall},
		{Name: "install", Key: "in", Group: engine.GroupApply, Fair: true, Each: argsForEachOM(),
			Ozone: "OzoneManager.installSnapshotFromLeader", Unless: m.blocksInstallFromLeader, Do: m.installFromLeader},
		{Name: "install-failed", Key: "if", Group: engine.GroupApply, Fair: true, Each: argsForEachOM(),
			Ozone: "SnapshotInstallationHandler.notifyStateMachineToInstallSnapshot", Unless: m.blocksClearFailedInstall, Do: m.clearFailedInstall},
		{Name: "reload", Key: "rl", Group: engine.GroupApply, Fair: true, Each: argsForEachOM(),
			Ozone: "ServerState.reloadStateMachine", Unless: m.blocksCompleteInstall, Do: m.completeInstall},
	}
}

// blocksNotifyInstall requires that leader at[0] has purged an entry which follower at[1] needs, and
// that no install is under way there.
func (m *model) blocksNotifyInstall(s *state, at engine.At) engine.Reason {
	l := at[0]
	f := at[1]
	if why := s.blocksCall(l, f); !why.Well() {
		return why
	}
	if why := s.ring.BlocksNotify(l, f, m.previousEntry(s, l)); !why.Well() {
		return why
	}
	return s.oms[f].install.BlocksNotified()
}

// notifyInstall is SnapshotInstallationHandler.notifyStateMachineToInstallSnapshot. It queues an
// install, unless the follower answers with the result of its last one, or with ALREADY_INSTALLED. The
// notification also has the leader's members, which the follower applies without a log entry. It does so
// even if its log has them: installSnapshotImpl discards that configuration before it compares.
func (m *model) notifyInstall(s *state, at engine.At, rec *engine.Recorder) {
	l := at[0]
	f := at[1]
	s.ring.Notify(l, f)
	s.oms[f].members.Update(&m.rules[f], s.ring[l].Members(), s.config, rec)
	m.recordNotification(s, l, f, rec)
	install := &s.oms[f].install
	if install.Collects(&m.rules[f]) {
		install.Collect(&m.rules[f], rec)
		return // SNAPSHOT_UNAVAILABLE
	}
	if s.ring.Installed(l, f) {
		return // ALREADY_INSTALLED
	}
	install.Begin(l)
}

// blocksInstallFromLeader requires an install that is queued.
func (m *model) blocksInstallFromLeader(s *state, at engine.At) engine.Reason {
	if why := s.blocksUnlessUp(at[0]); !why.Well() {
		return why
	}
	return s.oms[at[0]].install.BlocksRun()
}

// installFromLeader is OzoneManager.installSnapshotFromLeader. [ha.Install.Download] looks the leader
// up in the snapshot provider, and throws a NullPointerException if it is missing there.
//
// Otherwise the leader's checkpoint replaces the database. It is always ahead of that: a leader notifies
// only an OM that lacks entries, and such an OM gets none while it waits.
func (m *model) installFromLeader(s *state, at engine.At, rec *engine.Recorder) {
	x := at[0]
	o := &s.oms[x]
	from := o.install.From
	leaderServes := s.oms[from].process == up && s.areConnected(x, from) && s.ring[from].Role == raft.Leader
	recordDownloadStart(x, from, rec)
	if !o.install.Download(&m.rules[x], &o.members, leaderServes, rec) {
		return
	}
	index := s.oms[from].flushed
	o.applied = index
	o.flushed = index
	o.install.Take(index)
	m.recordDownloadEnd(s, x, from, index, rec)
}

// blocksClearFailedInstall requires an install that has ended in an exception.
func (m *model) blocksClearFailedInstall(s *state, at engine.At) engine.Reason {
	if why := s.blocksUnlessUp(at[0]); !why.Well() {
		return why
	}
	return s.oms[at[0]].install.BlocksClear()
}

// clearFailedInstall is what SnapshotInstallationHandler.notifyStateMachineToInstallSnapshot does with
// the exception. It logs it and forgets the install, so the leader notifies again. Nothing else changes.
func (m *model) clearFailedInstall(s *state, at engine.At, rec *engine.Recorder) {
	s.oms[at[0]].install.Clear(&m.rules[at[0]], rec)
}

// blocksCompleteInstall requires a downloaded checkpoint, and a leader that would notify the OM, since
// only a notification completes an install. A leader that has all the entries sends none, and the OM
// rejects its entries meanwhile (RaftServerImpl.checkInconsistentAppendEntries). That is limit-waiting.
func (m *model) blocksCompleteInstall(s *state, at engine.At) engine.Reason {
	if why := s.blocksUnlessUp(at[0]); !why.Well() {
		return why
	}
	if why := s.oms[at[0]].install.BlocksFinish(); !why.Well() {
		return why
	}
	l := s.leader()
	switch {
	case l < 0:
		return engine.Because("there is no leader to notify it")
	case l == at[0]:
		return engine.Because("{0:om} is the leader", int(l))
	}
	if why := s.blocksCall(l, at[0]); !why.Well() {
		return why
	}
	return s.ring.BlocksNotify(l, at[0], m.previousEntry(s, l))
}

// completeInstall is ServerState.reloadStateMachine. The OM's log now begins after the checkpoint.
func (m *model) completeInstall(s *state, at engine.At, rec *engine.Recorder) {
	x := at[0]
	l := s.leader()
	o := &s.oms[x]
	s.ring.Notify(l, x)
	s.ring.Reset(x, o.install.Index)
	o.noteConfsThrough(&s.ring[x], o.install.Index)
	o.install.Finish()
	m.recordInstalled(s, l, x, rec)
}

// noteConfsThrough counts the configuration entries up to an index as applied, because the OM's
// database includes them.
func (o *ozoneManager) noteConfsThrough(n *raft.Node, index int8) {
	for i := o.lastConfApplied + 1; i <= index; i++ {
		if n.At(i).Conf() {
			o.lastConfApplied = i
		}
	}
}

// waitsInVain reports whether OM x is stuck in an install: it rejects entries until it gets a notification, but
// leader l does not send any.
func (m *model) waitsInVain(s *state, l, x int8) bool {
	return x != l && s.oms[x].install.Busy(&m.rules[x]) && !s.ring.BlocksNotify(l, x, m.previousEntry(s, l)).Well()
}

package hdds16832

import (
	"interleave/engine"
	"interleave/engine/ozone/raft"
)

func (m *model) blocksSnapshot(s *state, at engine.At) engine.Reason {
	x := at[0]
	if why := s.blocksWork(x); !why.Well() {
		return why
	}
	n, o := &s.ring[x], &s.oms[x]
	if why := s.ring.BlocksLead(x); !why.Well() {
		return why
	}
	if why := s.blocksWhileChanging(); !why.Well() {
		return why
	}
	if since := m.index(n, o.applied) - m.index(n, n.Snapshot); since < m.threshold {
		return engine.Because("only {0|entry|entries} since the last Ratis snapshot, and the threshold is {1}", since, m.threshold)
	}
	return engine.Reason{}
}

// snapshot brings the database to what is applied and purges the log, if the
// purge gap is reached.
func (m *model) snapshot(s *state, at engine.At, _ *engine.Recorder) {
	x := at[0]
	through := m.purges(s, x)
	s.oms[x].database = s.oms[x].applied
	s.ring[x].Snap(s.oms[x].applied)
	if through > 0 {
		s.ring[x].Purge(through)
	}
}

// purges is through which entry a snapshot now would purge; 0: not at all.
func (m *model) purges(s *state, x int8) int8 {
	n := &s.ring[x]
	through := s.oms[x].applied
	for i := range s.ring {
		if m.minCommit && n.Members().Has(int8(i)) {
			through = min(through, s.ring[i].Commit)
		}
	}
	if m.index(n, through)-m.index(n, n.Purged) < m.gap {
		return 0
	}
	return through
}

func (m *model) blocksNotify(s *state, at engine.At) engine.Reason {
	l, f := at[0], at[1]
	if why := s.blocksCall(l, f); !why.Well() {
		return why
	}
	if why := s.ring.BlocksNotify(l, f, m.previous(s, l)); !why.Well() {
		return why
	}
	return s.oms[f].install.BlocksNotified()
}

// waitsInVain reports whether an OM rejects entries until a notification that the leader does not send.
func (m *model) waitsInVain(s *state, l, x int8) bool {
	return x != l && s.oms[x].install.Busy(&m.rules[x]) && !s.ring.BlocksNotify(l, x, m.previous(s, l)).Well()
}

// notify begins an install, or hears that the last one has come to nothing, or
// that none is needed. The notification has the leader's ring: if it is another
// one than that of the follower, it is applied without a log entry.
func (m *model) notify(s *state, at engine.At, rec *engine.Recorder) {
	l, f := at[0], at[1]
	s.ring.Notify(l, f)
	if ring := s.ring[l].Members(); ring != s.ring[f].Members() {
		s.oms[f].members.Update(&m.rules[f], ring, s.config, rec)
	}
	if rec != nil {
		m.tellNotify(s, l, f, rec)
	}
	switch i := &s.oms[f].install; {
	case i.Collects(&m.rules[f]):
		i.Collect(&m.rules[f], rec)
	case !s.ring.Installed(l, f):
		i.Begin(l)
	}
}

func (m *model) blocksInstall(s *state, at engine.At) engine.Reason {
	if why := s.blocksWork(at[0]); !why.Well() {
		return why
	}
	return s.oms[at[0]].install.BlocksRun()
}

// install runs OzoneManager.installSnapshotFromLeader: the checkpoint of the OM that has
// notified takes the place of the database. It is always ahead of it: a leader notifies
// only an OM that lacks entries, and such an OM gets none while it waits.
func (m *model) install(s *state, at engine.At, rec *engine.Recorder) {
	x := at[0]
	o := &s.oms[x]
	from := o.install.From
	serves := s.oms[from].process == up && s.linked(x, from) && s.ring[from].Role == raft.Leader
	if rec != nil {
		tellInstall(x, from, rec)
	}
	if !o.install.Download(&m.rules[x], &o.members, serves, rec) {
		return
	}
	index := s.oms[from].database
	o.applied, o.database = index, index
	o.install.Take(index)
	if rec != nil {
		m.tellInstalled(s, x, from, index, rec)
	}
}

func (m *model) blocksFailed(s *state, at engine.At) engine.Reason {
	if why := s.blocksWork(at[0]); !why.Well() {
		return why
	}
	return s.oms[at[0]].install.BlocksClear()
}

func (m *model) failed(s *state, at engine.At, rec *engine.Recorder) {
	s.oms[at[0]].install.Clear(&m.rules[at[0]], rec)
}

// blocksReload: it is a leader's next notification that completes an install. A
// leader that has all that the OM needs sends none, and the OM takes no entry
// from it: the download waits (RaftServerImpl.checkInconsistentAppendEntries).
func (m *model) blocksReload(s *state, at engine.At) engine.Reason {
	if why := s.blocksWork(at[0]); !why.Well() {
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
	if why := s.blocksCall(l, at[0]); !why.Well() || m.rules[at[0]].Hasty {
		return why
	}
	return s.ring.BlocksNotify(l, at[0], m.previous(s, l))
}

func (m *model) reload(s *state, at engine.At, rec *engine.Recorder) {
	x, l := at[0], s.leader()
	o := &s.oms[x]
	s.ring.Notify(l, x)
	s.ring.Reset(x, o.install.Index)
	o.saw(&s.ring[x], o.install.Index)
	o.install.Finish()
	if rec == nil {
		return
	}
	rec.Message(omNames[l], omNames[x], "installSnapshot")
	rec.Log(omNames[x], engine.Info, "SnapshotInstallationHandler", "%s@…: InstallSnapshot notification result: SNAPSHOT_INSTALLED, at index: (t:%d, i:%d)", omTitles[x], s.ring[x].At(s.ring[x].Snapshot).Term, m.index(&s.ring[x], s.ring[x].Snapshot))
}

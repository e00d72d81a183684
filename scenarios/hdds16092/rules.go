package hdds16092

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
)

// blocksWork is the reason common to what an OM does by itself.
func (o *member) blocksWork(x int8) engine.Reason {
	switch o.phase {
	case down:
		return engine.Because("om{0} is down", int(x)+1)
	case terminated:
		return engine.Because("om{0} has terminated", int(x)+1)
	}
	return engine.Reason{}
}

// of makes a guard of one that Recorded has.
func (m *model) of(blocks func(*om.Recorded, *om.Flow) engine.Reason) func(*state, engine.At) engine.Reason {
	return func(s *state, at engine.At) engine.Reason {
		o := &s.oms[at[0]]
		if why := o.blocksWork(at[0]); !why.Well() {
			return why
		}
		return blocks(&o.Recorded, &m.flows[at[0]])
	}
}

// blocksApply: the thread that hands out entries takes the snapshots, too, and first
// waits until what it has handed out is executed.
func (m *model) blocksApply(s *state, at engine.At) engine.Reason {
	o := &s.oms[at[0]]
	if why := o.blocksWork(at[0]); !why.Well() {
		return why
	}
	switch {
	case o.Taking:
		return engine.Because("om{0} is taking a Ratis snapshot", int(at[0])+1)
	case o.Handed == m.last():
		return engine.Because("om{0} has applied the whole log", int(at[0])+1)
	case o.gone && !s.leads():
		return engine.Because("om{0} waits for a leader, and the two other OMs are down", int(at[0])+1)
	}
	return engine.Reason{}
}

// leads reports whether the OMs can have a leader: more than half of them must run. An
// OM that starts again learns from the leader which entries are committed.
func (s *state) leads() bool {
	running := 0
	for x := range s.oms {
		if p := s.oms[x].phase; p == up || p == stopping {
			running++
		}
	}
	return 2*running > oms
}

// apply takes the next entry. A transaction is handed out and executed in one event.
func (m *model) apply(s *state, at engine.At, r *engine.Recorder) {
	x := at[0]
	o := &s.oms[x]
	i := o.Handed + 1
	if m.node.At(i).Conf() {
		o.Conf()
	} else {
		o.Hand()
		o.Execute(&m.node)
		a := o.seen.run(i, m.requests[i-1])
		m.tellApplied(x, i, a, r)
		if a == failed {
			o.lose(terminated)
			return
		}
		o.answers[i] = a
	}
	if !m.whole(x) && o.Executed > o.Flushed {
		o.commit()
		o.Advance(&m.flows[x])
	}
}

// commit writes all that is executed to RocksDB, as one batch.
func (o *member) commit() {
	o.Commit()
	o.rows = o.seen
}

func (m *model) take(s *state, at engine.At, _ *engine.Recorder) {
	o := &s.oms[at[0]]
	o.Take(m.rule(o, at[0]))
}

func (m *model) write(s *state, at engine.At, r *engine.Recorder) {
	o := &s.oms[at[0]]
	applied, notified := o.Applied, o.Notified
	read := o.Read
	o.Write(m.rule(o, at[0]))
	if read == om.Kept || m.rule(o, at[0]) == om.SnapshotOrdered {
		read = o.Index
	}
	m.tellSnapshot(at[0], applied, notified, o.Skipped, read, r)
}

// blocksStop: Ratis first applies all that is committed.
func (m *model) blocksStop(s *state, at engine.At) engine.Reason {
	o := &s.oms[at[0]]
	if why := m.blocksCrash(s, at); !why.Well() {
		return why
	}
	switch {
	case o.Taking:
		return engine.Because("om{0} is taking a Ratis snapshot", int(at[0])+1)
	case o.Handed < m.last():
		return engine.Because("om{0} stops only after it has applied the last entry", int(at[0])+1)
	}
	return engine.Reason{}
}

// stop begins to stop an OM: Ratis takes a last snapshot, if it has handed out
// anything since the one before.
func (m *model) stop(s *state, at engine.At, r *engine.Recorder) {
	o := &s.oms[at[0]]
	o.phase, o.gone = stopping, true
	if o.Behind() {
		r.Note(omArgs[at[0]].Name, "the last Ratis snapshot would have to wait, and fails: OzoneManager is already stopped")
	}
	if o.lastSnapshot() {
		m.take(s, at, r)
	}
}

// lastSnapshot reports whether a snapshot is taken on the way down. One that would
// have to wait is refused (OzoneManagerStateMachine.takeSnapshot).
func (o *member) lastSnapshot() bool { return !o.Behind() && o.Handed > o.Taken }

// blocksEnd: the process waits for its snapshot, and for the batch that the flush
// thread is at. It does not wait for batches that have not begun.
func (m *model) blocksEnd(s *state, at engine.At) engine.Reason {
	o := &s.oms[at[0]]
	switch {
	case o.phase != stopping:
		return engine.Because("om{0} is not stopping", int(at[0])+1)
	case o.Taking:
		return engine.Because("om{0} must first finish its Ratis snapshot", int(at[0])+1)
	case o.Applied < o.Flushed:
		return engine.Because("om{0} must first advance its applied index to {1}", int(at[0])+1, int(o.Flushed))
	}
	return engine.Reason{}
}

// end is the end of an OM that was stopped.
func (m *model) end(s *state, at engine.At, _ *engine.Recorder) { s.oms[at[0]].lose(down) }

// lose ends the process of an OM. RocksDB stays, and so do the answers to entries that the OM will
// not run again.
func (o *member) lose(how phase) {
	o.Stop()
	o.phase, o.seen = how, o.rows
	for i := o.Index + 1; i <= maxLog; i++ {
		o.answers[i] = noAnswer
	}
}

// blocksCrash: here an OM goes down from outside once.
func (m *model) blocksCrash(s *state, at engine.At) engine.Reason {
	o := &s.oms[at[0]]
	if why := o.blocksWork(at[0]); !why.Well() {
		return why
	}
	if o.gone {
		return engine.Because("om{0} stops only once in this run", int(at[0])+1)
	}
	return engine.Reason{}
}

func (m *model) crash(s *state, at engine.At, _ *engine.Recorder) {
	s.oms[at[0]].gone = true
	s.oms[at[0]].lose(down)
}

func (m *model) blocksRestart(s *state, at engine.At) engine.Reason {
	if p := s.oms[at[0]].phase; p == up || p == stopping {
		return engine.Because("om{0} is running", int(at[0])+1)
	}
	return engine.Reason{}
}

// restart starts an OM. It goes on after the entry that its database names.
func (m *model) restart(s *state, at engine.At, r *engine.Recorder) {
	o := &s.oms[at[0]]
	o.phase = up
	m.tellRestarted(at[0], o.Index, r)
}

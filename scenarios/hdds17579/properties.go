package hdds17579

import (
	"fmt"
	"math/bits"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
)

var freshTitles = [om.Modes]string{
	"A read without a hint from a leader sees every acknowledged write",
	"A default read sees every acknowledged write",
	"A leader-only read sees every acknowledged write",
	"An allow-follower read from a leader sees every acknowledged write",
	"A local-lease read from a leader sees every acknowledged write",
}

// properties returns the rules. A read mode or a service that the setup does not use has none.
func (m *model) properties() []engine.Property[state] {
	var all []engine.Property[state]
	reads := false
	for mode, on := range m.modes {
		if on {
			reads = true
			all = append(all, engine.Always("fresh-"+modeNames[mode], freshTitles[mode], m.staleAt(om.Mode(mode))))
		}
	}
	if m.options.Linearizable && (m.modes[om.NoHint] || m.modes[om.AllowFollower]) {
		all = append(all, engine.Always("fresh-follower", "A read from a follower sees every acknowledged write", m.staleFollower))
	}
	all = append(all,
		engine.Always("ready-means-applied", "A ready leader has applied all writes of earlier terms", m.hasty),
		m.flushedBeforeReady())
	if m.service.on {
		all = append(all,
			engine.Always("service-gate", "A background service starts with all writes of earlier terms", m.earlyRun),
			engine.Always("service-run", "A background service never acts on stale state", m.staleRun))
	}
	all = append(all,
		engine.Always("write-admission", "A new write sees all writes of earlier terms", m.admitted),
		engine.Always("idle-leader-ready", "A leader that has flushed everything is ready", m.idleNotReady),
		engine.AlwaysEventually("becomes-ready", "A leader becomes ready, unless an OM is down, cut off or held up", m.notReadyYet))
	if reads {
		all = append(all,
			engine.AlwaysEventually("read-answered", "A read gets an answer, unless there is no leader or an OM is down, cut off or held up", m.unanswered),
			engine.Reachable("fresh-answer", "A read can find an acknowledged write", m.nothingFound))
	}
	return append(all, engine.Reachable("second-leader-ready", "A second leader can become ready", m.noSecond))
}

// flushedBeforeReady: with the patch, READY also means that all earlier writes are flushed.
func (m *model) flushedBeforeReady() engine.Property[state] {
	p := engine.Always("ready-means-flushed", "A ready leader has flushed all writes of earlier terms", m.unflushed)
	p.Unpromised = !slices.ContainsFunc(m.code[:], func(v om.Readiness) bool { return v.NeedsTerm })
	return p
}

// staleAt: an answer of a mode lacks a write that was acknowledged before the
// read arrived, at an OM that was a leader then.
func (m *model) staleAt(mode om.Mode) func(*state) engine.Reason {
	return func(s *state) engine.Reason {
		if r := &s.client.read; r.phase == answered && r.asked > 0 && r.leader && r.mode == mode {
			return m.lacks(s)
		}
		return engine.Reason{}
	}
}

func (m *model) staleFollower(s *state) engine.Reason {
	if r := &s.client.read; r.phase == answered && r.asked > 0 && !r.leader {
		return m.lacks(s)
	}
	return engine.Reason{}
}

// lacks names the answers about all keys that were not found.
func (m *model) lacks(s *state) engine.Reason {
	r := &s.client.read
	missed := m.answeredWrites(s, r, r.found, r.asked)
	from, to := bits.TrailingZeros16(missed), bits.Len16(missed)-1
	cells := from*raft.MaxLog + to
	if r.locked != 0 {
		cells += raft.MaxLog * raft.MaxLog
	}
	text := "Stale read: {0:om} returns KEY_NOT_FOUND for the acknowledged writes w{2} to w{3} @ {1:answers} {0:om}/executed"
	switch count := bits.OnesCount16(missed); {
	case count <= 1:
		text = "Stale read: {0:om} returns KEY_NOT_FOUND for the acknowledged write w{2} @ {1:answers} {0:om}/executed"
	case count == 2:
		text = "Stale read: {0:om} returns KEY_NOT_FOUND for the acknowledged writes w{2} and w{3} @ {1:answers} {0:om}/executed"
	case r.locked != 0:
		text = "Stale read: {0:om} returns KEY_NOT_FOUND for every second acknowledged write from w{2} to w{3} @ {1:answers} {0:om}/executed"
	}
	return engine.Because(text, int(r.om), cells, from, to)
}

// answers are the cells of answers about several keys: those from write i to write k are at
// i*raft.MaxLog + k. The second half has only the keys that share the bucket of write i.
var answers = func() []string {
	const half = raft.MaxLog * raft.MaxLog
	all := make([]string, 2*half)
	for stride := 1; stride <= 2; stride++ {
		for i := 1; i < raft.MaxLog; i++ {
			cells := ""
			for k := i; k < raft.MaxLog; k += stride {
				cells += fmt.Sprintf("client/answer/w%d ", k)
				all[(stride-1)*half+i*raft.MaxLog+k] = cells
			}
		}
	}
	return all
}()

// earlierWritesAfter counts the writes of earlier terms that follow an index in a leader's log.
func (s *state) earlierWritesAfter(x, index int8) int {
	return s.ring[x].Between(index, s.ring[x].StartIndex())
}

func (m *model) hasty(s *state) engine.Reason {
	for i := range s.oms {
		x := int8(i)
		if m.whole.Has(x) && m.status(s, x) == om.LeaderReady && !m.caughtUp(s, x) {
			return engine.Because("{0:om} reports that it is ready, but has not applied {1|write|writes} of earlier terms @ {0:om}/status {0:om}/executed", i, s.earlierWritesAfter(x, s.oms[x].Executed))
		}
	}
	return engine.Reason{}
}

func (m *model) unflushed(s *state) engine.Reason {
	for i := range s.oms {
		x := int8(i)
		n := &s.ring[x]
		if m.whole.Has(x) && m.status(s, x) == om.LeaderReady && s.oms[x].Flushed < n.Transaction(n.StartIndex()) {
			return engine.Because("{0:om} reports that it is ready, but has not flushed {1|write|writes} of earlier terms @ {0:om}/status {0:om}/flushed", i, s.earlierWritesAfter(x, s.oms[x].Flushed))
		}
	}
	return engine.Reason{}
}

func (m *model) earlyRun(s *state) engine.Reason {
	if r := &s.service; r.early {
		return engine.Because("A background service started on {0:om} before it had applied the writes of earlier terms @ {0:om}/service", int(r.om)-1)
	}
	return engine.Reason{}
}

func (m *model) staleRun(s *state) engine.Reason {
	if r := &s.service; r.stale {
		return engine.Because("A background service on {0:om} has submitted a request that is based on stale state @ {0:om}/service", int(r.om)-1)
	}
	return engine.Reason{}
}

func (m *model) admitted(s *state) engine.Reason {
	c := &s.client
	switch {
	case c.lacked > 0 && c.refused > 0:
		return engine.Because("The new leader returns BUCKET_NOT_FOUND for a bucket whose creation was acknowledged @ client/write/2")
	case c.lacked > 0 && c.layout:
		return engine.Because("The new leader built a key for the layout of the old bucket, which no longer exists @ client/layout")
	case c.lacked > 0:
		return engine.Because("The new leader accepted a write before it had applied those of earlier terms @ client/write/2")
	}
	return engine.Reason{}
}

func (m *model) idleNotReady(s *state) engine.Reason {
	for x := range int8(oms) {
		if m.isIdleNotReady(s, x) {
			return engine.Because("{0:om} has flushed everything, but still reports that it is not ready @ {0:om}/status {0:om}/applied", int(x))
		}
	}
	return engine.Reason{}
}

// isIdleNotReady reports whether a leader has reached its startup entry and flushed everything, and is not ready.
func (m *model) isIdleNotReady(s *state, x int8) bool {
	o, n := s.of(x)
	return n.Role == raft.Leader && o.Handed >= n.StartIndex() && n.Between(o.Flushed, o.Handed) == 0 && m.status(s, x) != om.LeaderReady
}

// notReadyYet does not count a leader that is down, cut off, paused or stalled.
func (m *model) notReadyYet(s *state) engine.Reason {
	l := s.leader()
	if l < 0 || m.held(s) || m.status(s, l) == om.LeaderReady {
		return engine.Reason{}
	}
	return engine.Because("{0:om} is the leader, but not ready ~ {0:om} never becomes ready @ {0:om}/status", int(l))
}

// held reports whether an OM is down, cut off, paused or stalled.
func (m *model) held(s *state) bool {
	if s.cut != 0 {
		return true
	}
	for i := range s.oms {
		if o := &s.oms[i]; o.down || o.paused || o.stalled != 0 {
			return true
		}
	}
	return false
}

// unanswered: the client waits, or must ask again. It does not count while there is no leader.
func (m *model) unanswered(s *state) engine.Reason {
	r := &s.client.read
	if r.phase == idle || r.phase == answered || m.held(s) || s.leader() < 0 {
		return engine.Reason{}
	}
	return engine.Because("The client has no answer from {0:om} ~ The client never gets an answer from {0:om} @ client/read", int(r.om))
}

func (m *model) nothingFound(s *state) engine.Reason {
	if r := &s.client.read; r.phase == answered && r.asked == 0 {
		for i := r.found; i > 1; i-- {
			if s.client.acked&(1<<i) != 0 && (r.locked == 0 || m.answeredWrites(s, r, i-1, i) != 0) {
				return engine.Reason{}
			}
		}
	}
	return engine.Because("no read has found an acknowledged write yet")
}

func (m *model) noSecond(s *state) engine.Reason {
	for i := range s.oms {
		if x := int8(i); m.whole.Has(x) && s.ring[x].Term > 1 && m.status(s, x) == om.LeaderReady {
			return engine.Reason{}
		}
	}
	return engine.Because("no later leader is ready yet")
}

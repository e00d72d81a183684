package hdds16804

import (
	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// properties returns the rules. Some exist only if time passes, or if SCM sends reconcile commands.
func (m *model) properties() []engine.Property[state] {
	all := []engine.Property[state]{
		engine.Always("no-lost-command", "No command of the current leader is lost, unless a deadline passes", m.lostCommand),
		engine.Always("one-at-a-time", "No two equal tasks run at once", m.overlap),
		engine.Always("no-stale-start", "No task starts whose term is known to be old", m.staleStart),
	}
	if m.time {
		all = append(all, engine.Always("no-expired-loss", "No command is lost as the duplicate of an expired task", m.expiredLoss))
	}
	if m.allows(datanode.Reconcile) {
		all = append(all, engine.AlwaysEventually("processed-in-the-end", "Every reconciliation that the current leader requests runs", m.unprocessed))
	}
	if m.managed() {
		all = append(all, engine.AlwaysEventually("repaired-in-the-end", "Every replication and reconstruction runs, if SCM can repeat a lost command", m.unrepaired))
	}
	return append(all, engine.Reachable("all-processed", "All commands can be carried out", m.notAll))
}

// current reports whether a datanode takes the term of an entry for the
// leader's.
func (s *state) current(e *entry) bool { return e.node > 0 && e.term == s.nodes[e.node-1].Term }

func (e *entry) because(text string, fifth int) engine.Reason {
	return engine.Because(text, int(e.node), int(e.container), int(e.work), int(e.term), fifth)
}

// lostCommand fails if a datanode has nothing left to do, and nothing served a command of its
// current term: neither it nor an equal task ran. One that expired by its own
// deadline is not counted, nor one that was lost with an equal task of its own
// term that expired.
func (m *model) lostCommand(s *state) engine.Reason {
	for i := range s.sent {
		e := &s.sent[i]
		if s.current(e) && e.marks == 0 && s.nodes[e.node-1].Idle() {
			return s.sent.never(e)
		}
	}
	return engine.Reason{}
}

// never says that a datanode did not run a command, however often SCM sent it.
func (l *requests) never(e *entry) engine.Reason {
	times := 0
	for i := range l {
		if l[i].same(e) {
			times += int(l[i].sent)
		}
	}
	const cells = " @ d{0}/task/{2:work}/c{1} d{0}/lost"
	switch {
	case l.done(e):
		return e.because("d{0} lost the command of term {3} for {2:kind} of c{1}, and has nothing left to do"+cells, 0)
	case times == 1:
		return e.because("SCM requested {2:kind} of c{1}, and d{0} never ran it"+cells, 0)
	case times == 2:
		return e.because("SCM requested {2:kind} of c{1} twice, and d{0} never ran it"+cells, 0)
	}
	return e.because("SCM requested {2:kind} of c{1} {4} times, and d{0} never ran it"+cells, times)
}

// overlap: two threads do the same work.
func (m *model) overlap(s *state) engine.Reason {
	for n := range m.nodes {
		running := s.nodes[n].In(datanode.Running)
		for i := 1; i < len(running); i++ {
			for j := range i {
				a, b := &running[j], &running[i]
				if a.Container == b.Container && a.Kind.Work() == b.Kind.Work() {
					if a.Kind.Work() == datanode.Reconcile {
						return engine.Because("d{0} runs two reconciliations of c{1} at the same time @ d{0}/running", n+1, int(a.Container))
					}
					return engine.Because("d{0} runs two equal tasks for c{1} at the same time @ d{0}/running", n+1, int(a.Container))
				}
			}
		}
	}
	return engine.Reason{}
}

// staleStart: a task was started that a deposed leader has sent.
func (m *model) staleStart(s *state) engine.Reason {
	for n := range m.nodes {
		for _, c := range s.nodes[n].In(datanode.Running) {
			if c.Has(datanode.Deposed) {
				return engine.Because("d{0} has started a task of term {1}, although it knew a newer term @ d{0}/running d{0}/term", n+1, int(c.Term))
			}
		}
	}
	return engine.Reason{}
}

// expiredLoss: a command with time left was dropped because it equalled a task
// of its own term, and that task expired.
func (m *model) expiredLoss(s *state) engine.Reason {
	for i := range s.sent {
		e := &s.sent[i]
		if s.current(e) && e.has(lostInTime) && !e.has(served) {
			return e.because("d{0} lost a command for c{1} as the duplicate of a queued task whose deadline had passed @ d{0}/task/{2:work}/c{1} d{0}/lost", 0)
		}
	}
	return engine.Reason{}
}

// unprocessed: a reconcile command of the current term is not served yet. An
// administrator may ask again, but nobody owes that.
func (m *model) unprocessed(s *state) engine.Reason {
	for i := range s.sent {
		e := &s.sent[i]
		if s.current(e) && e.work == datanode.Reconcile && !e.has(served) {
			return e.because("d{0} has not run the command to reconcile c{1} ~ d{0} never runs the command of term {3} to reconcile c{1} @ d{0}/task/{2:work}/c{1}", 0)
		}
	}
	return engine.Reason{}
}

// unrepaired: the work that the ReplicationManager has asked for is not done,
// and it can ask again, or has asked for the last time and the datanode owes the
// work. That the setup has no more commands says nothing about Ozone.
func (m *model) unrepaired(s *state) engine.Reason {
	for i := range s.sent {
		e := &s.sent[i]
		if e.node > 0 && e.work.FromManager() && (s.left > 0 || s.owed(i)) && !s.sent.done(e) {
			return e.because("d{0} has not run {2:kind} of c{1} ~ d{0} never runs {2:kind} of c{1} @ d{0}/task/{2:work}/c{1}", 0)
		}
	}
	return engine.Reason{}
}

// owed reports whether nothing excuses a datanode from the commands of an entry:
// their leader leads, their time is not over, and no task of an older leader can
// have taken them in. So it does not ask what the supervisor made of them.
func (s *state) owed(i int) bool {
	e := &s.sent[i]
	older := i > 0 && s.sent[i-1].same(e)
	over := e.has(expired) && s.now >= e.pending-deadlineLess
	return s.current(e) && !older && !over && !e.has(lostInTime)
}

// notAll: commands are left, or a container that was named has not been
// processed.
func (m *model) notAll(s *state) engine.Reason {
	if s.left > 0 {
		return engine.Because("{0|command is|commands are} not sent yet", int(s.left))
	}
	for i := range s.sent {
		if e := &s.sent[i]; e.node > 0 && !s.sent.done(e) {
			return e.because("{2:kind} of c{1} is not done on d{0}", 0)
		}
	}
	return engine.Reason{}
}

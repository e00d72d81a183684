package hdds16804

import (
	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// Each property is a function that is named after what it requires. It returns a finding if the property is
// violated in a state, and the zero Reason otherwise. The constant at the end of a finding, from
// drawing_findings.go, only says what to highlight.
//
// The command of a deposed leader may be dropped. So the properties about loss look only at requests of
// the term that the datanode knows.

// properties returns the model's properties. Some exist only if time passes, or if SCM sends reconcile commands.
func (m *model) properties() []engine.Property[state] {
	all := []engine.Property[state]{
		engine.Always("no-lost-command", "No command of the current leader is lost, unless a deadline passes", noCommandIsLost),
		engine.Always("one-at-a-time", "No two equal tasks run at once", m.equalTasksNeverOverlap),
		engine.Always("no-stale-start", "No task starts whose term is known to be old", m.noStaleTaskStarts),
	}
	if m.timePasses {
		const title = "No command is lost as the duplicate of an expired task"
		all = append(all, engine.Always("no-expired-loss", title, noCommandIsLostWithExpiredTask))
	}
	if m.allowsKind(datanode.Reconcile) {
		const title = "Every reconciliation that the current leader requests runs"
		all = append(all, engine.AlwaysEventually("processed-in-the-end", title, everyReconciliationRuns))
	}
	if m.hasReplicationManager() {
		const title = "Every replication and reconstruction runs, if SCM can repeat a lost command"
		all = append(all, engine.AlwaysEventually("repaired-in-the-end", title, everyRepairRuns))
	}
	return append(all, engine.Reachable("all-processed", "All commands can be carried out", allWorkIsDone))
}

// noCommandIsLost is the main invariant: once a datanode has nothing left to do, it has served
// every request of its current term. It exempts a command whose own deadline has passed, and leaves
// the duplicate of an expired task to [noCommandIsLostWithExpiredTask].
func noCommandIsLost(s *state) engine.Reason {
	for i := range s.requests {
		e := &s.requests[i]
		if !s.hasCurrentTerm(e) || e.has(expired) || e.has(duplicateOfExpired) {
			continue
		}
		if !e.has(served) && s.nodes[e.node-1].Idle() {
			return s.requests.lossFinding(e)
		}
	}
	return engine.Reason{}
}

// lossFinding returns the finding for a lost request, which says how often SCM has asked.
func (l *requestList) lossFinding(e *request) engine.Reason {
	switch times := l.timesRequested(e); {
	case l.isWorkDone(e):
		return e.violationReason("d{0} lost the command of term {3} for {2:kind} of c{1}, and has nothing left to do" + highlightLostTask)
	case times == 1:
		return e.violationReason("SCM requested {2:kind} of c{1}, and d{0} never ran it" + highlightLostTask)
	case times == 2:
		return e.violationReason("SCM requested {2:kind} of c{1} twice, and d{0} never ran it" + highlightLostTask)
	default:
		return e.violationReasonWithCount("SCM requested {2:kind} of c{1} {4} times, and d{0} never ran it"+highlightLostTask, times)
	}
}

// equalTasksNeverOverlap requires that no two threads of a datanode do the same work on one
// container, whatever the terms of their tasks. That is what HDDS-13086 has established.
func (m *model) equalTasksNeverOverlap(s *state) engine.Reason {
	for n := range m.nodeCount {
		running := s.nodes[n].In(datanode.Running)
		for i := range running {
			for j := range i {
				a, b := &running[j], &running[i]
				if a.Container != b.Container || a.Kind.Work() != b.Kind.Work() {
					continue
				}
				if a.Kind.Work() == datanode.Reconcile {
					return engine.Because("d{0} runs two reconciliations of c{1} at the same time"+highlightRunning, n+1, int(a.Container))
				}
				return engine.Because("d{0} runs two equal tasks for c{1} at the same time"+highlightRunning, n+1, int(a.Container))
			}
		}
	}
	return engine.Reason{}
}

// noStaleTaskStarts requires that no task starts after the datanode has learned of a newer term.
// One that was running by then may finish, so [datanode.Datanode.Pick] notes the case as Deposed.
func (m *model) noStaleTaskStarts(s *state) engine.Reason {
	for n := range m.nodeCount {
		for _, task := range s.nodes[n].In(datanode.Running) {
			if task.Has(datanode.Deposed) {
				return engine.Because("d{0} has started a task of term {1}, although it knew a newer term"+highlightRunningAndTerm, n+1, int(task.Term))
			}
		}
	}
	return engine.Reason{}
}

// noCommandIsLostWithExpiredTask requires that a command with time left is not lost as the duplicate
// of a task of its own term that expires. The patch does not cover this.
func noCommandIsLostWithExpiredTask(s *state) engine.Reason {
	for i := range s.requests {
		if e := &s.requests[i]; s.hasCurrentTerm(e) && e.has(duplicateOfExpired) && !e.has(served) {
			return e.violationReason("d{0} lost a command for c{1} as the duplicate of a queued task whose deadline had passed" + highlightLostTask)
		}
	}
	return engine.Reason{}
}

// everyReconciliationRuns requires that each reconcile request of the current term is served in the
// end, even if the administrator never asks again.
func everyReconciliationRuns(s *state) engine.Reason {
	for i := range s.requests {
		if e := &s.requests[i]; s.hasCurrentTerm(e) && e.work == datanode.Reconcile && !e.has(served) {
			return e.violationReason("d{0} has not run the command to reconcile c{1} ~ d{0} never runs the command of term {3} to reconcile c{1}" + highlightTask)
		}
	}
	return engine.Reason{}
}

// everyRepairRuns requires that the work which the ReplicationManager asks for is done in the end. Ozone would send
// a lost command again, but the model bounds the number of commands in a run. Once that bound is reached, a request
// that may need to be sent again is exempt.
func everyRepairRuns(s *state) engine.Reason {
	for i := range s.requests {
		e := &s.requests[i]
		if !e.isUsed() || !e.work.FromManager() {
			continue
		}
		if s.commandsLeft == 0 && s.mayNeedRepeating(i) {
			continue
		}
		if !s.requests.isWorkDone(e) {
			return e.violationReason("d{0} has not run {2:kind} of c{1} ~ d{0} never runs {2:kind} of c{1}" + highlightTask)
		}
	}
	return engine.Reason{}
}

// mayNeedRepeating reports whether the datanode has a known cause to drop the commands of the i-th
// request: an old term, their deadline, or an equal task that is older or has expired.
func (s *state) mayNeedRepeating(i int) bool {
	e := &s.requests[i]
	followsOlderRequest := i > 0 && s.requests[i-1].isSameWork(e)
	isPastDeadline := e.has(expired) && s.now >= e.pendingUntil-datanodeTimeoutOffset
	return !s.hasCurrentTerm(e) || isPastDeadline || followsOlderRequest || e.has(duplicateOfExpired)
}

// allWorkIsDone must be reachable. Otherwise a version that runs nothing could pass.
func allWorkIsDone(s *state) engine.Reason {
	if s.commandsLeft > 0 {
		return engine.Because("{0|command is|commands are} not sent yet", int(s.commandsLeft))
	}
	for i := range s.requests {
		if e := &s.requests[i]; e.isUsed() && !s.requests.isWorkDone(e) {
			return e.violationReason("{2:kind} of c{1} is not done on d{0}")
		}
	}
	return engine.Reason{}
}

// violationReason returns a finding whose text may name the request's datanode {0}, container {1},
// work {2} and term {3}.
func (r *request) violationReason(text string) engine.Reason {
	return r.violationReasonWithCount(text, 0)
}

// violationReasonWithCount is like violationReason, but the text may also name count as {4}.
func (r *request) violationReasonWithCount(text string, count int) engine.Reason {
	return engine.Because(text, int(r.node), int(r.container), int(r.work), int(r.term), count)
}

package hdds13086

import (
	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// A guard blocksX returns why X cannot happen now; its effect follows it. The bug and the fix are in
// dispatch.

type action = engine.Action[state]

// The arguments of events. A task is named by its last peer, and its number is its kind.
var (
	d1Arg     = engine.Arg{Name: "d1", Short: "1"}
	d4Arg     = engine.Arg{Name: "d4", Short: "4"}
	withD3Arg = engine.Arg{Name: "d3", Short: "3", N: int8(datanode.Reconcile)}
	withD4Arg = engine.Arg{Name: "d4", Short: "4", N: int8(datanode.ReconcileD4)}
)

// kindOf returns the kind of the task that an event is about.
func kindOf(at engine.At) datanode.Kind { return datanode.Kind(at[0]) }

// actions returns all actions, in the order of the list of events. SCM need never act, so its
// events are not fair.
func (m *model) actions() []action {
	onD1 := [][]engine.Arg{{d1Arg}}
	return m.withWords([]action{
		{Name: "request", Key: "rq", Group: engine.GroupSCM, Component: "scm", Each: onD1,
			Ozone: "ReconcileContainerEventHandler.onMessage", Unless: blocksRequestReconcile, Do: requestReconcile},
		{Name: "move", Key: "mv", Group: engine.GroupSCM, Component: "scm", Each: [][]engine.Arg{{d4Arg}},
			Unless: blocksMoveReplica, Do: moveReplica},
		{Name: "dispatch", Key: "dp", Group: engine.GroupTask, Fair: true, Each: onD1,
			Ozone: "ReplicationSupervisor.addTask", Unless: blocksDispatch, Do: m.dispatch},
		{Name: "pick", Key: "p", Group: engine.GroupTask, Fair: true, Each: onD1,
			Ozone: "ReplicationSupervisor.TaskRunner.run", Unless: m.blocksPickTask, Do: m.pickTask},
		{Name: "finish", Key: "f", Group: engine.GroupTask, Fair: true, Component: "d1", Each: [][]engine.Arg{{withD3Arg}, {withD4Arg}},
			Ozone: "KeyValueHandler.reconcileContainerInternal", Unless: blocksFinishTask, Do: m.finishTask},
		{Name: "give-up", Key: "x", Group: engine.GroupTask, Component: "d1", Each: [][]engine.Arg{{withD3Arg}},
			Ozone: "KeyValueHandler.reconcileContainerInternal", Unless: blocksGiveUpTask, Do: m.giveUpTask,
			Absent: kit.AbsentIf(kit.Only(!m.version.givesUp, "this version goes on with the next peer"))},
	})
}

// blocksRequestReconcile lets an administrator ask for a reconciliation at any time
// (ReconcileContainerEventHandler.onMessage).
func blocksRequestReconcile(s *state, _ engine.At) engine.Reason {
	if s.commandsLeft == 0 {
		return engine.Because("this run has no more commands")
	}
	return engine.Reason{}
}

// requestReconcile sends d1 a command that lists the other replicas of this moment as its peers.
func requestReconcile(s *state, _ engine.At, r *engine.Recorder) {
	c := datanode.Command{Container: c1, Kind: s.nextKind(), Term: term}
	s.commandsLeft--
	s.d1.AddCommand(c)
	s.listedPeers.addPeersOf(c.Kind)
	logRequest(r)
}

// blocksMoveReplica lets the replica of d3 move to d4, once and at any time.
func blocksMoveReplica(s *state, _ engine.At) engine.Reason {
	if s.hasMoved {
		return engine.Because("the replica has moved already")
	}
	return engine.Reason{}
}

func moveReplica(s *state, _ engine.At, r *engine.Recorder) {
	s.hasMoved = true
	logMove(r)
}

// blocksDispatch lets d1 hand its next command to the supervisor (ReplicationSupervisor.addTask).
func blocksDispatch(s *state, _ engine.At) engine.Reason { return s.d1.BlocksDispatch() }

// dispatch queues a task, unless an equal one is in flight. Without the patch, two tasks are equal only if
// they list the same peers ([datanode.Version.PeersInKey]). The fix compares only the container.
func (m *model) dispatch(s *state, _ engine.At, r *engine.Recorder) {
	if r != nil {
		m.recordAddToQueue(s, r)
	}
	s.d1.Dispatch(&m.rules, r)
}

// blocksPickTask lets a free thread take the oldest waiting task
// (ReplicationSupervisor.TaskRunner.run). Only the version turns makes it wait for a task that is
// running.
func (m *model) blocksPickTask(s *state, _ engine.At) engine.Reason {
	if why := s.d1.BlocksPick(&m.rules, datanode.Global); !why.Well() {
		return why
	}
	if m.version.takesTurns && len(s.d1.In(datanode.Running)) > 0 {
		return engine.Because("the next task waits until c1 is reconciled")
	}
	return engine.Reason{}
}

// pickTask starts the task. No time passes here, and the term never changes, so none is dropped.
func (m *model) pickTask(s *state, _ engine.At, r *engine.Recorder) {
	s.d1.Pick(&m.rules, datanode.Global, 0, r)
}

// blocksFinishTask lets a running task end (KeyValueHandler.reconcileContainerInternal).
func blocksFinishTask(s *state, at engine.At) engine.Reason {
	return s.d1.BlocksFinish(c1, kindOf(at), term)
}

// finishTask ends a task that has asked each of its peers, whether or not that still has a replica.
func (m *model) finishTask(s *state, at engine.At, r *engine.Recorder) {
	s.d1.Finish(&m.rules, c1, kindOf(at), term, r)
	s.askedPeers.addPeersOf(kindOf(at))
	logAnswers(s, kindOf(at), r)
}

// blocksGiveUpTask lets a running task fail at d3 once the replica has left it, as before
// HDDS-13519 (KeyValueHandler.reconcileContainerInternal). The peers have no order, so d3 may come
// first.
func blocksGiveUpTask(s *state, at engine.At) engine.Reason {
	if why := blocksFinishTask(s, at); !why.Well() {
		return why
	}
	if !s.hasMoved {
		return engine.Because("d3 still has its replica")
	}
	return engine.Reason{}
}

// giveUpTask ends the task without asking d2.
func (m *model) giveUpTask(s *state, at engine.At, r *engine.Recorder) {
	s.d1.Finish(&m.rules, c1, kindOf(at), term, nil) // nil, so that no success is logged
	s.askedPeers[d3] = true
	logFailedTask(r)
}

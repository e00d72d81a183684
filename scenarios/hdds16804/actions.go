package hdds16804

import (
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// This file has the steps of a command on a datanode: deliver, dispatch, pickTask, and then finishTask or
// removeDroppedTask. SCM sends the command in actions_scm.go. A guard blocksX returns why X cannot happen now. The
// effect X stands below it.
//
// The bug is that dispatch drops a command as the duplicate of a task which pickTask then drops for
// its term. The patch keeps the duplicate in dispatch, and queues it in removeDroppedTask.
//
// at has the arguments of an event. The first is the index of the datanode.

type action = engine.Action[state]

// actions returns all actions, in the order of the list of events.
func (m *model) actions() []action {
	return m.withWords(slices.Concat(m.scmActions(), m.datanodeActions(), m.environmentActions()))
}

// datanodeActions returns the steps of the state context and of the replication supervisor.
func (m *model) datanodeActions() []action {
	eachNode := engine.Each(nodeArgs)
	eachTask := argProduct(nodeArgs, containerArgs(), kindArgs, termArgs)
	return []action{
		{
			Name:   "deliver",
			Key:    "dl",
			Group:  engine.GroupTask,
			Fair:   true,
			Each:   eachNode,
			Ozone:  "HeartbeatEndpointTask.processResponse",
			Absent: m.absent(upToNode, kit.Needs(m.setup, "net", "queue")),
			Unless: blocksDeliver,
			Do:     deliver,
		},
		{
			Name:   "heartbeat",
			Key:    "hb",
			Group:  engine.GroupTask,
			Fair:   true,
			Each:   eachNode,
			Ozone:  "HeartbeatEndpointTask.processResponse",
			Absent: m.absent(upToNode, kit.Needs(m.setup, "heartbeat", "on")),
			Unless: blocksHeartbeat,
			Do:     heartbeat,
		},
		{
			Name:   "init-term",
			Key:    "it",
			Group:  engine.GroupTask,
			Fair:   true,
			Each:   eachNode,
			Ozone:  "StateContext.initTermOfLeaderSCM",
			Absent: m.absent(upToNode, kit.Needs(m.setup, "dn-term", "none")),
			Unless: blocksInitTerm,
			Do:     initTerm,
		},
		{
			Name:   "dispatch",
			Key:    "dp",
			Group:  engine.GroupTask,
			Fair:   true,
			Each:   eachNode,
			Ozone:  "ReplicationSupervisor.addTask",
			Absent: m.absent(upToNode, ""),
			Unless: blocksDispatch,
			Do:     m.dispatch,
		},
		{
			Name:   "pick",
			Key:    "p",
			Group:  engine.GroupTask,
			Fair:   true,
			Each:   eachNode,
			Ozone:  "ReplicationSupervisor.TaskRunner.run",
			Absent: m.absent(upToNode, ""),
			Unless: m.blocksPickTask(datanode.Global),
			Do:     m.pickTask(datanode.Global),
		},
		{
			Name:   "pick-volume",
			Key:    "pv",
			Group:  engine.GroupTask,
			Fair:   true,
			Each:   eachNode,
			Ozone:  "ReplicationSupervisor.TaskRunner.run",
			Absent: m.absent(upToNode, kit.Needs(m.setup, "pools", "per-volume")),
			Unless: m.blocksPickTask(datanode.Volume),
			Do:     m.pickTask(datanode.Volume),
		},
		{
			Name:   "cleanup",
			Key:    "cl",
			Group:  engine.GroupTask,
			Fair:   true,
			Each:   eachTask,
			Ozone:  "ReplicationSupervisor.TaskRunner.run",
			Absent: m.absent(upToTerm, ""),
			Unless: blocksRemoveDroppedTask,
			Do:     m.removeDroppedTask,
		},
		{
			Name:   "finish",
			Key:    "f",
			Group:  engine.GroupTask,
			Fair:   true,
			Each:   eachTask,
			Ozone:  "AbstractReplicationTask.runTask",
			Absent: m.absent(upToTerm, ""),
			Unless: blocksFinishTask,
			Do:     m.finishTask,
		},
	}
}

// datanodeOf returns the datanode of an event, and its version and threads.
func (m *model) datanodeOf(s *state, at engine.At) (*datanode.Datanode, *datanode.Rules) {
	return &s.nodes[at[0]], &m.rules[at[0]]
}

// taskOf returns what identifies the task of an event.
func taskOf(at engine.At) (container int8, kind datanode.Kind, term int8) {
	return at[1], datanode.Kind(at[2]), at[3]
}

// blocksDeliver lets the oldest command on its way arrive (HeartbeatEndpointTask.processResponse).
func blocksDeliver(s *state, at engine.At) engine.Reason { return s.nodes[at[0]].BlocksDeliver() }

// deliver raises the datanode's term to that of the command, and queues the command.
func deliver(s *state, at engine.At, _ *engine.Recorder) { s.nodes[at[0]].Deliver() }

// blocksHeartbeat lets a datanode learn of a newer term without a command
// (HeartbeatEndpointTask.processResponse).
func blocksHeartbeat(s *state, at engine.At) engine.Reason {
	return s.nodes[at[0]].BlocksHeartbeat(s.term)
}

func heartbeat(s *state, at engine.At, r *engine.Recorder) {
	s.nodes[at[0]].Heartbeat(s.term)
	logHeartbeat(at[0], s.term, r)
}

// blocksInitTerm lets a datanode that knows no term take it from its queued commands
// (StateContext.initTermOfLeaderSCM).
func blocksInitTerm(s *state, at engine.At) engine.Reason { return s.nodes[at[0]].BlocksInitTerm() }

func initTerm(s *state, at engine.At, _ *engine.Recorder) { s.nodes[at[0]].InitTerm() }

// blocksDispatch lets the command thread hand its next command to the supervisor
// (ReplicationSupervisor.addTask).
func blocksDispatch(s *state, at engine.At) engine.Reason { return s.nodes[at[0]].BlocksDispatch() }

// dispatch queues a task, unless the command has an old term or an equal task is in flight.
// Equality ignores the term. The patch keeps such a duplicate: see [datanode.Datanode.Dispatch].
func (m *model) dispatch(s *state, at engine.At, r *engine.Recorder) {
	d, rules := m.datanodeOf(s, at)
	if r != nil {
		recordAddToQueue(d, rules, r)
	}
	if c, fate := d.Dispatch(rules, r); fate == datanode.Covered { // the equal task is running
		s.requests.noteOutcome(rules.Number, &c, served)
	}
}

// blocksPickTask returns the guard that lets a free thread of a pool take the oldest waiting task
// (ReplicationSupervisor.TaskRunner.run).
func (m *model) blocksPickTask(pool datanode.Pool) func(*state, engine.At) engine.Reason {
	return func(s *state, at engine.At) engine.Reason {
		d, rules := m.datanodeOf(s, at)
		return d.BlocksPick(rules, pool)
	}
}

// pickTask returns the effect that starts the task, or drops it if its deadline has passed or its
// term is old. A dropped task stays in flight until removeDroppedTask.
func (m *model) pickTask(pool datanode.Pool) func(*state, engine.At, *engine.Recorder) {
	return func(s *state, at engine.At, r *engine.Recorder) {
		d, rules := m.datanodeOf(s, at)
		task, verdict := d.Pick(rules, pool, s.now, r)
		if r != nil {
			recordRun(d, rules, task, verdict, r)
		}
		if verdict == datanode.Starts {
			s.requests.noteStart(rules.Number, d, &task)
		}
	}
}

// blocksRemoveDroppedTask lets the thread that has dropped a task remove it from the set in flight
// (ReplicationSupervisor.TaskRunner.run).
func blocksRemoveDroppedTask(s *state, at engine.At) engine.Reason {
	return s.nodes[at[0]].BlocksCleanup(taskOf(at))
}

// removeDroppedTask removes the task. With the patch, a kept duplicate of a newer term is queued in
// its place.
func (m *model) removeDroppedTask(s *state, at engine.At, r *engine.Recorder) {
	d, rules := m.datanodeOf(s, at)
	container, kind, term := taskOf(at)
	if r != nil {
		recordDrop(*d, rules, at, r)
	}
	task := d.Cleanup(rules, container, kind, term, r)
	if !task.Has(datanode.Expired) {
		return
	}
	s.requests.noteOutcome(rules.Number, &task, expired)
	if task.Has(datanode.Joined) {
		s.requests.noteOutcome(rules.Number, &task, duplicateOfExpired)
	}
}

// blocksFinishTask lets a running task end (AbstractReplicationTask.runTask). Its work never fails.
func blocksFinishTask(s *state, at engine.At) engine.Reason {
	return s.nodes[at[0]].BlocksFinish(taskOf(at))
}

func (m *model) finishTask(s *state, at engine.At, r *engine.Recorder) {
	d, rules := m.datanodeOf(s, at)
	container, kind, term := taskOf(at)
	d.Finish(rules, container, kind, term, r)
}

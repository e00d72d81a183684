package hdds13086

import (
	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// d1 is the argument of what happens there.
var d1 = engine.Each([]engine.Arg{{Name: "d1", Short: "1"}})

// scm are the events outside of the datanode. Nobody owes them, so none is fair.
func scm() []engine.Action[state] {
	return []engine.Action[state]{
		{Name: "request", Key: "rq", Group: engine.GroupSCM, Component: "scm", Each: d1, Ozone: "ReconcileContainerEventHandler.onMessage",
			Label: "SCM tells {0} to reconcile c1",
			Unless: func(s *state, _ engine.At) engine.Reason {
				if s.left == 0 {
					return engine.Because("this run has no more commands")
				}
				return engine.Reason{}
			},
			Do:   request,
			Says: says("request", func(s *state) string { return "SCM tells d1 to reconcile c1 with " + with(s.next()) })},
		{Name: "move", Key: "mv", Group: engine.GroupSCM, Component: "scm", Each: engine.Each([]engine.Arg{{Name: "d4", Short: "4"}}),
			Label: "SCM moves the replica of c1 from d3 to {0}", Brief: "move replica",
			Unless: func(s *state, _ engine.At) engine.Reason {
				if s.moved {
					return engine.Because("the replica has moved already")
				}
				return engine.Reason{}
			},
			Do: move},
	}
}

func request(s *state, _ engine.At, r *engine.Recorder) {
	c := datanode.Command{Container: 1, Kind: s.next(), Term: 1}
	s.left--
	s.d1.AddCommand(c)
	mark(&s.named, c.Kind)
	r.Message("scm", "d1", "reconcile c1")
	r.Log("scm", engine.Info, "ReconcileContainerEventHandler", "Reconcile container event triggered for container #1 with peers …")
}

func move(s *state, _ engine.At, r *engine.Recorder) {
	s.moved = true
	r.Message("d3", "d4", "replica of c1")
}

// tasks are the events of d1, whose rules engine/ozone/datanode has.
func (m *model) tasks() []engine.Action[state] {
	return []engine.Action[state]{
		{Name: "dispatch", Key: "dp", Group: engine.GroupTask, Fair: true, Each: d1, Ozone: "ReplicationSupervisor.addTask",
			Label:  "{0} dispatches its next command",
			Unless: func(s *state, _ engine.At) engine.Reason { return s.d1.BlocksDispatch() },
			Do:     func(s *state, _ engine.At, r *engine.Recorder) { s.d1.Dispatch(&m.rules, r) },
			Says:   says("dispatch", m.dispatched)},
		{Name: "pick", Key: "p", Group: engine.GroupTask, Fair: true, Each: d1, Ozone: "ReplicationSupervisor.TaskRunner.run",
			Label:  "{0} takes a task from its queue",
			Unless: m.blocksPick,
			Do:     func(s *state, _ engine.At, r *engine.Recorder) { s.d1.Pick(&m.rules, datanode.Global, 0, r) },
			Says: says("take task", func(s *state) string {
				c, _ := s.d1.Picked(&m.rules, datanode.Global, 0)
				return "d1 starts to reconcile c1 with " + with(c.Kind)
			})},
		{Name: "finish", Key: "f", Group: engine.GroupTask, Fair: true, Component: "d1", Ozone: "KeyValueHandler.reconcileContainerInternal",
			Each:   engine.Each([]engine.Arg{{Name: "d3", Short: "3", N: int8(datanode.Reconcile)}, {Name: "d4", Short: "4", N: int8(datanode.ReconcileD4)}}),
			Label:  "d1 finishes reconciling c1 with d2 and {0}",
			Unless: func(s *state, at engine.At) engine.Reason { return s.d1.BlocksFinish(1, datanode.Kind(at[0]), 1) },
			Do:     m.finish,
			Says: func(s *state, at engine.At) engine.Words {
				return says("finish with "+lastPeer(datanode.Kind(at[0])), func(s *state) string { return finished(s, datanode.Kind(at[0])) })(s, at)
			}},
		{Name: "give-up", Key: "x", Group: engine.GroupTask, Component: "d1", Ozone: "KeyValueHandler.reconcileContainerInternal",
			Each:   engine.Each([]engine.Arg{{Name: "d3", Short: "3", N: int8(datanode.Reconcile)}}),
			Label:  "d1 asks {0} first, finds no replica there, and gives up",
			Absent: m.goesOn, Unless: blocksGiveUp, Do: m.giveUp},
	}
}

// blocksPick: where tasks take turns, the one that runs goes first.
func (m *model) blocksPick(s *state, _ engine.At) engine.Reason {
	why := s.d1.BlocksPick(&m.rules, datanode.Global)
	if why.Well() && m.code.takesTurns && len(s.d1.In(datanode.Running)) > 0 {
		return engine.Because("the next task waits until c1 is reconciled")
	}
	return why
}

// finish ends a task, in which each peer that still has a replica has answered.
func (m *model) finish(s *state, at engine.At, r *engine.Recorder) {
	kind := datanode.Kind(at[0])
	s.d1.Finish(&m.rules, 1, kind, 1, r)
	mark(&s.asked, kind)
	r.Message("d2", "d1", "Merkle tree")
	switch {
	case kind == datanode.ReconcileD4:
		r.Message("d4", "d1", "Merkle tree")
	case !s.moved:
		r.Message("d3", "d1", "Merkle tree")
	}
}

func finished(s *state, k datanode.Kind) string {
	if s.moved && k == datanode.Reconcile {
		return "d1 finishes reconciling c1 with d2, and finds no replica on d3"
	}
	return "d1 finishes reconciling c1 with " + with(k)
}

// goesOn is why a version never gives up: it asks the next peer.
func (m *model) goesOn(engine.At) string {
	if m.code.givesUp {
		return ""
	}
	return "this version goes on with the next peer"
}

func blocksGiveUp(s *state, at engine.At) engine.Reason {
	if why := s.d1.BlocksFinish(1, datanode.Kind(at[0]), 1); !why.Well() {
		return why
	}
	if !s.moved {
		return engine.Because("d3 still has its replica")
	}
	return engine.Reason{}
}

// giveUp ends a task at d3. The peers have no order, so d3 may come first.
func (m *model) giveUp(s *state, at engine.At, r *engine.Recorder) {
	s.d1.Finish(&m.rules, 1, datanode.Kind(at[0]), 1, nil)
	s.asked[1] = true
	r.Log("d1", engine.Warn, "ReplicationSupervisor", "Failed FAILED reconcileContainerCommand: containerId=1, peerNodes=[d2, d3], queued at …")
}

func (m *model) dispatched(s *state) string {
	c, fate, _ := s.d1.Next(&m.rules)
	if fate == datanode.Queued {
		return "d1 queues a task to reconcile c1 with " + with(c.Kind)
	}
	return "d1 drops the command with " + with(c.Kind) + " as a duplicate"
}

// lastPeer returns the peer that tells the two kinds of task apart.
func lastPeer(kind datanode.Kind) string {
	if kind == datanode.ReconcileD4 {
		return "d4"
	}
	return "d3"
}

// says makes the words of an event: a command, and a sentence.
func says(brief string, sentence func(*state) string) func(*state, engine.At) engine.Words {
	return func(s *state, _ engine.At) engine.Words { return engine.Words{Sentence: sentence(s), Brief: brief} }
}

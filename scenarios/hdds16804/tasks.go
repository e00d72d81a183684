package hdds16804

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// context are the actions of a datanode's state context.
func (m *model) context() []action {
	return []action{
		{Name: "deliver", Key: "dl", Group: engine.GroupTask, Fair: true, Each: engine.Each(nodeArgs), Ozone: "HeartbeatEndpointTask.processResponse",
			Label: "{0} receives a command", Absent: m.absent(1, m.needs("net", "queue")),
			Unless: func(s *state, at engine.At) engine.Reason { return s.nodes[at[0]].BlocksDeliver() },
			Do:     func(s *state, at engine.At, _ *engine.Recorder) { s.nodes[at[0]].Deliver() },
			Says: func(s *state, at engine.At) engine.Words {
				c := s.nodes[at[0]].In(datanode.OnTheWay)[0]
				return engine.Words{Sentence: fmt.Sprintf("d%d receives the command to %s", at[0]+1, c.Said()), Brief: fmt.Sprintf("receive c%d", c.Container)}
			}},
		{Name: "heartbeat", Key: "hb", Group: engine.GroupTask, Fair: true, Each: engine.Each(nodeArgs), Ozone: "HeartbeatEndpointTask.processResponse",
			Label: "{0} learns the new term from a heartbeat", Absent: m.absent(1, m.needs("heartbeat", "on")),
			Unless: func(s *state, at engine.At) engine.Reason { return s.nodes[at[0]].BlocksHeartbeat(s.term) },
			Do: func(s *state, at engine.At, r *engine.Recorder) {
				s.nodes[at[0]].Heartbeat(s.term)
				if r != nil {
					r.Message("scm", nodeArgs[at[0]].Name, fmt.Sprintf("heartbeat response, term %d", s.term))
				}
			},
			Says: func(s *state, at engine.At) engine.Words {
				return engine.Words{Sentence: fmt.Sprintf("d%d learns of term %d from a heartbeat", at[0]+1, s.term), Brief: fmt.Sprintf("learn term %d", s.term)}
			}},
		{Name: "init-term", Key: "it", Brief: "learn term", Group: engine.GroupTask, Fair: true, Each: engine.Each(nodeArgs), Ozone: "StateContext.initTermOfLeaderSCM",
			Label: "{0} takes its first term from its commands", Absent: m.absent(1, m.needs("dn-term", "none")),
			Unless: func(s *state, at engine.At) engine.Reason { return s.nodes[at[0]].BlocksInitTerm() },
			Do:     func(s *state, at engine.At, _ *engine.Recorder) { s.nodes[at[0]].InitTerm() }},
		{Name: "dispatch", Key: "dp", Group: engine.GroupTask, Fair: true, Each: engine.Each(nodeArgs), Ozone: "ReplicationSupervisor.addTask",
			Label: "{0} dispatches its next command", Absent: m.absent(1, nil),
			Unless: func(s *state, at engine.At) engine.Reason { return s.nodes[at[0]].BlocksDispatch() },
			Do: func(s *state, at engine.At, r *engine.Recorder) {
				d, rules := m.node(s, at)
				if c, fate := d.Dispatch(rules, r); fate == datanode.Covered {
					s.sent.mark(at[0]+1, &c, served)
				}
			},
			Says: m.saysDispatch},
	}
}

// saysDispatch says what becomes of the command, and why.
func (m *model) saysDispatch(s *state, at engine.At) engine.Words {
	d, rules := m.node(s, at)
	c, fate, _ := d.Next(rules)
	w := engine.Words{Brief: fmt.Sprintf("queue c%d", c.Container)}
	switch fate {
	case datanode.Outdated:
		w.Sentence = fmt.Sprintf("%s drops the command to %s for its old term", rules.Name(), c.Said())
		w.Brief = fmt.Sprintf("drop c%d", c.Container)
	case datanode.Queued:
		w.Sentence = fmt.Sprintf("%s queues a task to %s", rules.Name(), c.Said())
	default:
		verb := "drop"
		if rules.Version.KeepsEqual {
			verb = "keep"
		}
		w.Sentence = fmt.Sprintf("%s %ss the command for c%d (term %d) as a duplicate of a %s task", rules.Name(), verb, c.Container, c.Term, equalTaskStates[fate])
		w.Brief = verb + " duplicate"
	}
	return w
}

// equalTaskStates say where the task is that makes a command a duplicate.
var equalTaskStates = map[datanode.Fate]string{datanode.Merged: "queued", datanode.TooSoon: "dropped", datanode.Covered: "running"}

// supervisor are the actions of a datanode's replication supervisor.
func (m *model) supervisor() []action {
	task := product(nodeArgs, containerArgs(), kindArgs, termArgs)
	return []action{
		m.pick(action{Name: "pick", Key: "p", Label: "{0} takes a task from its queue", Absent: m.absent(1, nil)}, datanode.Global),
		m.pick(action{Name: "pick-volume", Key: "pv", Label: "{0} takes a replication task from its queue", Absent: m.absent(1, m.needs("pools", "per-volume"))}, datanode.Volume),
		{Name: "cleanup", Key: "cl", Group: engine.GroupTask, Fair: true, Each: task, Ozone: "ReplicationSupervisor.TaskRunner.run",
			Label: "{0} removes its dropped task for {1}: {2}, {3}", Absent: m.absent(4, nil),
			Unless: func(s *state, at engine.At) engine.Reason {
				return s.nodes[at[0]].BlocksCleanup(at[1], datanode.Kind(at[2]), at[3])
			},
			Do: m.cleanup, Says: m.saysCleanup},
		{Name: "finish", Key: "f", Group: engine.GroupTask, Fair: true, Each: task, Ozone: "AbstractReplicationTask.runTask",
			Label: "{0} finishes its task for {1}: {2}, {3}", Absent: m.absent(4, nil),
			Unless: func(s *state, at engine.At) engine.Reason {
				return s.nodes[at[0]].BlocksFinish(at[1], datanode.Kind(at[2]), at[3])
			},
			Do: func(s *state, at engine.At, r *engine.Recorder) {
				d, rules := m.node(s, at)
				d.Finish(rules, at[1], datanode.Kind(at[2]), at[3], r)
			},
			Says: says("d%d finishes the task to %s", "finish")},
	}
}

// says names the task of an event.
func says(sentence, brief string) func(*state, engine.At) engine.Words {
	return func(_ *state, at engine.At) engine.Words {
		c := datanode.Command{Container: at[1], Kind: datanode.Kind(at[2]), Term: at[3]}
		return engine.Words{Sentence: fmt.Sprintf(sentence, at[0]+1, c.Said()), Brief: fmt.Sprintf("%s c%d", brief, c.Container)}
	}
}

// pick is the action of a thread of a pool.
func (m *model) pick(a action, p datanode.Pool) action {
	a.Group, a.Fair, a.Each, a.Ozone = engine.GroupTask, true, engine.Each(nodeArgs), "ReplicationSupervisor.TaskRunner.run"
	a.Unless = func(s *state, at engine.At) engine.Reason {
		d, rules := m.node(s, at)
		return d.BlocksPick(rules, p)
	}
	a.Do = func(s *state, at engine.At, r *engine.Recorder) {
		d, rules := m.node(s, at)
		if c, verdict := d.Pick(rules, p, s.now, r); verdict == datanode.Starts {
			s.sent.started(at[0]+1, d, &c)
		}
	}
	a.Says = func(s *state, at engine.At) engine.Words {
		d, rules := m.node(s, at)
		c, verdict := d.Picked(rules, p, s.now)
		w := engine.Words{Brief: fmt.Sprintf("take c%d", c.Container)}
		switch verdict {
		case datanode.Starts:
			w.Sentence = fmt.Sprintf("%s starts to %s", rules.Name(), c.Said())
		case datanode.TooLate:
			w.Sentence = fmt.Sprintf("%s drops the task to %s: its deadline has passed", rules.Name(), c.Said())
		case datanode.TermOver:
			w.Sentence = fmt.Sprintf("%s drops the task to %s for its old term", rules.Name(), c.Said())
		}
		return w
	}
	return a
}

// saysCleanup names the dropped task, and the kept command that takes its place.
func (m *model) saysCleanup(s *state, at engine.At) engine.Words {
	words := says("d%d removes the dropped task to %s", "remove")(s, at)
	d, rules := m.node(s, at)
	try := *d
	task := try.Cleanup(rules, at[1], datanode.Kind(at[2]), at[3], nil)
	if try.InFlight() == d.InFlight() {
		words.Sentence = fmt.Sprintf("%s removes the dropped task and queues the kept command for c%d", rules.Name(), task.Container)
	}
	return words
}

// cleanup ends a dropped task, and notes what else is lost with it.
func (m *model) cleanup(s *state, at engine.At, r *engine.Recorder) {
	d, rules := m.node(s, at)
	task := d.Cleanup(rules, at[1], datanode.Kind(at[2]), at[3], r)
	switch {
	case task.Has(datanode.Expired) && task.Has(datanode.Joined):
		s.sent.mark(at[0]+1, &task, expired|lostInTime)
	case task.Has(datanode.Expired):
		s.sent.mark(at[0]+1, &task, expired)
	}
}

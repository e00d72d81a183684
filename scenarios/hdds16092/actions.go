package hdds16092

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

type action = engine.Action[state]

var omArgs = kit.Replicas("om", oms)

// actions returns all actions, in the order of the list of events.
func (m *model) actions() []action {
	all := []action{
		{Name: "apply", Key: "a", Group: engine.GroupApply, Fair: true, Label: "{0} applies the next entry",
			Ozone: "OzoneManagerStateMachine.applyTransaction", Unless: m.blocksApply, Do: m.apply, Says: m.saysApply},
		{Name: "commit", Key: "c", Group: engine.GroupFlush, Fair: true, Label: "{0} flushes its double buffer", Absent: m.partly,
			Ozone: "OzoneManagerDoubleBuffer.flushBatch", Unless: m.of((*om.Recorded).BlocksCommit),
			Do: func(s *state, at engine.At, _ *engine.Recorder) { s.oms[at[0]].commit() }, Says: m.saysCommit},
		{Name: "advance", Key: "v", Group: engine.GroupFlush, Fair: true, Label: "{0} advances its applied index", Absent: m.partly,
			Ozone: "OzoneManagerStateMachine.updateLastAppliedTermIndex", Unless: m.of((*om.Recorded).BlocksAdvance),
			Do: func(s *state, at engine.At, _ *engine.Recorder) { s.oms[at[0]].Advance(&m.flows[at[0]]) }, Says: m.saysAdvance},
		{Name: "snapshot", Key: "s", Group: engine.GroupLog, Label: "{0} begins a Ratis snapshot", Absent: m.partly,
			Ozone: "OzoneManagerStateMachine.takeSnapshot", Unless: m.of((*om.Recorded).BlocksTake), Do: m.take, Says: m.saysTake},
		{Name: "write", Key: "w", Group: engine.GroupLog, Fair: true, Label: "{0} finishes its Ratis snapshot", Absent: m.partly,
			Ozone: "OzoneManagerStateMachine.takeSnapshotImpl", Unless: m.of((*om.Recorded).BlocksWrite), Do: m.write, Says: m.saysWrite},
		{Name: "stop", Key: "st", Group: engine.GroupEnvironment, Label: "{0} begins to shut down", Absent: m.partly,
			Ozone: "OzoneManager.stop", Unless: m.blocksStop, Do: m.stop, Says: m.saysStop},
		{Name: "end", Key: "en", Group: engine.GroupEnvironment, Fair: true, Label: "{0} finishes shutting down", Brief: "finish shutdown", Absent: m.partly,
			Ozone: "OzoneManagerDoubleBuffer.stop", Unless: m.blocksEnd, Do: m.end},
		{Name: "crash", Key: "cx", Group: engine.GroupEnvironment, Sign: engine.Fault, Label: "{0} crashes", Absent: m.crashes,
			Unless: m.blocksCrash, Do: m.crash},
		{Name: "restart", Key: "rs", Group: engine.GroupEnvironment, Fair: true, Label: "{0} restarts", Absent: m.partly,
			Ozone: "OzoneManagerStateMachine.loadSnapshotInfoFromDB", Unless: m.blocksRestart, Do: m.restart, Says: m.saysRestart},
	}
	for i := range all {
		all[i].Each = engine.Each(omArgs)
	}
	return all
}

// partly is why an OM that is not stopped here has less events.
func (m *model) partly(at engine.At) string {
	if m.whole(at[0]) {
		return ""
	}
	return fmt.Sprintf("only om1 stops with stops=om1, and om%d flushes at once", at[0]+1)
}

func (m *model) crashes(at engine.At) string {
	if why := kit.NotOff(m.setup, "crash"); why != "" {
		return why
	}
	return m.partly(at)
}

// about is an event about an OM, with its values.
func about(at engine.At, brief, sentence string, values ...any) engine.Words {
	return engine.Words{Sentence: omArgs[at[0]].Name + " " + fmt.Sprintf(sentence, values...), Brief: brief}
}

func (m *model) saysApply(s *state, at engine.At) engine.Words {
	o := &s.oms[at[0]]
	i := o.Handed + 1
	again := ""
	if !m.node.At(i).Conf() && i <= o.Rows {
		again = " again"
	}
	return about(at, fmt.Sprintf("apply %d%s", i, again), "applies entry %d%s: %s", i, again, m.requests[i-1].headline())
}

func (m *model) saysCommit(s *state, at engine.At) engine.Words {
	o := &s.oms[at[0]]
	from := o.Flushed + 1
	for m.node.At(from).Conf() {
		from++
	}
	if from == o.Executed {
		return about(at, fmt.Sprintf("flush %d", from), "flushes entry %d", from)
	}
	return about(at, fmt.Sprintf("flush %d–%d", from, o.Executed), "flushes entries %d to %d in one batch", from, o.Executed)
}

func (m *model) saysAdvance(s *state, at engine.At) engine.Words {
	o := s.oms[at[0]]
	o.Advance(&m.flows[at[0]])
	return about(at, fmt.Sprintf("advance to %d", o.Applied), "advances its applied index to %d", o.Applied)
}

func (m *model) saysTake(s *state, at engine.At) engine.Words {
	return about(at, "snapshot", "begins a Ratis snapshot at index %d", s.oms[at[0]].SnapshotIndex())
}

func (m *model) saysWrite(s *state, at engine.At) engine.Words {
	o := s.oms[at[0]]
	o.Write(m.rule(&o, at[0]))
	if before := s.oms[at[0]].Index; o.Index != before {
		return about(at, fmt.Sprintf("write index %d", o.Index), "overwrites transaction index %d with the snapshot's %d", before, o.Index)
	}
	return about(at, "finish snapshot", "finishes the snapshot and keeps transaction index %d", o.Index)
}

func (m *model) saysStop(s *state, at engine.At) engine.Words {
	o := &s.oms[at[0]]
	if !o.lastSnapshot() {
		return about(at, "shut down", "begins to shut down, without a Ratis snapshot")
	}
	return about(at, "shut down", "begins to shut down, with a Ratis snapshot at index %d", o.SnapshotIndex())
}

func (m *model) saysRestart(s *state, at engine.At) engine.Words {
	return about(at, "restart", "restarts from transaction index %d", s.oms[at[0]].Index)
}

package hdds16832

import (
	"interleave/engine"
	"interleave/engine/ozone/ha"
)

// faultActions returns the faults, each followed by the action that ends it.
func (m *model) faultActions() []action {
	all := []action{
		{Name: "cut", Key: "ct", Sign: engine.Fault, Absent: m.absentIfOff("cut"), Unless: m.blocksPartition, Do: m.partition},
		{Name: "heal", Key: "hl", Absent: m.absentIfOff("cut"), Unless: m.blocksReconnect, Do: m.reconnect},
		{Name: "crash", Key: "cx", Sign: engine.Fault, Absent: m.absentIfOff("crash"), Unless: m.blocksCrash, Do: m.crash},
		{Name: "restart", Key: "rs", Absent: m.absentIfOff("crash"), Unless: m.blocksRestart, Do: m.restart},
	}
	for i := range all {
		all[i].Group = engine.GroupEnvironment
		all[i].Each = argsForEachOM()
	}
	return all
}

func (m *model) blocksPartition(s *state, at engine.At) engine.Reason {
	if s.partitioned.Has(at[0]) {
		return engine.Because("{0:om} is partitioned", int(at[0]))
	}
	if why := s.blocksUnlessUp(at[0]); !why.Well() {
		return why
	}
	return s.blocksWhileChanging()
}

// partition cuts an OM off from the others. Its process stays up, and keeps its snapshot provider.
func (m *model) partition(s *state, at engine.At, _ *engine.Recorder) {
	s.partitioned = s.partitioned.With(at[0])
}

func (m *model) blocksReconnect(s *state, at engine.At) engine.Reason {
	if !s.partitioned.Has(at[0]) {
		return engine.Because("{0:om} is connected", int(at[0]))
	}
	return engine.Reason{}
}

func (m *model) reconnect(s *state, at engine.At, _ *engine.Recorder) {
	s.partitioned = s.partitioned.Without(at[0])
}

// blocksCrash bounds the model to one OM that is down, except in setups with partitions.
func (m *model) blocksCrash(s *state, at engine.At) engine.Reason {
	if why := s.blocksUnlessUp(at[0]); !why.Well() {
		return why
	}
	if down := s.firstDown(); !m.allowsPartitions && down >= 0 {
		return engine.Because("{0:om} is down already", int(down))
	}
	return s.blocksWhileChanging()
}

// crash loses all that is not on disk: the role, the commit index, what is applied but not flushed,
// the three maps of peers, and an install that is under way.
func (m *model) crash(s *state, at engine.At, _ *engine.Recorder) {
	o := &s.oms[at[0]]
	*o = ozoneManager{process: down, applied: o.flushed, flushed: o.flushed, lastConfApplied: o.lastConfApplied}
	s.ring[at[0]].Stop()
}

func (m *model) blocksRestart(s *state, at engine.At) engine.Reason {
	switch s.oms[at[0]].process {
	case notStarted:
		return engine.Because("{0:om} has not started", int(at[0]))
	case up:
		return engine.Because("{0:om} is running", int(at[0]))
	}
	return engine.Reason{}
}

// restart starts an OM from its ozone-site.xml and its disk. The new snapshot provider has all peers
// of that file, which is the report's workaround.
func (m *model) restart(s *state, at engine.At, rec *engine.Recorder) {
	x := at[0]
	o := &s.oms[x]
	o.process = up
	o.members = ha.Started(&m.rules[x], s.config, regularly, rec)
	s.ring.Resume(x, o.flushed)
	o.noteConfsThrough(&s.ring[x], o.applied)
}

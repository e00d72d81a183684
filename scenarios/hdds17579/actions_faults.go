package hdds17579

import (
	"interleave/engine"
	"interleave/engine/ozone/raft"
)

// faultActions returns the faults, each followed by the action that ends it.
func (m *model) faultActions() []action {
	eachOM := engine.Each(omArgs)
	eachBucket := eachOMWith(bucketArgs)
	all := []action{
		{
			Name:   "stall",
			Key:    "st",
			Sign:   engine.Fault,
			Each:   eachBucket,
			Absent: m.absentUnlessFaultIsOn("stall"),
			Unless: m.blocksLockBucket,
			Do:     m.lockBucket,
		},
		{
			Name:   "release",
			Key:    "rl",
			Fair:   true,
			Each:   eachBucket,
			Absent: m.absentUnlessFaultIsOn("stall"),
			Unless: m.blocksUnlockBucket,
			Do:     m.unlockBucket,
		},
		{
			Name:   "pause",
			Key:    "p",
			Sign:   engine.Fault,
			Each:   eachOM,
			Absent: m.absentUnlessFaultIsOn("pause"),
			Unless: m.blocksPauseFlush,
			Do:     m.pauseFlush,
		},
		{Name: "unpause", Key: "u", Each: eachOM, Absent: m.absentUnlessFaultIsOn("pause"), Unless: m.blocksResumeFlush, Do: m.resumeFlush},
		{
			Name:   "cut",
			Key:    "ct",
			Sign:   engine.Fault,
			Each:   eachOM,
			Absent: m.absentUnlessFaultIsOn("cut"),
			Unless: m.blocksPartition,
			Do:     m.partition,
		},
		{Name: "heal", Key: "hl", Each: eachOM, Absent: m.absentUnlessFaultIsOn("cut"), Unless: m.blocksReconnect, Do: m.reconnect},
		{
			Name:   "crash",
			Key:    "cx",
			Sign:   engine.Fault,
			Each:   eachOM,
			Absent: m.absentUnlessFaultIsOn("crash"),
			Unless: m.blocksCrash,
			Do:     m.crash,
		},
		{Name: "restart", Key: "rs", Each: eachOM, Absent: m.absentUnlessFaultIsOn("crash"), Unless: m.blocksRestart, Do: m.restart},
	}
	for i := range all {
		all[i].Group = engine.GroupEnvironment
	}
	return all
}

func (m *model) blocksLockBucket(s *state, at engine.At) engine.Reason {
	if why := s.blocksIfDown(at[0]); !why.Well() {
		return why
	}
	if s.oms[at[0]].lockedBuckets.has(at[1]) {
		return engine.Because("{1:om} has locked bucket {0:bucket} already", int(at[1]), int(at[0]))
	}
	return engine.Reason{}
}

// lockBucket holds the lock of bucket at[1], with which the report's test holds up the apply executor.
func (m *model) lockBucket(s *state, at engine.At, _ *engine.Recorder) {
	s.oms[at[0]].lockedBuckets.add(at[1])
}

func (m *model) blocksUnlockBucket(s *state, at engine.At) engine.Reason {
	if why := s.blocksIfDown(at[0]); !why.Well() {
		return why
	}
	if !s.oms[at[0]].lockedBuckets.has(at[1]) {
		return engine.Because("bucket {0:bucket} is not locked on {1:om}", int(at[1]), int(at[0]))
	}
	return engine.Reason{}
}

func (m *model) unlockBucket(s *state, at engine.At, _ *engine.Recorder) {
	s.oms[at[0]].lockedBuckets.remove(at[1])
}

// blocksPauseFlush requires that no batch is being flushed.
func (m *model) blocksPauseFlush(s *state, at engine.At) engine.Reason {
	if why := s.blocksFlushThread(at[0]); !why.Well() {
		return why
	}
	if o := &s.oms[at[0]]; o.Swapped > o.Flushed {
		return engine.Because("{0:om} is still flushing", int(at[0]))
	}
	return engine.Reason{}
}

// pauseFlush pauses the double buffer, as the report does to stop an OM with unflushed writes.
func (m *model) pauseFlush(s *state, at engine.At, _ *engine.Recorder) {
	s.oms[at[0]].flushPaused = true
}

func (m *model) blocksResumeFlush(s *state, at engine.At) engine.Reason {
	if why := s.blocksIfDown(at[0]); !why.Well() {
		return why
	}
	if !s.oms[at[0]].flushPaused {
		return engine.Because("flushing is not paused on {0:om}", int(at[0]))
	}
	return engine.Reason{}
}

func (m *model) resumeFlush(s *state, at engine.At, _ *engine.Recorder) {
	s.oms[at[0]].flushPaused = false
}

func (m *model) blocksPartition(s *state, at engine.At) engine.Reason {
	if s.partitioned.Has(at[0]) {
		return engine.Because("{0:om} is partitioned", int(at[0]))
	}
	return s.blocksIfDown(at[0])
}

// partition cuts an OM off from the other OMs. Clients still reach it.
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

// blocksCrash bounds the model to one crash for each term after the first.
func (m *model) blocksCrash(s *state, at engine.At) engine.Reason {
	if why := s.blocksIfDown(at[0]); !why.Well() {
		return why
	}
	if int8(s.crashes) >= m.maxTerms-1 {
		return engine.Because("this run has at most {0|crash|crashes}", int(m.maxTerms)-1)
	}
	return engine.Reason{}
}

// crash loses all that is not on disk: the role, the commit index, the apply queue, the table cache
// and the double buffer. It also ends a read and a run of a service on that OM.
func (m *model) crash(s *state, at engine.At, _ *engine.Recorder) {
	x := at[0]
	o := &s.oms[x]
	s.crashes++
	o.Stop()
	o.down = true
	o.flushPaused = false
	o.lockedBuckets = 0
	s.ring[x].Stop()
	m.forgetLeader(s, raft.Only(x))
	if r := &s.client.read; r.om == x && r.isOpen() {
		s.client.read = read{phase: rejected, mode: r.mode, om: x, rejection: readFailed}
	}
	if s.service.om == newOptionalOM(x) {
		s.service.done = true
	}
	m.resumeStartupWait(s)
}

func (m *model) blocksRestart(s *state, at engine.At) engine.Reason {
	if !s.oms[at[0]].down {
		return engine.Because("{0:om} is running", int(at[0]))
	}
	return engine.Reason{}
}

// restart starts an OM as a follower, which replays its log after the last flushed write.
func (m *model) restart(s *state, at engine.At, rec *engine.Recorder) {
	x := at[0]
	o := &s.oms[x]
	o.down = false
	if m.applying.Has(x) {
		s.ring.Resume(x, o.Flushed)
	}
	recordRestart(x, o.Flushed, &s.ring[x], rec)
}

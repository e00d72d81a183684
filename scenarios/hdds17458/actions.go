package hdds17458

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

type action = engine.Action[state]

var omArgs = kit.Replicas("om", 3)

// actions returns all actions of the model. Their order is the order in which events are listed.
func (m *model) actions() []action {
	all := append(m.applyActions(), m.flushActions()...)
	all = append(all, m.pauseActions()...)
	all = append(all, m.snapshotReaderActions()...)
	all = append(all, m.crashActions()...)
	return append(all, m.leaderActions()...)
}

// omAction completes the action a, so that it has one event for each OM. The functions blocks and
// do are its guard and its effect on that OM. After the effect, the leader submits the purge if it
// now may.
func (m *model) omAction(a action, blocks func(*om.OM, *om.Rules) engine.Reason, do func(*om.OM, *om.Rules, *engine.Recorder)) action {
	a.Each = engine.Each(omArgs)
	a.Absent = m.absentIfNoOM(a.Absent)
	a.Unless = func(s *state, at engine.At) engine.Reason { return blocks(&s.oms[at[0]], &m.rules[at[0]]) }
	a.Do = func(s *state, at engine.At, r *engine.Recorder) {
		do(&s.oms[at[0]], &m.rules[at[0]], r)
		m.submitPurgeIfFlushed(s)
	}
	return a
}

// absentIfNoOM returns an Action.Absent function that rejects events of OMs that the setup lacks.
// For other events it calls the function next, which may be nil.
func (m *model) absentIfNoOM(next func(engine.At) string) func(engine.At) string {
	return func(at engine.At) string {
		for _, i := range at {
			if int(i) >= m.omCount {
				return fmt.Sprintf("this run has only %d OMs", m.omCount)
			}
		}
		if next != nil {
			return next(at)
		}
		return ""
	}
}

// absentIfOff returns an Action.Absent function under which an action has no events in a setup in
// which the named setting is off.
func (m *model) absentIfOff(setting string) func(engine.At) string {
	return func(engine.At) string { return kit.NotOff(m.setup, setting) }
}

// withoutRecorder adapts an effect that needs no rules and records nothing.
func withoutRecorder(do func(*om.OM)) func(*om.OM, *om.Rules, *engine.Recorder) {
	return func(o *om.OM, _ *om.Rules, _ *engine.Recorder) { do(o) }
}

func (m *model) applyActions() []action {
	apply := m.omAction(action{Name: "apply", Key: "a", Group: engine.GroupApply, Fair: true,
		Label: "{0} applies the next entry", Ozone: "OzoneManagerStateMachine.applyTransaction"},
		nil, (*om.OM).Apply)
	apply.Unless = func(s *state, at engine.At) engine.Reason { return m.blocksApply(s, at) }
	apply.Says = func(s *state, at engine.At) engine.Words {
		o := &s.oms[at[0]]
		i := o.Applied + 1
		if o.Waits(&m.rules[at[0]]) {
			return entryWords("begin", "om%d starts %s and waits for a flush", i, i, at)
		}
		return m.entryWordsWithRequest("apply", "om%d applies %s", i, i, at)
	}
	resume := m.omAction(action{Name: "resume", Key: "r", Group: engine.GroupApply, Fair: true,
		Label: "{0} stops waiting", Ozone: "OMBucketDeleteRequest.bucketContainsSnapshot"},
		(*om.OM).BlocksResume, (*om.OM).Resume)
	resume.Says = func(s *state, at engine.At) engine.Words {
		i := s.oms[at[0]].Applied + 1
		return m.entryWordsWithRequest("finish", "om%d stops waiting and finishes %s", i, i, at)
	}
	return []action{apply, resume}
}

// blocksApply returns why OM at[0] cannot apply its next entry, or the zero Reason if it can.
// Besides the OM's own reasons, the leader may not have submitted that entry yet.
func (m *model) blocksApply(s *state, at engine.At) engine.Reason {
	o := &s.oms[at[0]]
	if o.Process == om.Up && !o.Waiting && o.Applied == s.last && int(s.last) < len(m.log) {
		return engine.Because("om{0} must flush entry {1} before the purge can enter the log", int(s.leader)+1, int(m.gate.after))
	}
	return o.BlocksApply(&m.rules[at[0]], s.last)
}

func (m *model) flushActions() []action {
	swap := m.omAction(action{Name: "swap", Key: "s", Group: engine.GroupFlush, Fair: true,
		Label: "{0} starts to flush", Ozone: "OzoneManagerDoubleBuffer.swapCurrentAndReadyBuffer"},
		(*om.OM).BlocksSwap, withoutRecorder((*om.OM).Swap))
	swap.Says = func(s *state, at engine.At) engine.Words {
		o := &s.oms[at[0]]
		words := entryWords("", "om%d starts to flush %s", o.Swapped+1, o.Applied, at)
		words.Brief = "start flush"
		return words
	}
	flush := m.omAction(action{Name: "flush", Key: "f", Group: engine.GroupFlush, Fair: true,
		Label: "{0} flushes its next batch", Ozone: "OzoneManagerDoubleBuffer.flushBatch"},
		(*om.OM).BlocksFlush, (*om.OM).Flush)
	flush.Says = func(s *state, at engine.At) engine.Words {
		from, to := s.oms[at[0]].Head(&m.rules[at[0]])
		return m.entryWordsWithRequest("flush", "om%d flushes %s", from, to, at)
	}
	evict := m.omAction(action{Name: "evict", Key: "e", Group: engine.GroupFlush, Fair: true,
		Label: "{0} evicts a flushed batch from its cache", Ozone: "PartialTableCache.evictCache"},
		(*om.OM).BlocksEvict, (*om.OM).Evict)
	evict.Says = func(s *state, at engine.At) engine.Words {
		from, to := s.oms[at[0]].Oldest()
		return entryWords("evict", "om%d evicts %s from its cache", from, to, at)
	}
	idle := m.omAction(action{Name: "idle", Key: "i", Group: engine.GroupFlush, Fair: true,
		Label: "{0} finds nothing more to flush", Brief: "end flush", Ozone: "OzoneManagerDoubleBuffer.flushTransactions"},
		(*om.OM).BlocksIdle, withoutRecorder((*om.OM).Idle))
	return []action{swap, flush, evict, idle}
}

// entryWordsWithRequest is like entryWords, but adds the request to the sentence if there is only
// one entry: "om1 flushes entry 3: SnapshotPurge s1", but "om1 flushes entries 4 to 5".
func (m *model) entryWordsWithRequest(brief, sentence string, from, to int8, at engine.At) engine.Words {
	w := entryWords(brief, sentence, from, to, at)
	if from == to {
		w.Sentence += ": " + m.log.At(from).String()
	}
	return w
}

// entryWords returns the texts for an event of OM at[0] on the log entries in the range [from, to].
// The format sentence, "om%d flushes %s", becomes "om1 flushes entries 4 to 5", and brief, "flush",
// becomes "flush 4–5".
func entryWords(brief, sentence string, from, to int8, at engine.At) engine.Words {
	numbers := fmt.Sprint(from)
	if from != to {
		numbers = fmt.Sprintf("%d–%d", from, to)
	}
	return engine.Words{
		Sentence: fmt.Sprintf(sentence, at[0]+1, engine.Entries(int(from), int(to))),
		Brief:    brief + " " + numbers,
	}
}

func (m *model) pauseActions() []action {
	return []action{
		m.omAction(action{Name: "pause", Key: "p", Group: engine.GroupEnvironment, Sign: engine.Fault, Label: "{0} pauses its flush thread", Brief: "pause flush",
			Ozone: "OzoneManagerDoubleBuffer.pause", Absent: m.absentIfOff("pause")},
			(*om.OM).BlocksPause, withoutRecorder((*om.OM).Pause)),
		m.omAction(action{Name: "unpause", Key: "u", Group: engine.GroupEnvironment, Label: "{0} resumes its flush thread", Brief: "resume flush",
			Ozone: "OzoneManagerDoubleBuffer.unpause", Absent: m.absentIfOff("pause")},
			(*om.OM).BlocksUnpause, withoutRecorder((*om.OM).Unpause)),
	}
}

func (m *model) snapshotReaderActions() []action {
	const snapshot = 0 // s1, the one that is purged
	return []action{
		m.omAction(action{Name: "open-reader", Key: "or", Group: engine.GroupEnvironment, Label: "{0} opens snapshot s1 for a reader", Brief: "open reader",
			Ozone: "OmSnapshotManager.getActiveSnapshot", Absent: m.absentIfOff("reader")},
			func(o *om.OM, r *om.Rules) engine.Reason { return o.BlocksOpen(r, snapshot) },
			withoutRecorder(func(o *om.OM) { o.Open(snapshot) })),
		m.omAction(action{Name: "close-reader", Key: "cr", Group: engine.GroupEnvironment, Fair: true, Label: "{0} closes snapshot s1 for its reader", Brief: "close reader",
			Ozone: "ReferenceCounted.decrementRefCount", Absent: m.absentIfOff("reader")},
			(*om.OM).BlocksClose, withoutRecorder((*om.OM).Close)),
	}
}

func (m *model) crashActions() []action {
	return []action{
		m.omAction(action{Name: "crash", Key: "cx", Group: engine.GroupEnvironment, Sign: engine.Fault, Label: "{0} crashes", Absent: m.absentIfOff("crash")},
			(*om.OM).BlocksCrash, withoutRecorder((*om.OM).Crash)),
		m.omAction(action{Name: "restart", Key: "rs", Group: engine.GroupEnvironment, Label: "{0} restarts", Absent: m.absentIfOff("crash")},
			(*om.OM).BlocksRestart, withoutRecorder((*om.OM).Restart)),
	}
}

func (m *model) leaderActions() []action {
	elect := m.omAction(action{Name: "elect", Key: "el", Group: engine.GroupEnvironment, Sign: engine.Election, Label: "{0} becomes the leader",
		Ozone: "OzoneManagerStateMachine.notifyLeaderChanged", Absent: m.absentIfOff("leader-change")},
		(*om.OM).BlocksCrash, nil)
	elect.Unless = m.blocksElect
	elect.Do = func(s *state, at engine.At, _ *engine.Recorder) {
		s.leader = at[0]
		m.submitPurgeIfFlushed(s)
	}
	read := m.omAction(action{Name: "read", Key: "rd", Group: engine.GroupEnvironment, Label: "{0} answers a client that asks for bucket b", Brief: "read bucket",
		Ozone: "OzoneManager.getBucketInfo", Absent: m.absentIfOff("leader-change")},
		(*om.OM).BlocksCrash, nil)
	read.Unless = m.blocksRead
	read.Do = m.readBucket
	install := action{Name: "install", Key: "in", Group: engine.GroupEnvironment, Each: engine.Pairs(omArgs),
		Label: "{1} installs a checkpoint from {0}", Brief: "copy to {1}", Ozone: "OzoneManager.installCheckpoint",
		Absent: m.absentIfNoOM(m.absentIfOff("install")), Unless: m.blocksInstall, Do: m.installCheckpoint}
	return []action{elect, read, install}
}

func (m *model) blocksElect(s *state, at engine.At) engine.Reason {
	if s.leader == at[0] {
		return engine.Because("om{0} is the leader", int(at[0])+1)
	}
	return s.oms[at[0]].BlocksCrash(&m.rules[at[0]])
}

func (m *model) blocksRead(s *state, at engine.At) engine.Reason {
	if s.leader != at[0] {
		return engine.Because("om{0} is not the leader. Clients ask om{1}", int(at[0])+1, int(s.leader)+1)
	}
	return s.oms[at[0]].BlocksCrash(&m.rules[at[0]])
}

// readBucket lets a client ask OM at[0] whether bucket b exists. It stores the answer in s.reads,
// and records it in r as a message to the client.
func (m *model) readBucket(s *state, at engine.At, r *engine.Recorder) {
	s.reads[at[0]] = bucketNotFound
	if s.oms[at[0]].HasBucket(om.BucketB) {
		s.reads[at[0]] = bucketFound
	}
	r.Message(omArgs[at[0]].Name, "client", [...]string{bucketFound: "bucket b exists", bucketNotFound: "BUCKET_NOT_FOUND"}[s.reads[at[0]]])
}

func (m *model) blocksInstall(s *state, at engine.At) engine.Reason {
	from, to := at[0], at[1]
	return s.oms[to].BlocksInstall(&m.rules[to], &s.oms[from], &m.rules[from])
}

func (m *model) installCheckpoint(s *state, at engine.At, r *engine.Recorder) {
	from := s.oms[at[0]]
	s.oms[at[1]].Install(&from)
	r.Message(omArgs[at[0]].Name, omArgs[at[1]].Name, "checkpoint")
	m.submitPurgeIfFlushed(s)
}

package hdds17458

import (
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/om"
)

// properties returns the rules. delete-succeeds is among them only if the log lets an OM delete the
// bucket, since a bucket with a live snapshot must not be deleted.
func (m *model) properties() []engine.Property[state] {
	progress := engine.Eventually("progress", "Every DeleteBucket returns, unless its OM is down", m.checkAllAnswered)
	progress.Again = m.setup.Is("crash", "on") // a restart takes answers away
	all := []engine.Property[state]{
		engine.Always("agreement", "The replicas agree", m.checkAgreement),
		engine.Always("state-agreement", "The replicas flush the same data", m.checkStateAgreement),
		engine.Always("log-function", "A response depends only on the log", m.checkAnswersFollowLog),
		engine.Always("no-termination", "No OM terminates", m.checkNoTermination),
		engine.Always("no-false-delete", "A snapshot protects its bucket", m.checkNoFalseDelete),
		progress,
	}
	if slices.ContainsFunc(m.deletes, func(i int) bool { return m.expected[i] == om.OK }) {
		all = append(all, engine.Reachable("delete-succeeds", "The bucket can be deleted", m.checkBucketDeleted))
	}
	return all
}

// checkAgreement fails if two OMs have answered the same entry differently.
func (m *model) checkAgreement(s *state) engine.Reason {
	for i := 1; i <= len(m.log); i++ {
		first := -1
		for k := range m.omCount {
			a := s.oms[k].Answers[i]
			switch {
			case a == om.NoAnswer:
			case first < 0:
				first = k
			case a != s.oms[first].Answers[i]:
				return m.disagreementReason(i, first, k, s.oms[first].Answers[i], a)
			}
		}
	}
	return engine.Reason{}
}

// disagreementReason returns the reason for OM x having answered log entry i with the first answer,
// and OM y with the second. x and y count from 0. It points to the cell of x's answer if the log
// does not imply that answer, and otherwise to y's.
func (m *model) disagreementReason(i, x, y int, first, second om.Answer) engine.Reason {
	wrong := y
	if first != m.expected[i] {
		wrong = x
	}
	switch {
	case m.log.At(int8(i)).Op != om.DeleteBucket:
	case first == om.OK && second == om.ContainsSnapshot:
		return engine.Because("The replicas have diverged: om{1} deleted the bucket, om{2} refused @ om{3}/answer/{0}", i, x+1, y+1, wrong+1)
	case first == om.ContainsSnapshot && second == om.OK:
		return engine.Because("The replicas have diverged: om{1} deleted the bucket, om{2} refused @ om{3}/answer/{0}", i, y+1, x+1, wrong+1)
	}
	return engine.Because("The replicas have diverged: entry {0} returned {2:answer} on om{1}, {4:answer} on om{3} @ om{5}/answer/{0}",
		i, x+1, int(first), y+1, int(second), wrong+1)
}

// checkStateAgreement fails if an OM has terminated, since it can never catch up. It also fails if
// two OMs have different rows in RocksDB, although both are up, wait for nothing, and have applied,
// flushed and evicted the same entries.
func (m *model) checkStateAgreement(s *state) engine.Reason {
	for k := range m.omCount {
		if s.oms[k].Process == om.Terminated {
			return engine.Because("om{0} has terminated, so its RocksDB never catches up with the other replicas @ om{0}/state", k+1)
		}
	}
	for a := range m.omCount {
		for b := a + 1; b < m.omCount; b++ {
			if why := compareFlushedRows(&s.oms[a], &s.oms[b], a, b); !why.Well() {
				return why
			}
		}
	}
	return engine.Reason{}
}

func compareFlushedRows(x, y *om.OM, a, b int) engine.Reason {
	if !x.Settled() || !y.Settled() || x.Flushed != y.Flushed {
		return engine.Reason{}
	}
	switch {
	case x.Bucket.DB != y.Bucket.DB:
		with, without := a, b
		if y.Bucket.DB[om.BucketB]+y.Bucket.DB[om.BucketC] > x.Bucket.DB[om.BucketB]+x.Bucket.DB[om.BucketC] {
			with, without = b, a
		}
		return engine.Because("After flushing the same entries, om{0} has the bucket in RocksDB and om{1} does not @ om{0}/bucket/b om{1}/bucket/b om{0}/volume/used-namespace om{1}/volume/used-namespace", with+1, without+1)
	case x.Volume.DB != y.Volume.DB:
		return engine.Because("After flushing the same entries, om{0} and om{1} have a different usedNamespace @ om{0}/volume/used-namespace om{1}/volume/used-namespace", a+1, b+1)
	case x.Snapshot.DB != y.Snapshot.DB:
		return engine.Because("After flushing the same entries, om{0} and om{1} have different snapshots @ om{0}/snapshot-info/s1 om{1}/snapshot-info/s1", a+1, b+1)
	}
	return engine.Reason{}
}

// checkAnswersFollowLog fails if an OM's answer to a DeleteBucket is not the one that the log
// implies.
func (m *model) checkAnswersFollowLog(s *state) engine.Reason {
	for _, i := range m.deletes {
		for k := range m.omCount {
			if a := s.oms[k].Answers[i]; a != om.NoAnswer && a != m.expected[i] {
				return wrongAnswerReason(i, k, m.expected[i], a)
			}
		}
	}
	return engine.Reason{}
}

// wrongAnswerReason returns the reason for OM k, counted from 0, having answered the DeleteBucket
// at log entry i with the answer a instead of the expected one.
func wrongAnswerReason(i, k int, expected, a om.Answer) engine.Reason {
	switch {
	case expected == om.OK && a == om.ContainsSnapshot:
		return engine.Because("om{1} returned CONTAINS_SNAPSHOT, although the last snapshot is purged @ om{1}/answer/{0}", i, k+1)
	case expected == om.ContainsSnapshot && a == om.OK:
		return engine.Because("om{1} deleted a bucket that has a snapshot @ om{1}/answer/{0}", i, k+1)
	}
	return engine.Because("om{1} returned {2:answer} for entry {0}, where the log implies {3:answer} @ om{1}/answer/{0}", i, k+1, int(a), int(expected))
}

// checkNoTermination fails if the flush thread of an OM has ended its process.
func (m *model) checkNoTermination(s *state) engine.Reason {
	for k := range m.omCount {
		if s.oms[k].Process == om.Terminated {
			return engine.Because("om{0} terminated, because its flush of CreateSnapshot could not look up the bucket @ om{0}/state", k+1)
		}
	}
	return engine.Reason{}
}

// checkNoFalseDelete fails if an OM has deleted a bucket with a snapshot that is not purged.
func (m *model) checkNoFalseDelete(s *state) engine.Reason {
	for _, i := range m.deletes {
		for k := range m.omCount {
			if m.protected[i] && s.oms[k].Answers[i] == om.OK {
				return engine.Because("om{1} deleted a bucket that has a snapshot @ om{1}/answer/{0}", i, k+1)
			}
		}
	}
	return engine.Reason{}
}

// checkAllAnswered fails while an OM that is up has not answered a DeleteBucket. An OM that has
// installed a checkpoint past that entry never applies it, and need not answer.
//
// While an OM is down, only a paused flush thread counts. Otherwise OMs that crash in turn for ever
// would break the rule in every version, and so would a leader for which nobody holds an election.
func (m *model) checkAllAnswered(s *state) engine.Reason {
	oms := s.oms[:m.omCount]
	isHeldUp := int(s.last) < len(m.log) && oms[s.leader].Paused || slices.ContainsFunc(oms, func(o om.OM) bool { return waitsForPausedFlush(&o) })
	if !isHeldUp && slices.ContainsFunc(oms, func(o om.OM) bool { return o.Process == om.Down }) {
		return engine.Reason{}
	}
	for _, i := range m.deletes {
		for k := range m.omCount {
			if s.oms[k].Process == om.Up && s.oms[k].Answers[i] == om.NoAnswer && int(s.oms[k].Applied) < i {
				return engine.Because("om{1} has not answered DeleteBucket ~ om{1} never answers DeleteBucket @ om{1}/answer/{0}", i, k+1)
			}
		}
	}
	return engine.Reason{}
}

// checkBucketDeleted fails until an OM has answered OK to a DeleteBucket and flushed it.
func (m *model) checkBucketDeleted(s *state) engine.Reason {
	for _, i := range m.deletes {
		for k := range m.omCount {
			if s.oms[k].Answers[i] == om.OK && int(s.oms[k].Flushed) >= i {
				return engine.Reason{}
			}
		}
	}
	return engine.Because("no OM has deleted the bucket yet")
}

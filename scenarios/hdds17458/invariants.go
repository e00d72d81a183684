package hdds17458

import (
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/om"
)

// properties returns the model's properties. delete-succeeds is among them only if the log lets an OM delete the
// bucket, since a bucket with a live snapshot must not be deleted.
func (m *model) properties() []engine.Property[state] {
	progress := engine.Eventually("progress", "Every DeleteBucket returns, unless its OM is down", m.everyDeleteIsAnswered)
	progress.Again = m.setup.Is("crash", "on") // an OM loses answers when it restarts
	all := []engine.Property[state]{
		engine.Always("agreement", "The replicas agree", m.answersAgree),
		engine.Always("state-agreement", "The replicas flush the same data", m.flushedDataAgrees),
		engine.Always("log-function", "A response depends only on the log", m.answersFollowLog),
		engine.Always("no-termination", "No OM terminates", m.noOMHasTerminated),
		engine.Always("no-false-delete", "A snapshot protects its bucket", m.snapshotsProtectBucket),
		progress,
	}
	if slices.ContainsFunc(m.deletes, func(i int) bool { return m.expected[i] == om.OK }) {
		all = append(all, engine.Reachable("delete-succeeds", "The bucket can be deleted", m.bucketIsDeleted))
	}
	return all
}

// answersAgree is the main invariant: all OMs that have answered an entry have given the same answer.
func (m *model) answersAgree(s *state) engine.Reason {
	for i := 1; i <= len(m.log); i++ {
		first := -1
		for k := range m.omCount {
			a := s.oms[k].Answers[i]
			if a == om.NoAnswer {
				continue
			}
			switch {
			case first < 0:
				first = k
			case a != s.oms[first].Answers[i]:
				return m.disagreementReason(i, first, k, s.oms[first].Answers[i], a)
			}
		}
	}
	return engine.Reason{}
}

// flushedDataAgrees holds if every two OMs have the same rows, as far as rowsAgree compares them. An
// OM that has terminated violates it, since it cannot catch up until it is restarted.
func (m *model) flushedDataAgrees(s *state) engine.Reason {
	for k := range m.omCount {
		if s.oms[k].Process == om.Terminated {
			return engine.Because("om{0} has terminated, so its RocksDB cannot catch up with the other replicas"+highlightProcess, k+1)
		}
	}
	for a := range m.omCount {
		for b := a + 1; b < m.omCount; b++ {
			if why := rowsAgree(s, a, b); !why.Well() {
				return why
			}
		}
	}
	return engine.Reason{}
}

// rowsAgree holds if the OMs a and b have the same rows in RocksDB. It compares them only if both are up, wait
// for nothing, and have applied, flushed and evicted the same entries.
func rowsAgree(s *state, a, b int) engine.Reason {
	switch x, y := &s.oms[a], &s.oms[b]; {
	case !x.Settled() || !y.Settled() || x.Flushed != y.Flushed:
		return engine.Reason{}
	case x.Bucket.DB != y.Bucket.DB:
		return missingBucketReason(s, a, b)
	case x.Volume.DB != y.Volume.DB:
		return engine.Because("After flushing the same entries, om{0} and om{1} have a different usedNamespace"+highlightVolumes, a+1, b+1)
	case x.Snapshot.DB != y.Snapshot.DB:
		return engine.Because("After flushing the same entries, om{0} and om{1} have different snapshots"+highlightSnapshots, a+1, b+1)
	}
	return engine.Reason{}
}

// answersFollowLog holds if each answer to a DeleteBucket is the one that the log alone implies.
func (m *model) answersFollowLog(s *state) engine.Reason {
	for _, i := range m.deletes {
		for k := range m.omCount {
			if a := s.oms[k].Answers[i]; a != om.NoAnswer && a != m.expected[i] {
				return wrongAnswerReason(i, k, m.expected[i], a)
			}
		}
	}
	return engine.Reason{}
}

// noOMHasTerminated holds until the flush thread of an OM ends its process.
func (m *model) noOMHasTerminated(s *state) engine.Reason {
	for k := range m.omCount {
		if s.oms[k].Process == om.Terminated {
			return engine.Because("om{0} terminated, because its flush of CreateSnapshot could not look up the bucket"+highlightProcess, k+1)
		}
	}
	return engine.Reason{}
}

// snapshotsProtectBucket holds unless an OM has deleted a bucket with a snapshot that is not purged.
func (m *model) snapshotsProtectBucket(s *state) engine.Reason {
	for _, i := range m.deletes {
		for k := range m.omCount {
			if m.protected[i] && s.oms[k].Answers[i] == om.OK {
				return engine.Because("om{1} deleted a bucket that has a snapshot"+highlightAnswer, i, k+1)
			}
		}
	}
	return engine.Reason{}
}

// everyDeleteIsAnswered holds if each OM that is up has answered every DeleteBucket. An OM that has
// installed a checkpoint past that entry never applies it, and need not answer.
//
// While an OM is down, only a paused flush thread counts. Otherwise OMs that crash in turn forever
// would violate the property in every version, and so would a leader for which nobody holds an election.
func (m *model) everyDeleteIsAnswered(s *state) engine.Reason {
	if m.isAnyOMDown(s) && !m.isHeldUpByPause(s) {
		return engine.Reason{}
	}
	for _, i := range m.deletes {
		for k := range m.omCount {
			if s.oms[k].Process == om.Up && s.oms[k].Answers[i] == om.NoAnswer && int(s.oms[k].Applied) < i {
				return engine.Because("om{1} has not answered DeleteBucket ~ om{1} never answers DeleteBucket"+highlightAnswer, i, k+1)
			}
		}
	}
	return engine.Reason{}
}

func (m *model) isAnyOMDown(s *state) bool {
	return slices.ContainsFunc(s.oms[:m.omCount], func(o om.OM) bool { return o.Process == om.Down })
}

// isHeldUpByPause reports whether a paused flush thread keeps the purge out of the log, or keeps an
// OM waiting inside DeleteBucket.
func (m *model) isHeldUpByPause(s *state) bool {
	return m.isPurgeWithheld(s) && s.oms[s.leader].Paused ||
		slices.ContainsFunc(s.oms[:m.omCount], func(o om.OM) bool { return waitsForPausedFlush(&o) })
}

func waitsForPausedFlush(o *om.OM) bool { return o.Waiting && o.Paused && o.Applied > o.Swapped }

// bucketIsDeleted holds once an OM has answered OK to a DeleteBucket and flushed it.
func (m *model) bucketIsDeleted(s *state) engine.Reason {
	for _, i := range m.deletes {
		for k := range m.omCount {
			if s.oms[k].Answers[i] == om.OK && int(s.oms[k].Flushed) >= i {
				return engine.Reason{}
			}
		}
	}
	return engine.Because("no OM has deleted the bucket yet")
}

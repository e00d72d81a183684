package hdds16092

import "interleave/engine"

// properties returns the properties of the model. The main invariant is index-covers. The properties from
// no-termination to progress describe the failures that can follow when it is violated.
func (m *model) properties() []engine.Property[state] {
	return []engine.Property[state]{
		engine.Always("index-covers", "The transaction index covers every flushed entry", indexCoversFlushedRows),
		engine.Always("index-true", "The transaction index covers no unflushed entry", m.indexCoversOnlyFlushedRows),
		engine.Always("no-termination", "No OM terminates", noOMHasTerminated),
		engine.Always("agreement", "The replicas agree", m.answersAgree),
		engine.Always("state-agreement", "The replicas flush the same data", m.flushedDataAgrees),
		engine.Always("blocks-kept", "No live key loses its blocks", m.liveBlocksAreKept),
		engine.Eventually("progress", "Every OM flushes the whole log", m.everyOMFlushesLog),
		engine.Reachable("snapshot-counts", "A Ratis snapshot can raise the transaction index", m.snapshotHasRaisedIndex),
	}
}

// indexCoversFlushedRows holds if no RocksDB has rows of an entry after its transaction index. A
// restart would apply such an entry again.
func indexCoversFlushedRows(s *state) engine.Reason {
	for x := range s.oms {
		if o := &s.oms[x]; o.isIndexTooLow() {
			const text = "om{0} has flushed through entry {1}, but its transaction index is back at {2}" + highlightIndexAndRows
			return engine.Because(text, x+1, int(o.Rows), int(o.Index))
		}
	}
	return engine.Reason{}
}

func (r *replica) isIndexTooLow() bool { return r.Index < r.Rows }

// indexCoversOnlyFlushedRows holds if each RocksDB has the rows of all transactions up to its
// transaction index. The index may go on over CONF entries, which have no rows.
func (m *model) indexCoversOnlyFlushedRows(s *state) engine.Reason {
	for x := range s.oms {
		if o := &s.oms[x]; m.raftLog.Transaction(o.Index) > o.Rows {
			const text = "om{0} has transaction index {1}, but has flushed only through entry {2}" + highlightIndexAndRows
			return engine.Because(text, x+1, int(o.Index), int(o.Rows))
		}
	}
	return engine.Reason{}
}

// noOMHasTerminated holds until an exception in a request ends the process of an OM.
func noOMHasTerminated(s *state) engine.Reason {
	for x := range s.oms {
		if s.oms[x].phase == terminated {
			return engine.Because("om{0} terminated: it applied a flushed entry again, and the key already has a higher updateID"+highlightProcessAndIndex, x+1)
		}
	}
	return engine.Reason{}
}

// answersAgree holds if all OMs that have answered an entry have given the same answer.
func (m *model) answersAgree(s *state) engine.Reason {
	for i := 1; i <= int(m.lastEntry()); i++ {
		first := -1
		for x := range s.oms {
			a := s.oms[x].answers[i]
			if a == noAnswer {
				continue
			}
			switch {
			case first < 0:
				first = x
			case a != s.oms[first].answers[i]:
				return engine.Because("The replicas have diverged: entry {0} returned {2:answer} on om{1}, {4:answer} on om{3}"+highlightAnswers,
					i, first+1, int(s.oms[first].answers[i]), x+1, int(a))
			}
		}
	}
	return engine.Reason{}
}

// flushedDataAgrees holds if all OMs have the same keys with the same blocks in RocksDB, and the
// same deletedTable. It excuses an OM that has not flushed the whole log, and ignores updateIDs and
// open keys.
func (m *model) flushedDataAgrees(s *state) engine.Reason {
	for x := range s.oms {
		for y := x + 1; y < len(s.oms); y++ {
			a, b := &s.oms[x], &s.oms[y]
			if !m.hasFlushedLog(a) || !m.hasFlushedLog(b) {
				continue
			}
			for k := range a.db.keyTable {
				if a.db.keyTable[k].blocks != b.db.keyTable[k].blocks {
					return engine.Because("After flushing the whole log, om{1} and om{2} have different rows for key {0:key}"+highlightKeys, k, x+1, y+1)
				}
			}
			if a.db.deletedTable != b.db.deletedTable {
				return engine.Because("After flushing the whole log, om{0} and om{1} list different blocks for deletion"+highlightDeletedTables, x+1, y+1)
			}
		}
	}
	return engine.Reason{}
}

// hasFlushedLog reports whether an OM is up, and has applied and flushed the whole log.
func (m *model) hasFlushedLog(o *replica) bool {
	return o.phase == up && o.Handed == m.lastEntry() && o.Executed == o.Flushed && o.Applied >= o.Flushed
}

// liveBlocksAreKept holds if each RocksDB lists for deletion only what the log deletes when each
// entry is applied once.
func (m *model) liveBlocksAreKept(s *state) engine.Reason {
	for x := range s.oms {
		if !s.oms[x].db.deletedTable.isSubsetOf(m.expected.deletedTable) {
			return engine.Because("om{0} lists the blocks of a live key for deletion"+highlightDeletedTable, x+1)
		}
	}
	return engine.Reason{}
}

// everyOMFlushesLog holds once all OMs have flushed the whole log. An OM that is down is not exempt: a restart is a
// fair event, so it happens sooner or later.
func (m *model) everyOMFlushesLog(s *state) engine.Reason {
	for x := range s.oms {
		if !m.hasFlushedLog(&s.oms[x]) {
			return engine.Because("om{0} has not flushed the whole log ~ om{0} never stays up with the whole log applied and flushed"+highlightRows, x+1)
		}
	}
	return engine.Reason{}
}

// snapshotHasRaisedIndex holds once a transaction index points to a CONF entry. Only a snapshot writes such an
// index, so a fix whose snapshots write nothing never reaches this state.
func (m *model) snapshotHasRaisedIndex(s *state) engine.Reason {
	for x := range s.oms {
		if o := &s.oms[x]; o.Index > 0 && m.raftLog.At(o.Index).Conf() && o.Rows < o.Index {
			return engine.Reason{}
		}
	}
	return engine.Because("no Ratis snapshot has raised a transaction index yet")
}

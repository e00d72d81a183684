package hdds16092

import "interleave/engine"

// properties are what must hold.
func (m *model) properties() []engine.Property[state] {
	return []engine.Property[state]{
		engine.Always("index-covers", "The transaction index covers every flushed entry", m.disclaimed),
		engine.Always("index-true", "The transaction index covers no unflushed entry", m.missing),
		engine.Always("no-termination", "No OM terminates", m.termination),
		engine.Always("agreement", "The replicas agree", m.disagreement),
		engine.Always("state-agreement", "The replicas flush the same data", m.divergence),
		engine.Always("blocks-kept", "No live key loses its blocks", m.doomed),
		engine.Eventually("progress", "Every OM flushes the whole log", m.behind),
		engine.Reachable("snapshot-counts", "A Ratis snapshot can raise the transaction index", m.standstill),
	}
}

// disclaimed: a database has rows of an entry after the one that its index names.
func (m *model) disclaimed(s *state) engine.Reason {
	for x := range s.oms {
		if o := &s.oms[x]; o.Rows > o.Index {
			return engine.Because("om{0} has flushed through entry {1}, but its transaction index is back at {2} @ om{0}/index om{0}/rows", x+1, int(o.Rows), int(o.Index))
		}
	}
	return engine.Reason{}
}

// missing: an index names an entry whose rows, or those of one before it, are not
// in the database.
func (m *model) missing(s *state) engine.Reason {
	for x := range s.oms {
		if o := &s.oms[x]; m.node.Transaction(o.Index) > o.Rows {
			return engine.Because("om{0} has transaction index {1}, but has flushed only through entry {2} @ om{0}/index om{0}/rows", x+1, int(o.Index), int(o.Rows))
		}
	}
	return engine.Reason{}
}

// termination: a request has ended an OM's process.
func (m *model) termination(s *state) engine.Reason {
	for x := range s.oms {
		if o := &s.oms[x]; o.phase == terminated {
			return engine.Because("om{0} terminated: it applied a flushed entry again, and the key already has a higher updateID @ om{0}/state om{0}/index", x+1)
		}
	}
	return engine.Reason{}
}

// disagreement: two OMs that ran an entry gave different answers.
func (m *model) disagreement(s *state) engine.Reason {
	for i := 1; i <= int(m.last()); i++ {
		first := -1
		for x := range s.oms {
			switch a := s.oms[x].answers[i]; {
			case a == noAnswer:
			case first < 0:
				first = x
			case a != s.oms[first].answers[i]:
				return engine.Because("The replicas have diverged: entry {0} returned {2:answer} on om{1}, {4:answer} on om{3} @ om{1}/answer/{0} om{3}/answer/{0}",
					i, first+1, int(s.oms[first].answers[i]), x+1, int(a))
			}
		}
	}
	return engine.Reason{}
}

// settled reports whether an OM has the whole log in its database.
func (m *model) settled(o *member) bool {
	return o.phase == up && o.Handed == m.last() && o.Executed == o.Flushed && o.Applied >= o.Flushed
}

// divergence: two OMs have the whole log in their databases, and a key, or what is to
// be deleted, is not the same in both.
func (m *model) divergence(s *state) engine.Reason {
	for x := range s.oms {
		for y := x + 1; y < len(s.oms); y++ {
			a, b := &s.oms[x], &s.oms[y]
			if !m.settled(a) || !m.settled(b) {
				continue
			}
			for k, row := range a.rows.keys {
				if other := b.rows.keys[k]; row.blocks != other.blocks {
					return engine.Because("After flushing the whole log, om{1} and om{2} have different rows for key {0:key} @ om{1}/key/{0:key} om{2}/key/{0:key}", k, x+1, y+1)
				}
			}
			if a.rows.doomed != b.rows.doomed {
				return engine.Because("After flushing the whole log, om{0} and om{1} list different blocks for deletion @ om{0}/deleted om{1}/deleted", x+1, y+1)
			}
		}
	}
	return engine.Reason{}
}

// doomed: a deletedTable has blocks that no request of the log has deleted when it
// is applied once.
func (m *model) doomed(s *state) engine.Reason {
	for x := range s.oms {
		for b := old; b <= fresh; b++ {
			if bit := uint8(1) << b; s.oms[x].rows.doomed&^m.after.doomed&bit != 0 {
				return engine.Because("om{0} lists the blocks of a live key for deletion @ om{0}/deleted", x+1)
			}
		}
	}
	return engine.Reason{}
}

// behind: an OM has not got through the log. One that is down is started again.
func (m *model) behind(s *state) engine.Reason {
	for x := range s.oms {
		if o := &s.oms[x]; !m.settled(o) {
			return engine.Because("om{0} has not flushed the whole log ~ om{0} never flushes the whole log @ om{0}/rows", x+1)
		}
	}
	return engine.Reason{}
}

// standstill: no snapshot has written an index that a commit never writes, that of a
// CONF entry.
func (m *model) standstill(s *state) engine.Reason {
	for x := range s.oms {
		if o := &s.oms[x]; o.Index > 0 && m.node.At(o.Index).Conf() && o.Rows < o.Index {
			return engine.Reason{}
		}
	}
	return engine.Because("no Ratis snapshot has raised a transaction index yet")
}

package etcd13766

import "interleave/engine"

// properties returns the model's properties. The main invariant is no-skip, and atomic is about its cause.
func (m *model) properties() []engine.Property[state] {
	return []engine.Property[state]{
		engine.Always("no-skip", "No member skips an entry that it has not written", m.noWriteIsSkipped),
		engine.Always("no-repeat", "No member writes an entry twice", m.noWriteIsRepeated),
		engine.Always("atomic", "The consistent index on disk matches the data on disk", m.diskIndexMatchesData),
		engine.Eventually("all-committed", "Each member has every key on disk in the end", m.everyKeyIsOnDisk),
	}
}

// noWriteIsSkipped holds if each member has the write of every entry that its apply loop has passed.
// A member that is down has passed none.
func (m *model) noWriteIsSkipped(s *state) engine.Reason {
	const text = "m{0} has skipped entry {1} without writing it, so key {2:key} is lost on m{0}" + highlightKeyInMemory
	return m.findViolation(s, (*member).hasSkipped, text)
}

func (m *member) hasSkipped(e int) bool { return e < int(m.appliedIndex) && m.memory.writes[e] == 0 }

// noWriteIsRepeated holds if no member has written an entry twice, in memory or on disk.
func (m *model) noWriteIsRepeated(s *state) engine.Reason {
	return m.findViolation(s, (*member).hasRepeated, "m{0} has written entry {1} twice, so its revision is too high"+highlightRevision)
}

func (m *member) hasRepeated(e int) bool { return m.memory.writes[e] > 1 || m.disk.writes[e] > 1 }

// diskIndexMatchesData holds if each disk has the writes of exactly the entries that its consistent
// index covers. It asks nothing of the memory.
func (m *model) diskIndexMatchesData(s *state) engine.Reason {
	const indexAhead = "m{0} has consistent index {3} on disk, but not the write of entry {1}" + highlightDiskIndex
	if why := m.findViolation(s, (*member).isIndexAhead, indexAhead); !why.Well() {
		return why
	}
	return m.findViolation(s, (*member).isIndexBehind, "m{0} has the write of entry {1} on disk, but consistent index {3}"+highlightDiskIndex)
}

func (m *member) isIndexAhead(e int) bool {
	return e < int(m.disk.consistentIndex) && m.disk.writes[e] == 0
}
func (m *member) isIndexBehind(e int) bool {
	return e >= int(m.disk.consistentIndex) && m.disk.writes[e] > 0
}

// everyKeyIsOnDisk holds once each member has committed the write of every entry. A member that is down is not
// exempt: a restart is a fair event, so it happens sooner or later.
func (m *model) everyKeyIsOnDisk(s *state) engine.Reason {
	return m.findViolation(s, (*member).lacksOnDisk, "m{0} does not have key {2:key} on disk ~ m{0} never gets key {2:key}"+highlightKeyOnDisk)
}

func (m *member) lacksOnDisk(e int) bool { return m.disk.writes[e] == 0 }

// findViolation returns the finding for the first member and entry e, counted from 0, for which
// isWrong is true. The finding's numbers are the member, the entry, its key and the consistent
// index on disk.
func (m *model) findViolation(s *state, isWrong func(r *member, e int) bool, finding string) engine.Reason {
	for i := range m.memberCount {
		for e := range m.entryCount {
			if r := &s.members[i]; isWrong(r, e) {
				return engine.Because(finding, i+1, e+1, e, int(r.disk.consistentIndex))
			}
		}
	}
	return engine.Reason{}
}

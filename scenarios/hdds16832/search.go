package hdds16832

import (
	"interleave/engine"
	"interleave/engine/ozone/ha"
	"interleave/engine/ozone/raft"
)

// This file only makes searches faster. The guards decide what can happen.

// These are the facts about one OM. Those of OM x are shifted by x*factsPerOM bits.
const (
	mayStart engine.Facts = 1 << iota
	mayJoin
	hasCrashed
	isUp
	mayLead
	mayWrite
	mayCommit
	maySnapshot
	hasPurged
	mayLearn
	confIsNext
	writeIsNext
	installQueued
	installFailed
	installDownloaded
	mayCrash
	lacksEntry // shifted by the number of a leader: that leader's log has an entry to send

	factsPerOM = 21
)

// factsNeededByEvent returns the facts without which an event's guard says no.
func factsNeededByEvent(action string, at engine.At) engine.Facts {
	of := func(x int8, f engine.Facts) engine.Facts { return f << (x * factsPerOM) }
	switch action {
	case "replicate":
		return of(at[1], isUp|lacksEntry<<at[0])
	case "notify":
		return of(at[0], hasPurged) | of(at[1], isUp)
	}
	return of(at[0], factOfAction[action])
}

var factOfAction = map[string]engine.Facts{
	"start": mayStart, "bootstrap": mayJoin, "elect": mayLead, "write": mayWrite, "commit": mayCommit,
	"learn": mayLearn, "conf": confIsNext, "apply": writeIsNext, "snapshot": maySnapshot,
	"install": installQueued, "install-failed": installFailed, "reload": installDownloaded,
	"step-down": isUp, "cut": isUp, "crash": mayCrash, "restart": hasCrashed,
}

// filterFacts returns the facts about all OMs.
func (m *model) filterFacts(s *state) (all engine.Facts) {
	leader := s.leader()
	crashes := m.allowsPartitions || s.firstDown() < 0
	for i := range s.oms {
		x := int8(i)
		o := &s.oms[i]
		n := &s.ring[i]
		var f engine.Facts
		switch {
		case o.process == down:
			f = hasCrashed
		case o.process == notStarted && s.config.Has(x):
			f = mayStart
		case o.process == notStarted:
			f = mayJoin
		default:
			f = isUp | installFacts[o.install.Status] | factsIf(crashes, mayCrash)
			if o.applied < n.Commit {
				f |= writeIsNext >> factsIf(n.At(o.applied+1).Conf(), 1)
			}
			if leader >= 0 {
				l := &s.ring[leader]
				f |= factsIf(n.Term != l.Term, mayLearn) | factsIf(n.Commit < l.Commit, mayLearn)
			}
			if n.Role == raft.Leader {
				all |= m.leaderFacts(s, i)
			} else {
				f |= factsIf(n.Term < m.maxTerms, mayLead)
			}
		}
		all |= f << (i * factsPerOM)
	}
	return all
}

// leaderFacts returns the facts about a leader that is up, and about what the others lack of its log.
func (m *model) leaderFacts(s *state, l int) engine.Facts {
	n := &s.ring[l]
	mostEntries := int(s.oms[l].applied-n.Snapshot) * max(m.indexesPerConf, m.indexesPerWrite)
	all := factsIf(n.Last < m.maxEntries, mayWrite) | factsIf(n.Commit != n.Last, mayCommit) |
		factsIf(mostEntries >= m.snapshotThreshold, maySnapshot) | factsIf(n.Purged > 0, hasPurged)
	all <<= l * factsPerOM
	for f := range s.ring {
		if f != l {
			shared := raft.Common(n, &s.ring[f])
			all |= (factsIf(shared < n.Last, lacksEntry) & factsIf(shared >= n.Purged, lacksEntry)) << (f*factsPerOM + l)
		}
	}
	return all
}

var installFacts = [ha.Installed + 1]engine.Facts{ha.Queued: installQueued, ha.Failed: installFailed, ha.Downloaded: installDownloaded}

// factsIf returns the facts if the condition is true, and otherwise none.
func factsIf(condition bool, f engine.Facts) engine.Facts {
	if condition {
		return f
	}
	return 0
}

// searchParameters returns all that guards, effects and properties read beside the state. Two pairs of
// versions compute the same function in different ways, as TestEquivalentVersions shows for every
// input.
func (m *model) searchParameters() model {
	p := *m
	p.setup = engine.Setup{}
	for i := range p.rules {
		v := &p.rules[i].Version
		v.AddsAlways = v.AddsAlways || v.PutsFirst
		v.PutsFirst = false
		v.ChecksNull = v.ChecksNull || v.CatchesAll
		v.CatchesAll = false
	}
	return p
}

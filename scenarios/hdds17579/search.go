package hdds17579

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
)

// This file only makes searches faster. The guards decide what can happen.

// These are the facts about one OM. Those of OM x are shifted by x*factsPerOM bits.
const (
	leads engine.Facts = 1 << iota
	mayLead
	mayCommit
	mayLearn
	confIsNext
	writeIsNext
	isCalling
	mayApply
	maySwap
	mayFlush
	hasRead
	lacksEntry // shifted by the number of a leader: that leader's log has an entry to send

	factsPerOM = 16
)

// factsNeededByEvent returns the facts without which an event's guard says no.
func factsNeededByEvent(action string, at engine.At) engine.Facts {
	if action == "replicate" {
		return lacksEntry << at[0] << (at[1] * factsPerOM)
	}
	return factOfAction[action] << (at[0] * factsPerOM)
}

var factOfAction = map[string]engine.Facts{
	"write": leads, "step-down": leads, "commit": mayCommit, "learn": mayLearn, "elect": mayLead,
	"hand": writeIsNext, "conf": confIsNext, "conf-end": isCalling, "apply": mayApply, "swap": maySwap, "flush": mayFlush,
	"index": hasRead, "serve": hasRead, "timeout": hasRead, "service-start": leads, "service-submit": leads,
}

// filterFacts returns the facts about all OMs.
func (m *model) filterFacts(s *state) (all engine.Facts) {
	if r := &s.client.read; r.isOpen() {
		all = hasRead << (r.om * factsPerOM)
	}
	leader := s.leader()
	for i := range s.oms {
		o := &s.oms[i]
		n := &s.ring[i]
		f := factsIf(o.Calling, isCalling) | factsIf(o.Executed < o.Handed, mayApply) |
			factsIf(o.Executed != o.Swapped, maySwap) | factsIf(o.Swapped != o.Flushed, mayFlush)
		if o.Handed < n.Commit {
			f |= writeIsNext >> factsIf(n.At(o.Handed+1).Conf(), 1)
		}
		if leader >= 0 {
			l := &s.ring[leader]
			f |= factsIf(n.Term != l.Term, mayLearn) | factsIf(n.Commit < l.Commit, mayLearn) | factsIf(s.leaderUnknown.Has(int8(i)), mayLearn)
		}
		if n.Role == raft.Leader {
			f |= leads | factsIf(n.Commit != n.Last, mayCommit)
			for k := range s.ring {
				if k != i && s.ring[k].Term <= n.Term {
					all |= factsIf(raft.Common(n, &s.ring[k]) < n.Last, lacksEntry) << (k*factsPerOM + i)
				}
			}
		} else {
			f |= factsIf(n.Term < m.maxTerms, mayLead)
		}
		all |= f << (i * factsPerOM)
	}
	return all
}

// factsIf returns the facts if the condition is true, and otherwise none.
func factsIf(condition bool, f engine.Facts) engine.Facts {
	if condition {
		return f
	}
	return 0
}

// searchParameters returns everything besides the state that guards, effects and properties read. It clears the
// mechanisms of a version that no run of this setup can reach.
func (m *model) searchParameters() model {
	p := *m
	p.setup = engine.Setup{}
	for i := range p.versions {
		v := &p.versions[i]
		v.RejectsFollowerRead = v.RejectsFollowerRead && m.readOptions.Linearizable && m.readModes[om.AllowFollower]
		v.LeaseIsForFollowers = v.LeaseIsForFollowers && m.readOptions.Lease
		v.ServiceWaits = v.ServiceWaits && m.service.isDeleting()
		v.NotifiesInOrder = v.NotifiesInOrder && m.usesReadIndex // otherwise no read waits for an index
	}
	return p
}

package hdds16832

import (
	"interleave/engine"
	"interleave/engine/ozone/ha"
	"interleave/engine/ozone/raft"
)

func (m *model) properties() []engine.Property[state] {
	tolerated := engine.AlwaysEventually("one-failure-tolerated", "Two of three OMs can commit a write, if they are connected and one leads", m.uncommitted)
	if m.setup.Is("crash", "off") {
		tolerated.Inapplicable = "no OM can crash in this setup"
	}
	all := []engine.Property[state]{
		engine.Always("provider-mirrors-peers", "Every snapshot provider has all peers of its OM", m.mismatch),
		engine.Always("no-unhandled-error", "No checkpoint install ends in an unhandled exception", m.unhandled),
		engine.Always("no-lost-entry", "No committed entry is lost", m.lost),
		engine.AlwaysEventually("catch-up", "An OM that is behind the purged log catches up, if it can reach the leader", m.stuck),
		tolerated,
		engine.Reachable("install-succeeds", "A checkpoint install can succeed", m.neverInstalled),
		engine.Reachable("write-commits", "A write can succeed with two of three OMs", m.neverCommitted),
	}
	if !m.minCommit || m.notifiesForPrevious { // otherwise nobody needs a checkpoint of b
		all = append(all, engine.Reachable("install-from-b", "om1 can download a checkpoint from om2", m.neverFromB))
	}
	return all
}

// mismatch: the three lists of an OM differ. An event changes all three of them,
// so there is no moment between; one that is not in the ring yet has none.
func (m *model) mismatch(s *state) engine.Reason {
	for i := range s.oms {
		x, o := int8(i), &s.oms[i]
		if o.process != up || !o.members.Raft.Has(x) || o.members.Mirrored(x) {
			continue
		}
		if !o.members.HasProvider {
			return engine.Because("{0:om} has peers, but no snapshot provider @ {0:key}/provider", i)
		}
		missing := (o.members.Nodes | o.members.Raft.Without(x)) &^ o.members.Provider
		if l := s.leader(); l >= 0 && missing.Has(l) && s.needsCheckpoint(x) {
			return engine.Because("{0:om} cannot catch up: it needs a checkpoint, and its snapshot provider lacks the leader {1:om} @ {0:key}/provider", i, int(l))
		}
		for n := range int8(oms) {
			if missing.Has(n) {
				return engine.Because("{1:om} is a peer of {0:om}, but is missing from its snapshot provider @ {0:key}/provider", i, int(n))
			}
		}
		return engine.Because("The snapshot provider of {0:om} has an OM that is not a peer @ {0:key}/provider", i)
	}
	return engine.Reason{}
}

// unhandled: an exception has left installSnapshotFromLeader.
func (m *model) unhandled(s *state) engine.Reason {
	for i := range s.oms {
		if o := &s.oms[i]; o.install.Status == ha.Failed {
			if o.members.Provider.Has(o.install.From) {
				return engine.Because("{0:om} could not download the checkpoint of {1:om}, and did not handle the exception @ {0:key}/install {0:key}/provider", i, int(o.install.From))
			}
			return engine.Because("NullPointerException: {0:om} cannot install a checkpoint, because its snapshot provider lacks {1:om} @ {0:key}/install {0:key}/provider", i, int(o.install.From))
		}
	}
	return engine.Reason{}
}

// lost: two OMs have committed different entries, or the leader lacks one that
// is committed.
func (m *model) lost(s *state) engine.Reason {
	l := s.leader()
	for i := range s.ring {
		for j := range i {
			least := min(s.ring[i].Commit, s.ring[j].Commit)
			if same := raft.Common(&s.ring[i], &s.ring[j]); same < least {
				return engine.Because("{1:om} and {2:om} have committed different entries at index {0} @ {1:key}/log/{0} {2:key}/log/{0}", int(same)+1, j, i)
			}
		}
		if l < 0 {
			continue
		}
		if same := raft.Common(&s.ring[i], &s.ring[l]); same < s.ring[i].Commit {
			return engine.Because("{2:om} leads, but lacks entry {0}, which {1:om} has committed @ {1:key}/log/{0}", int(same)+1, i, int(l))
		}
	}
	return engine.Reason{}
}

// stuck: an OM that is up and connected needs an entry that the leader has
// purged, or that it cannot send. A leader that is cut off, and one of an older
// term, does not count.
func (m *model) stuck(s *state) engine.Reason {
	l := s.leader()
	if l < 0 || s.cut.Has(l) || s.ring[l].Purged == 0 {
		return engine.Reason{}
	}
	for i := range s.oms {
		f := int8(i)
		if s.oms[i].process == up && !s.cut.Has(f) && s.ring.Behind(l, f) && s.oms[i].applied < s.ring[l].Purged {
			return engine.Because("{0:om} is behind, and {1:om} has purged the entries that it needs ~ {0:om} never catches up with the leader {1:om} @ {0:key}/applied {0:key}/install", i, int(l))
		}
		if s.oms[i].process == up && !s.cut.Has(f) && l != f && s.ring[l].Members().Has(f) && s.ring.Orphan(l, f, m.previous(s, l)) {
			return engine.Because("{0:om} is behind, and {1:om} cannot send its next entry ~ {0:om} never catches up @ {0:key}/applied {0:key}/install", i, int(l))
		}
	}
	return engine.Reason{}
}

// uncommitted: a ring of three, one OM of it down and the others connected, and
// the leader has an entry that is not committed.
func (m *model) uncommitted(s *state) engine.Reason {
	l := s.leader()
	if l < 0 || s.cut != 0 || s.down() < 0 || s.ring[l].Members() != all || s.up().Len() != oms-1 {
		return engine.Reason{}
	}
	if n := &s.ring[l]; n.Last > n.Commit {
		return engine.Because("{0:om} is down, and the others have not committed entry {1} ~ Only {0:om} is down, but the others never commit entry {1} @ {2:key}/commit", int(s.down()), m.index(n, n.Commit)+1, int(l))
	}
	return engine.Reason{}
}

// neverInstalled: no OM has installed a checkpoint.
func (m *model) neverInstalled(s *state) engine.Reason {
	for i := range s.oms {
		if s.oms[i].install.Status == ha.Installed {
			return engine.Reason{}
		}
	}
	return engine.Because("no checkpoint install has succeeded yet")
}

// neverFromB: a has downloaded no checkpoint from b.
func (m *model) neverFromB(s *state) engine.Reason {
	if i := &s.oms[omA].install; i.Status == ha.Downloaded && i.From == omB {
		return engine.Reason{}
	}
	return engine.Because("om1 has downloaded no checkpoint from om2 yet")
}

// neverCommitted: in no ring of three a write is committed that one of the OMs
// does not have.
func (m *model) neverCommitted(s *state) engine.Reason {
	l := s.leader()
	if l >= 0 && s.ring[l].Members() == all {
		n := &s.ring[l]
		_, _, conf := n.Conf()
		for i := range s.ring {
			if n.Commit > conf && s.ring.Match(l, int8(i)) < n.Commit {
				return engine.Reason{}
			}
		}
	}
	return engine.Because("no write has succeeded with two of three OMs yet")
}

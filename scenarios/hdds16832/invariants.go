package hdds16832

import (
	"interleave/engine"
	"interleave/engine/ozone/ha"
	"interleave/engine/ozone/raft"
)

// Each property is a function that is named after what it requires. It returns what is wrong in a state, or the
// zero Reason if the property holds. Constants that begin with "highlight" only name cells.

// properties returns the model's properties.
func (m *model) properties() []engine.Property[state] {
	const toleratedTitle = "Two of three OMs can commit a write, if they are connected and one leads"
	tolerated := engine.AlwaysEventually("one-failure-tolerated", toleratedTitle, m.twoOfThreeCommit)
	if m.setup.Is("crash", "off") {
		tolerated.Inapplicable = "no OM can crash in this setup"
	}
	all := []engine.Property[state]{
		engine.Always("provider-mirrors-peers", "Every snapshot provider has all peers of its OM", m.providerHasAllPeers),
		engine.Always("no-unhandled-error", "No checkpoint install ends in an unhandled exception", m.installErrorsAreHandled),
		engine.Always("no-lost-entry", "No committed entry is lost", m.committedEntriesSurvive),
		engine.AlwaysEventually("catch-up", "An OM that is behind the purged log catches up, if it can reach the leader", m.laggingOMCatchesUp),
		tolerated,
		engine.Reachable("install-succeeds", "A checkpoint install can succeed", m.installCanSucceed),
		engine.Reachable("write-commits", "A write can succeed with two of three OMs", m.twoOfThreeCanCommit),
	}
	if !m.purgesToMinCommit || m.notifiesForPrevious { // otherwise nobody needs a checkpoint of om2
		all = append(all, engine.Reachable("install-from-b", "om1 can download a checkpoint from om2", m.om1CanDownloadFromOM2))
	}
	return all
}

// providerHasAllPeers is the main invariant: the snapshot provider of an OM has exactly the peers that
// peerNodesMap and the Ratis server have. One event changes all three, so there is no moment between.
//
// Exempt are an OM that is not running, and one that has not yet learned that it is in the ring. An OM
// without peers needs no provider.
func (m *model) providerHasAllPeers(s *state) engine.Reason {
	for x := range int8(oms) {
		o := &s.oms[x]
		isExempt := o.process != up || !o.members.Raft.Has(x)
		if !isExempt && !o.members.Mirrored(x) {
			return s.providerFinding(x)
		}
	}
	return engine.Reason{}
}

// providerFinding returns how the snapshot provider of an OM differs from its peers.
func (s *state) providerFinding(x int8) engine.Reason {
	members := &s.oms[x].members
	if !members.HasProvider {
		return engine.Because("{0:om} has peers, but no snapshot provider"+highlightProvider, int(x))
	}
	missing := (members.Nodes | members.Raft.Without(x)) &^ members.Provider
	if l := s.leader(); l >= 0 && missing.Has(l) && s.needsCheckpoint(x) {
		return engine.Because("{0:om} cannot catch up: it needs a checkpoint, and its snapshot provider lacks the leader {1:om}"+highlightProvider, int(x), int(l))
	}
	for peer := range int8(oms) {
		if missing.Has(peer) {
			return engine.Because("{1:om} is a peer of {0:om}, but is missing from its snapshot provider"+highlightProvider, int(x), int(peer))
		}
	}
	return engine.Because("The snapshot provider of {0:om} has an OM that is not a peer"+highlightProvider, int(x))
}

// installErrorsAreHandled requires that no exception leaves OzoneManager.installSnapshotFromLeader. A
// download that fails with an IOException satisfies the property, because that is caught.
func (m *model) installErrorsAreHandled(s *state) engine.Reason {
	for i := range s.oms {
		if o := &s.oms[i]; o.install.Status == ha.Failed {
			if o.members.Provider.Has(o.install.From) {
				return engine.Because("{0:om} could not download the checkpoint of {1:om}, and did not handle the exception"+highlightInstallAndProvider, i, int(o.install.From))
			}
			return engine.Because("NullPointerException: {0:om} cannot install a checkpoint, because its snapshot provider lacks {1:om}"+highlightInstallAndProvider, i, int(o.install.From))
		}
	}
	return engine.Reason{}
}

// committedEntriesSurvive requires that no two OMs have committed different entries, and that the leader
// of the highest term has every committed entry. A deposed leader is exempt from the second part.
func (m *model) committedEntriesSurvive(s *state) engine.Reason {
	l := s.leader()
	for i := range s.ring {
		for j := range i {
			least := min(s.ring[i].Commit, s.ring[j].Commit)
			if same := raft.Common(&s.ring[i], &s.ring[j]); same < least {
				return engine.Because("{1:om} and {2:om} have committed different entries at index {0}"+highlightBothEntries, int(same)+1, j, i)
			}
		}
		if l < 0 {
			continue
		}
		if same := raft.Common(&s.ring[i], &s.ring[l]); same < s.ring[i].Commit {
			return engine.Because("{2:om} leads, but lacks entry {0}, which {1:om} has committed"+highlightEntry, int(same)+1, i, int(l))
		}
	}
	return engine.Reason{}
}

// laggingOMCatchesUp requires that a follower does not stay forever in a state in which the leader cannot send it
// its next entry. A follower that is down or partitioned is exempt. So are all states in which the highest term has
// no leader, or its leader is partitioned.
func (m *model) laggingOMCatchesUp(s *state) engine.Reason {
	l := s.leader()
	if l < 0 || s.partitioned.Has(l) || s.ring[l].Purged == 0 {
		return engine.Reason{}
	}
	for f := range int8(oms) {
		o := &s.oms[f]
		if o.process != up || s.partitioned.Has(f) {
			continue
		}
		switch {
		case s.ring.Behind(l, f) && o.applied < s.ring[l].Purged:
			return engine.Because("{0:om} is behind, and {1:om} has purged the entries that it needs ~ {0:om} never catches up with the leader {1:om}"+highlightAppliedAndInstall, int(f), int(l))
		case l != f && s.ring[l].Members().Has(f) && s.ring.Orphan(l, f, m.previousEntry(s, l)):
			return engine.Because("{0:om} is behind, and {1:om} cannot send its next entry ~ {0:om} never catches up"+highlightAppliedAndInstall, int(f), int(l))
		}
	}
	return engine.Reason{}
}

// twoOfThreeCommit requires that a ring of three with exactly one OM down commits every entry of its
// leader sooner or later. Exempt are states with a partition, and those without a leader, since no
// election happens by itself.
func (m *model) twoOfThreeCommit(s *state) engine.Reason {
	l := s.leader()
	if l < 0 || s.partitioned != 0 {
		return engine.Reason{}
	}
	isOneOfThreeDown := s.firstDown() >= 0 && s.ring[l].Members() == allOMs && s.running().Len() == oms-1
	if !isOneOfThreeDown {
		return engine.Reason{}
	}
	if n := &s.ring[l]; n.Last > n.Commit {
		return engine.Because("{0:om} is down, and the others have not committed entry {1} ~ Only {0:om} is down, but the others never commit entry {1}"+highlightLeaderCommit, int(s.firstDown()), m.logIndex(n, n.Commit)+1, int(l))
	}
	return engine.Reason{}
}

// installCanSucceed must hold in some state, so that a fix cannot pass by never installing.
func (m *model) installCanSucceed(s *state) engine.Reason {
	for i := range s.oms {
		if s.oms[i].install.Status == ha.Installed {
			return engine.Reason{}
		}
	}
	return engine.Because("no checkpoint install has succeeded yet")
}

// om1CanDownloadFromOM2 must hold in some state. It tells the patch from fixes that only handle the error.
func (m *model) om1CanDownloadFromOM2(s *state) engine.Reason {
	if i := &s.oms[om1].install; i.Status == ha.Downloaded && i.From == om2 {
		return engine.Reason{}
	}
	return engine.Because("om1 has downloaded no checkpoint from om2 yet")
}

// twoOfThreeCanCommit must hold in some state: a ring of three has committed a write that one OM lacks.
func (m *model) twoOfThreeCanCommit(s *state) engine.Reason {
	l := s.leader()
	if l >= 0 && s.ring[l].Members() == allOMs {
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

package hdds16832

import (
	"interleave/engine"
	"interleave/engine/ozone/ha"
	"interleave/engine/ozone/raft"
	"interleave/scenarios/kit"
)

// isRestored reports whether the OM whose install failed has caught up since.
func (n narrator) isRestored(at engine.Moment) bool {
	failed := stateAt(at, at.Harm)
	s := stateAt(at, at.Step)
	x := victim(at)
	if at.Rule != "no-unhandled-error" || !n.committedEntriesSurvive(s).Well() {
		return false
	}
	o := &s.oms[x]
	if o.process != up || o.install.Status == ha.Failed {
		return false
	}
	source := &failed.oms[failed.oms[x].install.From]
	return o.applied >= source.applied && !o.install.Busy(&n.rules[x])
}

// knownLimit returns the preset of the known limitation that a run shows, or "". Each of them leaves an OM behind,
// at least for a while, so the state of its install tells them apart.
func (n narrator) knownLimit(at engine.Moment) string {
	s := stateAt(at, at.Harm)
	x := victim(at)
	l := s.leader()
	if x < 0 || n.lacksLeader(s, x) {
		return ""
	}
	if at.Rule == "no-unhandled-error" {
		return kit.Only(failsOnOldConfiguration(at), "limit-bootstrap")
	}
	switch notifies := s.ring.BlocksNotify(l, x, n.previousEntry(s, l)).Well(); {
	case n.waitsInVain(s, l, x):
		return "limit-waiting"
	case n.notifiesForPrevious && !n.sparesInstalled && notifies && s.oms[x].applied >= s.ring[l].Purged:
		return "limit-already"
	}
	return ""
}

// failsOnOldConfiguration reports whether the failure is an install that throws because the OM has removed the
// leader from its peers.
func failsOnOldConfiguration(at engine.Moment) bool {
	if at.Rule != "no-unhandled-error" {
		return false
	}
	x := victim(at)
	return x >= 0 && stateAt(at, at.Harm).oms[x].hasDroppedSource()
}

// isOtherProblem reports whether a failure is a known limitation. None of them has the ticket's cause.
func (n narrator) isOtherProblem(at engine.Moment) bool { return n.knownLimit(at) != "" }

// describeStall names an OM that rejects entries until a notification that its leader does not send.
// No property fails for that alone: the OM is not behind the purged log, and the others may commit.
func (n narrator) describeStall(at engine.State) string {
	s := at.(state)
	l := s.leader()
	x := firstOM(func(x int8) bool {
		if l < 0 || s.oms[x].process != up {
			return false
		}
		return !s.partitioned.Has(x) && !s.partitioned.Has(l) && n.waitsInVain(&s, l, x)
	})
	if x < 0 {
		return ""
	}
	return omTitles[x] + " is stuck in a separate stall"
}

// victim returns the OM that the violated property is about, or -1. If the failure is that nothing commits, the
// victim is the follower that is running and lacks entries.
func victim(at engine.Moment) int8 {
	s := stateAt(at, at.Harm)
	l := s.leader()
	return firstOM(func(x int8) bool {
		if at.Rule != "one-failure-tolerated" {
			return kit.Blames(at, omKeys[x]+"/install")
		}
		return x != l && s.oms[x].process == up && s.ring.Match(l, x) < s.ring[l].Last
	})
}

// lacksLeader reports whether an OM needs a checkpoint, and has the ticket's defect: the OM that it has to ask is one
// of its peers, but is missing from its snapshot provider. No retry repairs that.
func (m *model) lacksLeader(s *state, x int8) bool {
	if x < 0 {
		return false
	}
	o := &s.oms[x]
	missing := o.missingPeers()
	if o.install.Status == ha.Failed {
		return missing.Has(o.install.From)
	}
	return m.mustInstall(s, x) && o.install.Status != ha.Downloaded && missing.Has(s.leader())
}

// missingPeers returns the peers of the OM that its snapshot provider lacks.
func (o *ozoneManager) missingPeers() raft.Peers { return o.members.Nodes &^ o.members.Provider }

// hasDroppedSource reports whether the OM is in an install, and the leader that asked for it is no longer its peer.
// The notification has added that peer, so an old configuration entry has removed it since.
func (o *ozoneManager) hasDroppedSource() bool {
	isAsked := o.install.Status == ha.Queued || o.install.Status == ha.Failed
	return isAsked && !o.members.Nodes.Has(o.install.From)
}

// firstOM returns the first OM that passes a test, or -1.
func firstOM(passes func(x int8) bool) int8 {
	for x := range int8(oms) {
		if passes(x) {
			return x
		}
	}
	return -1
}

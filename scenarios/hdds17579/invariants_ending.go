package hdds17579

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

// isFresh reports whether the client has an answer with every acknowledged write.
func (n narrator) isFresh(s *state) bool {
	r := &s.client.read
	return r.phase == answered && r.foundThrough >= s.client.acked.last()
}

// isRestingPlace reports whether the leader has answered the client's last read. The client can read forever, so a
// run may end in such a state.
func (n narrator) isRestingPlace(at engine.State) bool {
	s := at.(state)
	return s.client.read.phase == answered && s.client.read.om == s.leader()
}

// isRestored reports whether a fresh read has followed the stale one, and no other failure has occurred.
func (n narrator) isRestored(at engine.Moment) bool {
	failed := stateAt(at, at.Harm)
	s := stateAt(at, at.Step)
	r := &failed.client.read
	hasEarlyWrite := n.writesNeedBucket && s.client.admittedWithout > 0
	hasOtherFailure := hasEarlyWrite || s.service.startedTooEarly || s.service.submittedStale
	return failed.client.read.isStale() && !hasOtherFailure && s.oms[r.om].Executed >= r.owedThrough && n.isFresh(s)
}

// isReadyBeforeApplied reports whether OM x violates readyMeansApplied.
func (n narrator) isReadyBeforeApplied(s *state, x int8) bool {
	return n.reportsReady(s, x) && !s.hasAppliedEarlierTerms(x)
}

// readPath says how a read has come to be stale.
type readPath int8

const (
	otherPath      readPath = iota
	byEarlyLeader           // a leader that reports ready answers at once
	byLease                 // a leader answers at once, whatever its status
	byStartupEntry          // Ratis lets the read go on at a startup entry
	byLowIndex              // the read index is below an acknowledged write
)

// stalePath returns the path of the read that fails.
func (n narrator) stalePath(at engine.Moment) readPath {
	s := stateAt(at, at.Harm)
	r := &s.client.read
	if !kit.Happens(at.Trace, at.Harm, "serve") {
		switch {
		case n.readOptions.Route(&n.versions[r.om], r.mode, om.LeaderNotReady) == om.Local:
			return byLease
		case n.isReadyBeforeApplied(s, r.om):
			return byEarlyLeader
		}
		return otherPath
	}
	if stateAt(at, at.Harm-1).client.read.readIndex < r.owedThrough {
		return byLowIndex
	}
	for i := r.foundThrough + 1; i <= s.oms[r.om].Handed; i++ {
		if s.ring[r.om].At(i).Conf() {
			return byStartupEntry
		}
	}
	return otherPath
}

// patchGap says why the patch would not refuse a read.
type patchGap int8

const (
	noGap        patchGap = iota
	onFollower            // the OM does not lead
	underLease            // the lease lets a leader answer that is not ready
	throughRatis          // a leader that is not ready passes the read on
	wasReady              // the leader was rightly ready when the read arrived
)

// findPatchGap returns why a patched OM would still accept the read that causes the failure.
func (n narrator) findPatchGap(at engine.Moment) patchGap {
	r := &stateAt(at, at.Harm).client.read
	patch := versionOf("term-check")
	arrival := at.Harm
	for !kit.Happens(at.Trace, arrival, "read") && arrival > 0 {
		arrival--
	}
	s := stateAt(at, arrival)
	switch way := n.readOptions.Route(&patch, r.mode, om.LeaderNotReady); {
	case !r.arrivedAtLeader:
		return onFollower
	case way == om.Local:
		return underLease
	case s.oms[r.om].Status(&patch, &s.ring[r.om]) == om.LeaderReady:
		return wasReady
	case way == om.Ratis:
		return throughRatis
	}
	return noGap
}

// arrivedBeforeElection reports whether the client's read arrived at a single OM that did not lead yet. Such a cluster
// has no follower in the usual sense.
func (n narrator) arrivedBeforeElection(s *state) bool {
	return n.members.Len() == 1 && !s.client.read.arrivedAtLeader
}

// knownLimit returns the preset of the known limit that a run shows, or "". Several limits violate the
// same property, so the path of the read tells them apart.
func (n narrator) knownLimit(at engine.Moment) string {
	s := stateAt(at, at.Harm)
	switch {
	case at.Rule == "service-run":
		return "surviving-run"
	case !s.client.read.isStale() || !kit.Happens(at.Trace, at.Harm, "read", "serve"):
		return ""
	case n.arrivedBeforeElection(s):
		return "limit-election"
	case n.stalePath(at) == byLowIndex && n.members.Len() == 1:
		return "limit-single"
	case n.findPatchGap(at) == underLease && s.client.read.mode == om.NoHint:
		return "limit-no-hint"
	}
	limits := map[patchGap]string{
		onFollower:   "limit-follower",
		underLease:   "limit-lease",
		throughRatis: "limit",
		wasReady:     "limit-terms",
	}
	return limits[n.findPatchGap(at)]
}

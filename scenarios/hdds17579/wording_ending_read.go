package hdds17579

import (
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

func (n narrator) describeMissedWrites(at engine.Moment) string {
	s, kind := stateAt(at, at.Step), "a read"
	r := &s.client.read
	switch {
	case !r.arrivedAtLeader:
		kind = "a follower's read"
	case r.mode != om.DefaultRead && r.mode != om.NoHint:
		kind = modeArgs[r.mode].Title
	}
	return kind + " misses " + countWrites(n.answeredWrites(s, r, r.foundThrough, r.owedThrough).len(), "acknowledged")
}

func staleEffect(at engine.Moment) string {
	return "The client gets KEY_NOT_FOUND, and never learns that this was wrong. The data is not lost: " +
		omNames[stateAt(at, at.Step).client.read.om] + " has it once it has applied its log."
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

// stalePath returns the path of the read that does the harm.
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

func (n narrator) whyStale(at engine.Moment) string {
	return map[readPath]string{
		byEarlyLeader: readyTooEarly,
		byLease: "With the local lease on, a leader answers " + modeArgs[stateAt(at, at.Harm).client.read.mode].Title +
			" from its own state, even if it has not applied the writes of earlier terms.",
		byStartupEntry: "Ratis counts a startup entry as applied at once, although earlier writes are still queued. So a read that waits for its read index goes on too early.",
		byLowIndex:     kit.Only(n.members.Len() == 1, "A single OM takes its commit index as the read index. Right after a restart that is below the acknowledged writes."),
	}[n.stalePath(at)]
}

// patchGap says why the patch would not refuse a read.
type patchGap int8

const (
	noGap        patchGap = iota
	onFollower            // the OM does not lead
	underLease            // the lease is tried before the status
	throughRatis          // a leader that is not ready passes the read on
	wasReady              // the leader was rightly ready when the read arrived
)

// findPatchGap returns why the patch would take the read that does the harm.
func (n narrator) findPatchGap(at engine.Moment) patchGap {
	r, patch := &stateAt(at, at.Harm).client.read, versionOf("term-check")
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

func (n narrator) patchOfRead(at engine.Moment) string {
	const notReady = "The patch makes the leader report that it is not ready, but "
	return map[patchGap]string{
		noGap:        waitsForFlush,
		onFollower:   "The patch only makes a new leader wait. It does not cover a read that an OM takes while it is a follower.",
		underLease:   notReady + "an OM tries its local lease before it checks that.",
		throughRatis: notReady + "an allow-follower read then goes to Ratis, which in some orders answers too early.",
		wasReady:     "The patch checks the leader's status when the read arrives, and not again when Ratis lets it go on.",
	}[n.findPatchGap(at)]
}

// knownLimit returns the preset of the known limit that a run shows, or "". Several limits break the
// same rule, so the path of the read tells them apart.
func (n narrator) knownLimit(at engine.Moment) string {
	s := stateAt(at, at.Harm)
	switch {
	case at.Rule == "service-run":
		return "surviving-run"
	case !s.client.read.isStale() || !kit.Happens(at.Trace, at.Harm, "read", "serve"):
		return ""
	case n.stalePath(at) == byLowIndex && n.members.Len() == 1:
		return "limit-single"
	case n.findPatchGap(at) == underLease && s.client.read.mode == om.NoHint:
		return "limit-no-hint"
	}
	return map[patchGap]string{onFollower: "limit-follower", underLease: "limit-lease", throughRatis: "limit", wasReady: "limit-terms"}[n.findPatchGap(at)]
}

// heldAtRead returns a clause about the writes that the OM of the stale read lacks at a step, or "".
func (n narrator) heldAtRead(at engine.Moment) string {
	r, s := &stateAt(at, at.Harm).client.read, stateAt(at, at.Step)
	if behind := s.client.acked.countBetween(s.oms[r.om].Executed, r.owedThrough); behind > 0 {
		return fmt.Sprintf("while %s had not applied %s", omNames[r.om], countWrites(behind, "acknowledged"))
	}
	return ""
}

// describeAttempt returns the sentence of a stale read without the answer, which follows its colon.
func describeAttempt(at engine.Moment) string {
	sentence, _, _ := strings.Cut(at.Trace.Words(at.Step).Sentence, ": ")
	return kit.Only(strings.HasPrefix(at.Rule, "fresh-"), sentence)
}

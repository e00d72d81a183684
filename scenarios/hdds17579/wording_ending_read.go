package hdds17579

import (
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

func (n narrator) describeMissedWrites(at engine.Moment) string {
	s := stateAt(at, at.Step)
	kind := "a read"
	r := &s.client.read
	switch {
	case n.arrivedBeforeElection(s):
		kind = "a read from before the election"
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

func (n narrator) whyStale(at engine.Moment) string {
	return map[readPath]string{
		byEarlyLeader: readyTooEarly,
		byLease: "With the local lease on, a leader can answer " + modeArgs[stateAt(at, at.Harm).client.read.mode].Title +
			" from its own state, even if it has not applied the writes of earlier terms.",
		byStartupEntry: "Ratis counts a startup entry as applied at once, although earlier writes are still queued. So a read that waits for its read index goes on too early.",
		byLowIndex:     kit.Only(n.members.Len() == 1, "A single OM takes its commit index as the read index. Right after a restart that can be below the acknowledged writes."),
	}[n.stalePath(at)]
}

func (n narrator) patchOfRead(at engine.Moment) string {
	const notReady = "The patch makes the leader report that it is not ready, but "
	return map[patchGap]string{
		noGap:        waitsForFlush,
		onFollower:   "The patch only makes a new leader wait. It does not cover a read that an OM takes while it is a follower.",
		underLease:   notReady + describeLeaseGap(at),
		throughRatis: notReady + "an allow-follower read then goes to Ratis, which in some orders answers too early.",
		wasReady: "The patch checks the leader's status when the read arrives. Here the read's thread stalls just after that check. " +
			"A read that already waits for heartbeats would fail when its leader steps down.",
	}[n.findPatchGap(at)]
}

// describeLeaseGap returns the end of a sentence on why the status "not ready" does not stop a read under the lease.
func describeLeaseGap(at engine.Moment) string {
	if stateAt(at, at.Harm).client.read.mode == om.NoHint {
		return "an OM tries its local lease before it checks that."
	}
	return "a leader can answer under its local lease even while it is not ready."
}

// heldAtRead returns a clause about the writes that the OM of the stale read lacks at a step, or "".
func (n narrator) heldAtRead(at engine.Moment) string {
	r := &stateAt(at, at.Harm).client.read
	s := stateAt(at, at.Step)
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

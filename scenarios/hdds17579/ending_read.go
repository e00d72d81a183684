package hdds17579

import (
	"fmt"
	"math/bits"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

// countAcked returns the number of acknowledged writes after one index, up to another.
func (c *client) countAcked(after, through int8) int {
	return bits.OnesCount16(c.acked & (1<<(through+1) - 1) >> (after + 1))
}

func (n narrator) misses(at engine.Moment) string {
	s, kind := stateAt(at, at.Step), "a read"
	r := &s.client.read
	switch {
	case !r.leader:
		kind = "a follower's read"
	case r.mode != om.DefaultRead && r.mode != om.NoHint:
		kind = modeArgs[r.mode].Title
	}
	return kind + " misses " + countWrites(bits.OnesCount16(n.answeredWrites(s, r, r.found, r.asked)), "acknowledged")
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
		case n.options.Route(&n.code[r.om], r.mode, om.LeaderNotReady) == om.Local:
			return byLease
		case n.isEarlyLeader(s, r.om):
			return byEarlyLeader
		}
		return otherPath
	}
	if stateAt(at, at.Harm-1).client.read.index < r.asked {
		return byLowIndex
	}
	for i := r.found + 1; i <= s.oms[r.om].Handed; i++ {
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

// gap returns why the patch would take the read that does the harm.
func (n narrator) gap(at engine.Moment) patchGap {
	r, patch := &stateAt(at, at.Harm).client.read, versionOf("term-check")
	arrival := at.Harm
	for !kit.Happens(at.Trace, arrival, "read") && arrival > 0 {
		arrival--
	}
	s := stateAt(at, arrival)
	switch way := n.options.Route(&patch, r.mode, om.LeaderNotReady); {
	case !r.leader:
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
		onFollower:   "The patch only makes a new leader wait. It does not cover reads from a follower.",
		underLease:   notReady + "an OM tries its local lease before it asks for that.",
		throughRatis: notReady + "an allow-follower read goes to Ratis anyway.",
		wasReady:     "The patch checks the leader's status when the read arrives, and not again when Ratis lets it go on.",
	}[n.gap(at)]
}

// limit tells the known limits apart by the path of the read, as several break the same rule.
func (n narrator) limit(at engine.Moment) string {
	s := stateAt(at, at.Harm)
	switch {
	case at.Rule == "service-run":
		return "surviving-run"
	case !isStale(s) || !kit.Happens(at.Trace, at.Harm, "read", "serve"):
		return ""
	case n.stalePath(at) == byLowIndex && n.members.Len() == 1:
		return "limit-single"
	case n.gap(at) == underLease && s.client.read.mode == om.NoHint:
		return "limit-no-hint"
	}
	return map[patchGap]string{onFollower: "limit-follower", underLease: "limit-lease", throughRatis: "limit", wasReady: "limit-terms"}[n.gap(at)]
}

func (n narrator) heldAtRead(at engine.Moment) string {
	r, s := &stateAt(at, at.Harm).client.read, stateAt(at, at.Step)
	if behind := s.client.countAcked(s.oms[r.om].Executed, r.asked); behind > 0 {
		return fmt.Sprintf("while %s had not applied %s", omNames[r.om], countWrites(behind, "acknowledged"))
	}
	return ""
}

// attempt returns the sentence of a stale read without the answer, which follows its colon.
func attempt(at engine.Moment) string {
	sentence, _, _ := strings.Cut(at.Trace.Words(at.Step).Sentence, ": ")
	return kit.Only(strings.HasPrefix(at.Rule, "fresh-"), sentence)
}

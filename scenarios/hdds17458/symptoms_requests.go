package hdds17458

import (
	"slices"

	"interleave/engine/symptom"
)

// This file decides whether the OMs agree about a request, which the answer no-sign needs.

// allRefused reports whether each OM has refused a request that om has refused, although no snapshot was known to be in use.
func allRefused(oms []*history, om *history, a *answer) bool {
	if a.after.isPurge() && a.after.isUnknown {
		return false
	}
	needed := 3 // a Raft group has an odd number of members, so with two logs a third OM may have deleted the bucket
	if a.followsWithoutGap() && !a.after.isPurge() && !a.after.Audit {
		needed = 2 // the snapshot was still waiting for its purge
	}
	if len(oms) < needed {
		return false
	}
	return !slices.ContainsFunc(oms, func(other *history) bool {
		return other != om && !other.hasSameAnswer(a, om) && !other.refusedEquallyOften(om)
	})
}

// hasSameAnswer reports whether h answers the request that another OM has answered with a, and agrees on whether a
// snapshot is in the way.
func (h *history) hasSameAnswer(a *answer, other *history) bool {
	if own := h.byTransaction[a.transaction]; own != nil {
		return own.mayBlameSnapshot() == a.mayBlameSnapshot()
	}
	removed := h.findRemoval(a.after, other)
	if removed == nil || removed.first == nil {
		return false
	}
	if a.outcome == granted {
		return !removed.first.mayBlameSnapshot() && removed.first.followsWithoutGap()
	}
	return a.outcome == refusedBySnapshot && a.followsWithoutGap() && removed.refusals == a.after.refusals
}

// refusedEquallyOften reports whether two OMs have the same number of refusals, and no line about a snapshot. That is how
// an old snapshot protects its bucket. It shows agreement only if each log covers the refusals of the other.
func (h *history) refusedEquallyOften(other *history) bool {
	return !h.mentionsSnapshot() && !other.mentionsSnapshot() && h.refusals == other.refusals
}

func (h *history) mentionsSnapshot() bool { return len(h.created)+len(h.removals) > 0 }

// decidingRequests returns the requests to delete the bucket that an OM has answered while no snapshot was known to be in
// use. At level INFO, only the audit log shows a deletion, but every log shows a refusal. So a log that continues without
// a refusal counts as an answer too. If no line has an answer, each OM's log must at least reach the last purge.
func decidingRequests(e symptom.Evidence) (all []symptom.Request) {
	oms := readHistories(e)
	keysOf := func(include func(*history) bool) (keys []string) {
		for _, h := range oms {
			if include(h) {
				keys = append(keys, h.om)
			}
		}
		return keys
	}
	const advice = "Give the log and the audit log of each OM, from a time before this line to a time after it."
	for _, om := range oms {
		for _, a := range om.outermostAnswers() {
			all = append(all, symptom.Request{
				Name: "the request to delete the bucket " + e.Subject, Line: a.Seen, Advice: advice,
				Answered: keysOf(func(h *history) bool { return h == om || h.hasSameAnswer(a, om) }),
				Quiet:    keysOf(func(h *history) bool { return !h.mayLag(a) }),
			})
		}
		if r := om.emptied; r == om.latest && r.isPurge() && r.first == nil && !hasAuditLines(e) {
			all = append(all, symptom.Request{
				Name: "the purge of the last snapshot of the bucket " + e.Subject, Line: r.Seen, Advice: advice,
				Answered: keysOf(func(h *history) bool { return h == om || h.findRemoval(r, om) != nil }),
			})
		}
	}
	return all
}

// outermostAnswers returns the first and the last deciding answer. A log that covers both covers the others too.
func (h *history) outermostAnswers() []*answer {
	deciding := slices.DeleteFunc(slices.Clone(h.answers), func(a *answer) bool {
		return a.outcome == refusedOtherwise || a.mayBlameSnapshot() && a.inUse != ""
	})
	if len(deciding) > 2 {
		return []*answer{deciding[0], deciding[len(deciding)-1]}
	}
	return deciding
}

// mayLag reports whether an OM may not yet have come to a deletion that another OM has logged, because its log lacks the
// purge before that.
func (h *history) mayLag(deletion *answer) bool {
	if deletion.outcome != granted {
		return false
	}
	if deletion.after == nil {
		return h.mentionsSnapshot() && !h.latest.isPurge()
	}
	return !slices.ContainsFunc(h.removals[deletion.after.Values["snapshot"]], (*removal).isPurge)
}

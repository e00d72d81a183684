package hdds17458

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/engine/symptom"
)

// A conflict is a log line in which one OM deletes the bucket, and one in which another refuses the same request.
type conflict struct{ deleted, refused symptom.Seen }

// diagnoseConflict returns the diagnosis for two OMs that answer one request differently, or false if none do.
func diagnoseConflict(bucket string, oms []*history) (d symptom.Diagnosis, found bool) {
	for _, deleter := range oms {
		for _, refuser := range oms {
			if refuser == deleter {
				continue
			}
			for _, c := range findConflicts(deleter, refuser) {
				lines := []symptom.Seen{c.deleted, c.refused}
				reason := fmt.Sprintf("%s deleted the bucket %s, and %s refused the same request because of a snapshot.", c.deleted.Node, bucket, c.refused.Node)
				replays := slices.Concat(replayOver(deleter.evidence, c.deleted), replayOver(refuser.evidence, c.refused))
				if replays == nil {
					return symptom.Diagnosis{Answer: symptom.Bug, Lines: lines, Reason: reason}, true
				}
				found = true
				d = symptom.Diagnosis{
					Answer: symptom.Maybe,
					Lines:  append(lines, replays[0]),
					Reason: fmt.Sprintf("%s But %s then applied an entry again, as after a restart, so its answer may have changed.", reason, replays[0].Node),
					Advice: fmt.Sprintf("Check what %s answered to that request after the last of these lines.", replays[0].Node),
				}
			}
		}
	}
	return d, found
}

// findConflicts returns the requests that one OM has granted and another has refused. Two answers are to one request only
// if their transaction numbers are equal, or if each is its OM's first answer after the same purge. Their times show
// nothing: a client's retry can be closer than the two answers to one request.
func findConflicts(deleter, refuser *history) (all []conflict) {
	for _, refusal := range refuser.answers {
		if refusal.outcome != refusedBySnapshot {
			continue
		}
		if other := deleter.byTransaction[refusal.transaction]; other != nil {
			// An OM that applies an entry twice keeps its last answer.
			if other.outcome == granted && refuser.byTransaction[refusal.transaction] == refusal {
				all = append(all, conflict{other.auditLine(), refusal.auditLine()})
			}
			continue
		}
		if !refusal.after.isPurge() || refusal.after.first != refusal || refusal.Audit || !refusal.followsWithoutGap() {
			continue
		}
		purge := deleter.findRemoval(refusal.after, refuser)
		if purge == nil || purge.first == nil || purge.first.outcome != granted {
			continue
		}
		// Up to release 2.2, a purge can be logged twice. A file that begins between the two lacks the first answer.
		mayBeRepeated := purge.isFirstLine && purge.Span.First > refusal.after.At-clockMargin
		if mayBeRepeated {
			continue
		}
		deletion := purge.first
		areTwoTransactions := deletion.transaction != "" && refusal.transaction != ""
		auditLogCoversPurge := deletion.Audit && deletion.Span.First < purge.At
		if !areTwoTransactions && (deletion.followsWithoutGap() || auditLogCoversPurge) {
			all = append(all, conflict{deletion.Seen, refusal.Seen})
		}
	}
	return all
}

// auditLine returns the line with the transaction number, which the answer must have.
func (a *answer) auditLine() symptom.Seen {
	return a.lines[slices.IndexFunc(a.lines, func(s symptom.Seen) bool { return s.Audit })]
}

// replayOver returns the first line in which an OM, after an answer, applies an entry again that it had applied by
// then, or nil. Such an OM has restarted before the answer reached its database. A replay that ends before the answer,
// or begins with a later entry, leaves the answer as it is.
func replayOver(om symptom.Evidence, answer symptom.Seen) []symptom.Seen {
	isApplied := map[string]bool{}
	hasAnswered := false
	for _, s := range om.Lines {
		isLater := s.At > answer.At || s.At == answer.At && hasAnswered
		hasAnswered = hasAnswered || s.File == answer.File && s.Number == answer.Number
		if !s.Audit && s.Name != snapshotCreated {
			continue // it has neither the number of a transaction nor the ID of a snapshot
		}
		entry := cmp.Or(s.Values["transaction"], s.Text)
		if !isLater {
			isApplied[entry] = true
		} else if isApplied[entry] {
			return []symptom.Seen{s}
		}
	}
	return nil
}

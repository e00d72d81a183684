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
func diagnoseConflict(e symptom.Evidence) (d symptom.Diagnosis, found bool) {
	for _, deleter := range e.Logs {
		a := e.Of(deleter)
		for _, refuser := range e.Logs {
			if refuser == deleter {
				continue
			}
			b := e.Of(refuser)
			for _, c := range findConflicts(a, b) {
				lines := []symptom.Seen{c.deleted, c.refused}
				reason := fmt.Sprintf("%s deleted the bucket %s, and %s refused the same request because of a snapshot.", c.deleted.Node, e.Subject, c.refused.Node)
				replays := slices.Concat(replayOver(a, c.deleted), replayOver(b, c.refused))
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

// findConflicts returns the requests that the OM with the logs a has granted, and that the OM with the logs b has
// refused. In audit logs, the transaction numbers must match. If either OM has no audit log, the first must have
// refused nothing, and both must have purged the same snapshots.
func findConflicts(a, b symptom.Evidence) (all []conflict) {
	deletions := a.Find(bucketDeleted)
	refusals := slices.DeleteFunc(refusalLines(b), func(s symptom.Seen) bool { return !refusalBlamesSnapshot(s) })
	if deletions == nil || len(refusals) == 0 {
		return nil
	}
	lastDeletion := lastByTransaction(deletions)
	lastRefusal := lastByTransaction(refusals)
	for _, s := range refusals {
		number := s.Values["transaction"]
		if deleted, ok := lastDeletion[number]; ok && s.Audit {
			all = append(all, conflict{deleted, lastRefusal[number]})
			delete(lastDeletion, number)
		}
	}
	lacksAuditLog := !hasAuditLines(a) || !hasAuditLines(b)
	if lacksAuditLog && refusalLines(a) == nil && purgedSameSnapshots(a, b) {
		all = append(all, conflict{deletions[0], refusals[0]})
	}
	return all
}

// lastByTransaction returns the last line of each transaction. An OM that applies an entry twice keeps its last answer.
func lastByTransaction(lines []symptom.Seen) map[string]symptom.Seen {
	last := map[string]symptom.Seen{}
	for _, s := range lines {
		last[s.Values["transaction"]] = s
	}
	return last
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

// purgedSameSnapshots reports whether the logs a and b of two OMs show the same purged snapshots, at
// least one, and no created snapshot that is not purged.
func purgedSameSnapshots(a, b symptom.Evidence) bool {
	purged := snapshotNames(a.Find(snapshotPurged))
	return purged != nil && slices.Equal(purged, snapshotNames(b.Find(snapshotPurged))) &&
		slices.Equal(purged, snapshotNames(append(a.Find(snapshotCreated, snapshotPurged), b.Find(snapshotCreated)...)))
}

package hdds17458

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine/symptom"
)

// The names of the lines that tell something about the bug.
const (
	snapshotCreated = "snapshot created"
	snapshotDeleted = "snapshot deleted"
	snapshotPurged  = "snapshot purged"
	bucketDeleted   = "bucket deleted"
	bucketRefused   = "bucket refused" // for its snapshots
	bucketFailed    = "bucket failed"  // for a reason that only the stack trace has
)

// symptoms returns how logs show the bug.
func symptoms() symptom.Guide {
	// audit returns the wordings of an operation in the audit log, with its parameters as JSON or as a Java map.
	audit := func(op, parameters, result string) []string {
		return []string{
			"{} op=" + op + " {volume:{volume},bucket:{bucket}," + parameters + "} | ret=" + result + "{}",
			"{} op=" + op + " {volume={volume}, bucket={bucket}, " + strings.NewReplacer(":", "=", ",", ", ").Replace(parameters) + "} | ret=" + result + "{}",
		}
	}
	const deletion, ofSnapshot, ofBucket = "OMBucketDeleteRequest", "snapshotName:{snapshot},{}", "Transaction:{transaction}"
	const deleted, refused = "Deleted bucket:{bucket} in volume:{volume}", "Bucket '{bucket}' can't be deleted when it has snapshots"
	return symptom.Guide{Subject: "bucket", Diagnose: diagnose, Lines: []symptom.Line{
		{Name: snapshotCreated, Loggers: "OMSnapshotCreateRequest", Level: "INFO", Forms: []string{"Created snapshot{} '{snapshot}' {} under path '{volume}/{bucket}'"}},
		{Name: snapshotDeleted, Loggers: "OMSnapshotDeleteRequest", Level: "INFO", Forms: []string{"Deleted snapshot '{snapshot}' {}under path '{volume}/{bucket}'"}},
		{Name: snapshotPurged, Loggers: "OMSnapshotPurgeRequest", Level: "INFO", Forms: []string{
			"Successfully executed snapshotPurgeRequest for snapshots: [/{volume}/{bucket}/{snapshot} {}",
			`Successfully executed snapshotPurgeRequest: {snapshotDBKeys: "/{volume}/{bucket}/{snapshot}"`,
		}},
		{Name: bucketDeleted, Loggers: deletion, Level: "DEBUG", Forms: []string{deleted}},
		{Name: bucketRefused, Loggers: deletion, Level: "DEBUG", Forms: []string{refused}, Failure: true},
		{Name: bucketFailed, Loggers: deletion, Level: "ERROR", Forms: []string{"Delete bucket failed for bucket:{bucket} in volume:{volume}"}, Failure: true},
		{Name: snapshotCreated, Loggers: "OMAudit", Level: "INFO", Forms: audit("CREATE_SNAPSHOT", ofSnapshot, "SUCCESS")},
		{Name: snapshotDeleted, Loggers: "OMAudit", Level: "INFO", Forms: audit("DELETE_SNAPSHOT", ofSnapshot, "SUCCESS")},
		{Name: bucketDeleted, Loggers: "OMAudit", Level: "INFO", Forms: audit("DELETE_BUCKET", ofBucket, "SUCCESS"), Means: "DEBUG " + deletion + ": " + deleted},
		{Name: bucketRefused, Loggers: "OMAudit", Level: "ERROR", Forms: audit("DELETE_BUCKET", ofBucket, "FAILURE | CONTAINS_SNAPSHOT"), Means: "DEBUG " + deletion + ": " + refused, Failure: true},
	}}
}

// diagnose judges the lines about one bucket.
func diagnose(e symptom.Evidence) symptom.Diagnosis {
	if deleted, refused, ok := twoAnswers(e); ok {
		return symptom.Diagnosis{
			Answer: symptom.Bug, Lines: []symptom.Seen{deleted, refused},
			Reason: fmt.Sprintf("%s deleted the bucket %s, and %s refused the same request because of a snapshot.", deleted.Node, e.Subject, refused.Node),
		}
	}
	const advice = "Give the audit log of each OM: it has ret=SUCCESS or ret=FAILURE for each DELETE_BUCKET, with the number of the transaction."
	const ratisSize = 3 // OMs of a usual cluster
	purges, all := e.Find(snapshotPurged), refusals(e)
	agreed := len(e.Logs) > 1 && !slices.ContainsFunc(e.Logs, func(om string) bool {
		return countRefusals(e.Of(om)) != countRefusals(e.Of(e.Logs[0]))
	})
	for _, r := range all {
		if len(snapshotsAt(e.Of(r.Component), r.At)) == 0 && (!agreed || purges != nil && len(e.Logs) < ratisSize) {
			return symptom.Diagnosis{
				Answer: symptom.Maybe, Lines: append(last(e.Of(r.Component).Find(snapshotPurged)), r), Advice: advice,
				Reason: fmt.Sprintf("%s refused to delete the bucket %s, though its log shows no snapshot that was still in use. Another OM may have deleted it.", r.Node, e.Subject),
			}
		}
	}
	audited := slices.ContainsFunc(e.Lines, func(s symptom.Seen) bool { return s.Audit })
	ended := last(e.Find(snapshotDeleted, snapshotPurged))
	if deleted := last(e.Find(bucketDeleted)); len(e.Logs) == 1 && ended != nil && (deleted != nil || !audited && purges != nil && len(snapshotsAt(e, ended[0].At)) == 0) {
		return symptom.Diagnosis{
			Answer: symptom.Maybe, Lines: append(ended, deleted...), Weak: deleted == nil,
			Reason: fmt.Sprintf("The last snapshot of the bucket %s was removed. The log of one OM does not show whether another then refused to delete the bucket.", e.Subject),
			Advice: "Give the logs of the other OMs. " + advice,
		}
	}
	d := symptom.Diagnosis{Answer: symptom.NoSign, Reason: "No OM refused to delete a bucket because of a snapshot."}
	if all != nil {
		d.Lines = last(all)
		d.Reason = fmt.Sprintf("Each OM gave the same answers for the bucket %s.", e.Subject)
		if held := snapshotsAt(e.Of(d.Lines[0].Component), d.Lines[0].At); len(held) > 0 {
			d.Reason = fmt.Sprintf("The bucket %s still had the snapshot %s, so it was right not to delete it.", e.Subject, held[0])
		}
	}
	return d
}

// twoAnswers returns the lines in which one OM deletes the bucket and another refuses the same request.
// Audit logs number the requests. Without numbers, the first OM must have refused none, and both
// must have purged the same snapshots.
func twoAnswers(e symptom.Evidence) (deleted, refused symptom.Seen, found bool) {
	certain := slices.DeleteFunc(refusals(e), func(s symptom.Seen) bool { return s.Name == bucketFailed && s.Cause == "" })
	for _, numbered := range []bool{true, false} {
		for _, deleted := range e.Find(bucketDeleted) {
			for _, refused := range certain {
				if deleted.Component == refused.Component || numbered != (deleted.Audit && refused.Audit) {
					continue
				}
				if numbered && deleted.Values["transaction"] == refused.Values["transaction"] {
					return deleted, refused, true
				}
				if !numbered && refusals(e.Of(deleted.Component)) == nil && purgedAlike(e.Of(deleted.Component), e.Of(refused.Component)) {
					return deleted, refused, true
				}
			}
		}
	}
	return symptom.Seen{}, symptom.Seen{}, false
}

// purgedAlike reports whether two OMs have purged the same snapshots, and all that they created.
func purgedAlike(a, b symptom.Evidence) bool {
	purged := snapshotNames(a.Find(snapshotPurged))
	return purged != nil && slices.Equal(purged, snapshotNames(b.Find(snapshotPurged))) &&
		slices.Equal(purged, snapshotNames(append(a.Find(snapshotCreated, snapshotPurged), b.Find(snapshotCreated)...)))
}

func snapshotNames(lines []symptom.Seen) []string {
	var names []string
	for _, s := range lines {
		names = append(names, s.Values["snapshot"])
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// refusals returns the lines in which an OM refuses to delete the bucket, unless they give another reason than a snapshot.
func refusals(e symptom.Evidence) []symptom.Seen {
	var all []symptom.Seen
	for _, s := range e.Find(bucketRefused, bucketFailed) {
		if s.Name == bucketRefused || s.Cause == "" || strings.Contains(s.Cause, "CONTAINS_SNAPSHOT") {
			all = append(all, s)
		}
	}
	return all
}

// countRefusals returns how many requests an OM refused. Each has a line in its log, and one in its audit log.
func countRefusals(e symptom.Evidence) int {
	logged, audited := 0, 0
	for _, s := range refusals(e) {
		if s.Audit {
			audited++
		} else if s.Name == bucketFailed {
			logged++
		}
	}
	return max(logged, audited)
}

// snapshotsAt returns the snapshots that an OM has created by a time, and not deleted.
func snapshotsAt(e symptom.Evidence, at int64) []string {
	lines := e.Find(snapshotCreated, snapshotDeleted, snapshotPurged)
	if logged := slices.DeleteFunc(slices.Clone(lines), func(s symptom.Seen) bool { return s.Audit }); len(logged) > 0 {
		lines = logged
	}
	slices.SortStableFunc(lines, func(a, b symptom.Seen) int { return cmp.Compare(a.At, b.At) })
	var held []string
	for _, s := range lines {
		if s.At > at {
			break
		}
		held = slices.DeleteFunc(held, func(name string) bool { return name == s.Values["snapshot"] })
		if s.Name == snapshotCreated {
			held = append(held, s.Values["snapshot"])
		}
	}
	return held
}

// last returns the last line as a list, which is empty if there is none.
func last(lines []symptom.Seen) []symptom.Seen {
	if len(lines) == 0 {
		return nil
	}
	return []symptom.Seen{lines[len(lines)-1]}
}

package hdds17458

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"interleave/engine/symptom"
)

// The names of the log lines that are evidence for or against the bug.
const (
	snapshotCreated = "snapshot created"
	snapshotDeleted = "snapshot deleted"
	snapshotPurged  = "snapshot purged"
	bucketDeleted   = "bucket deleted"
	bucketRefused   = "bucket refused" // because the bucket has snapshots
	bucketFailed    = "bucket failed"  // only the stack trace gives the reason
)

// symptoms returns the guide for recognizing the bug in the logs of a cluster.
func symptoms() symptom.Guide {
	// audit returns the wordings of an operation in the audit log, with its parameters as JSON or as a Java map.
	audit := func(op, parameters, result string) []string {
		withEquals := strings.NewReplacer(":", "=", ",", ", ").Replace(parameters)
		return []string{
			"{} op=" + op + " {volume:{volume},bucket:{bucket}," + parameters + "} | ret=" + result + "{}",
			"{} op=" + op + " {volume={volume}, bucket={bucket}, " + withEquals + "} | ret=" + result + "{}",
		}
	}
	const deletion, ofSnapshot, ofBucket = "OMBucketDeleteRequest", "snapshotName:{snapshot},{}", "Transaction:{transaction}"
	const deleted, refused = "Deleted bucket:{bucket} in volume:{volume}", "Bucket '{bucket}' can't be deleted when it has snapshots"
	return symptom.Guide{Subject: "bucket", Nodes: 2, Diagnose: diagnose, Requests: decidingRequests, Lines: []symptom.Line{
		{
			Name:    snapshotCreated,
			Loggers: "OMSnapshotCreateRequest",
			Level:   "INFO",
			Forms: []string{
				"Created snapshot '{snapshot}' (snapshotId='{id}') under path '{volume}/{bucket}'",
				"Created snapshot: '{snapshot}' with snapshotId: '{id}' under path '{volume}/{bucket}'",
				"Created snapshot{} '{snapshot}' {} under path '{volume}/{bucket}'",
			},
		},
		{
			Name:    snapshotDeleted,
			Loggers: "OMSnapshotDeleteRequest",
			Level:   "INFO",
			Forms:   []string{"Deleted snapshot '{snapshot}' {}under path '{volume}/{bucket}'"},
		},
		{Name: snapshotPurged, Loggers: "OMSnapshotPurgeRequest", Level: "INFO", Split: splitPurge, Forms: []string{
			"Successfully executed snapshotPurgeRequest for snapshots: [/{volume}/{bucket}/{snapshot} (snapshotId='{id}'){}",
			"Successfully executed snapshotPurgeRequest for snapshots: [/{volume}/{bucket}/{snapshot} {}",
			`Successfully executed snapshotPurgeRequest: {snapshotDBKeys: "/{volume}/{bucket}/{snapshot}"`,
		}},
		{Name: bucketDeleted, Loggers: deletion, Level: "DEBUG", Forms: []string{deleted}},
		{Name: bucketRefused, Loggers: deletion, Level: "DEBUG", Forms: []string{refused}, Failure: true},
		{
			Name:    bucketFailed,
			Loggers: deletion,
			Level:   "ERROR",
			Forms:   []string{"Delete bucket failed for bucket:{bucket} in volume:{volume}"},
			Failure: true,
		},
		{Name: snapshotCreated, Loggers: "OMAudit", Level: "INFO", Forms: audit("CREATE_SNAPSHOT", ofSnapshot, "SUCCESS")},
		{Name: snapshotDeleted, Loggers: "OMAudit", Level: "INFO", Forms: audit("DELETE_SNAPSHOT", ofSnapshot, "SUCCESS")},
		{
			Name:    bucketDeleted,
			Loggers: "OMAudit",
			Level:   "INFO",
			Forms:   audit("DELETE_BUCKET", ofBucket, "SUCCESS"),
			Means:   "DEBUG " + deletion + ": " + deleted,
		},
		{
			Name:    bucketRefused,
			Loggers: "OMAudit",
			Level:   "ERROR",
			Forms:   audit("DELETE_BUCKET", ofBucket, "FAILURE | CONTAINS_SNAPSHOT"),
			Means:   "DEBUG " + deletion + ": " + refused,
			Failure: true,
		},
	}}
}

// purgedSnapshot matches one snapshot of a purge, as master lists it and as earlier releases do.
var purgedSnapshot = regexp.MustCompile(`(?i)/[^\s,\[\]]+ \(snapshotId=[^()]*\)|snapshotDBKeys: \S+`)

// splitPurge returns a text for each snapshot of a purge. One request can purge several, of any buckets.
func splitPurge(text string) []string {
	found := purgedSnapshot.FindAllStringIndex(text, -1)
	var each []string
	for _, at := range found {
		each = append(each, text[:found[0][0]]+text[at[0]:at[1]]+text[found[len(found)-1][1]:])
	}
	return each
}

// diagnose decides whether the log lines about one bucket show the bug.
func diagnose(e symptom.Evidence) symptom.Diagnosis {
	oms := readHistories(e)
	if d, ok := diagnoseConflict(e.Subject, oms); ok {
		return d
	}
	const advice = "Give the audit log of each OM: it has ret=SUCCESS or ret=FAILURE for each DELETE_BUCKET, since 2.0.0 with the number of the transaction."
	d := symptom.Diagnosis{Answer: symptom.NoSign, Reason: "No OM refused to delete a bucket because of a snapshot."}
	for _, om := range oms {
		for _, a := range om.answers {
			if !a.mayBlameSnapshot() {
				continue
			}
			d.Lines = []symptom.Seen{a.Seen}
			switch {
			case a.inUse != "":
				d.Reason = fmt.Sprintf("The bucket %s still had a snapshot, which was created as %s, so it was right not to delete it.", e.Subject, a.inUse)
			case allRefused(oms, om, a):
				d.Reason = fmt.Sprintf("Each OM refused to delete the bucket %s.", e.Subject)
			default:
				if a.after.isPurge() {
					d.Lines = []symptom.Seen{a.after.Seen, a.Seen}
				}
				return symptom.Diagnosis{
					Answer: symptom.Maybe, Lines: d.Lines, Advice: advice,
					Reason: fmt.Sprintf("%s refused to delete the bucket %s, though its log shows no snapshot that was still in use. Another OM may have deleted it.", a.Node, e.Subject),
				}
			}
		}
	}
	if slices.ContainsFunc(e.Lines, func(s symptom.Seen) bool { return s.Component != e.Lines[0].Component }) {
		return d // a log that never mentions the bucket does not count as a second log
	}
	i := slices.IndexFunc(oms, func(om *history) bool { return om.emptied != nil })
	if i < 0 {
		return d
	}
	emptied := oms[i].emptied
	deleted := e.Find(bucketDeleted)
	if deleted == nil && (hasAuditLines(e) || e.Find(snapshotPurged) == nil) {
		return d
	}
	return symptom.Diagnosis{
		Answer: symptom.Maybe, Lines: append([]symptom.Seen{emptied.Seen}, deleted[max(0, len(deleted)-1):]...), Weak: deleted == nil,
		Reason: fmt.Sprintf("The last snapshot of the bucket %s was removed. The log of one OM does not show whether another then refused to delete the bucket.", e.Subject),
		Advice: "Give the logs of the other OMs. " + advice,
	}
}

func hasAuditLines(e symptom.Evidence) bool {
	return slices.ContainsFunc(e.Lines, func(s symptom.Seen) bool { return s.Audit })
}

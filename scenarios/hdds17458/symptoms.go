package hdds17458

import (
	"cmp"
	"fmt"
	"maps"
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
	return symptom.Guide{Subject: "bucket", Diagnose: diagnose, Requests: decidingRequests, Lines: []symptom.Line{
		{
			Name:    snapshotCreated,
			Loggers: "OMSnapshotCreateRequest",
			Level:   "INFO",
			Forms:   []string{"Created snapshot{} '{snapshot}' {} under path '{volume}/{bucket}'"},
		},
		{
			Name:    snapshotDeleted,
			Loggers: "OMSnapshotDeleteRequest",
			Level:   "INFO",
			Forms:   []string{"Deleted snapshot '{snapshot}' {}under path '{volume}/{bucket}'"},
		},
		{Name: snapshotPurged, Loggers: "OMSnapshotPurgeRequest", Level: "INFO", Split: splitPurge, Forms: []string{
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
	if d, ok := diagnoseConflict(e); ok {
		return d
	}
	const advice = "Give the audit log of each OM: it has ret=SUCCESS or ret=FAILURE for each DELETE_BUCKET, since 2.0.0 with the number of the transaction."
	const usualOMs = 3
	purges := e.Find(snapshotPurged)
	agreed := len(e.Logs) > 1 && !slices.ContainsFunc(e.Logs, func(om string) bool {
		return countRefusals(e.Of(om)) != countRefusals(e.Of(e.Logs[0]))
	})
	d := symptom.Diagnosis{Answer: symptom.NoSign, Reason: "No OM refused to delete a bucket because of a snapshot."}
	for _, om := range e.Logs {
		refused, snapshot, _ := scanSnapshotHistory(e.Of(om))
		if refused == nil {
			continue
		}
		switch {
		case snapshot != "":
			d.Lines = refused
			d.Reason = fmt.Sprintf("The bucket %s still had the snapshot %s, so it was right not to delete it.", e.Subject, snapshot)
		case agreed && (purges == nil || len(e.Logs) >= usualOMs):
			d.Lines = refused
			d.Reason = fmt.Sprintf("Each OM refused to delete the bucket %s, and equally often.", e.Subject)
		default:
			return symptom.Diagnosis{
				Answer: symptom.Maybe, Lines: append(lastLine(e.Of(om).Find(snapshotPurged)), refused...), Advice: advice,
				Reason: fmt.Sprintf("%s refused to delete the bucket %s, though its log shows no snapshot that was still in use. Another OM may have deleted it.", refused[0].Node, e.Subject),
			}
		}
	}
	if slices.ContainsFunc(e.Lines, func(s symptom.Seen) bool { return s.Component != e.Lines[0].Component }) {
		return d // a log that never mentions the bucket does not count as a second log
	}
	_, _, emptied := scanSnapshotHistory(e)
	deleted := lastLine(e.Find(bucketDeleted))
	if emptied == nil {
		return d
	}
	if deleted != nil || (!hasAuditLines(e) && purges != nil) {
		return symptom.Diagnosis{
			Answer: symptom.Maybe, Lines: append(emptied, deleted...), Weak: deleted == nil,
			Reason: fmt.Sprintf("The last snapshot of the bucket %s was removed. The log of one OM does not show whether another then refused to delete the bucket.", e.Subject),
			Advice: "Give the logs of the other OMs. " + advice,
		}
	}
	return d
}

// decidingRequests returns the requests to delete the bucket that an OM has answered while no snapshot was
// live. At level INFO, only the audit log shows a deletion, but every log shows a refusal. So a log that
// continues without a refusal counts as an answer too. If no line has an answer, each OM's log must at least
// reach the purge of the last snapshot.
func decidingRequests(e symptom.Evidence) (all []symptom.Request) {
	const advice = "Give the log and the audit log of each OM, up to a time after this line."
	logs := map[string]symptom.Evidence{}
	for _, om := range e.Logs {
		logs[om] = e.Of(om)
	}
	add := func(name string, line symptom.Seen, hasAnswer func(symptom.Evidence) bool) {
		answered := slices.DeleteFunc(slices.Clone(e.Logs), func(om string) bool { return om != line.Component && !hasAnswer(logs[om]) })
		all = append(all, symptom.Request{
			Name:     name + " the bucket " + e.Subject,
			Line:     line,
			Answered: answered,
			Advice:   advice,
			Quiet:    quietOMs(logs, line),
		})
	}
	hadSnapshot := e.Find(snapshotCreated, snapshotDeleted, snapshotPurged) != nil
	for _, om := range e.Logs {
		own := logs[om]
		answers, live, emptied := scanSnapshotHistory(own)
		if live != "" {
			answers = nil
		}
		if hadSnapshot {
			answers = append(answers, firstAndLastDeletion(own)...)
		}
		for _, s := range answers {
			add("the request to delete", s, func(other symptom.Evidence) bool { return hasAnswered(other, own, s) })
		}
		if emptied != nil && emptied[0].Name == snapshotPurged && answers == nil && !hasAuditLines(e) {
			add("the purge of the last snapshot of", emptied[0], func(other symptom.Evidence) bool {
				return slices.Contains(snapshotNames(other.Find(snapshotPurged)), emptied[0].Values["snapshot"])
			})
		}
	}
	return all
}

// quietOMs returns the OMs whose logs are consistent with a deletion that one OM has logged. Such an OM has
// refused no more often than the deleting OM. It has also logged each purge that came before the deletion, as
// far as its log mentions the purged snapshot.
func quietOMs(logs map[string]symptom.Evidence, deletion symptom.Seen) (quiet []string) {
	if deletion.Name != bucketDeleted {
		return nil
	}
	deleter := logs[deletion.Component]
	for _, om := range slices.Sorted(maps.Keys(logs)) {
		known := snapshotNames(logs[om].Find(snapshotCreated, snapshotDeleted))
		purged := snapshotNames(logs[om].Find(snapshotPurged))
		lags := slices.ContainsFunc(deleter.Find(snapshotPurged), func(purge symptom.Seen) bool {
			name := purge.Values["snapshot"]
			return purge.At <= deletion.At && slices.Contains(known, name) && !slices.Contains(purged, name)
		})
		if !lags && countRefusals(logs[om]) <= countRefusals(deleter) {
			quiet = append(quiet, om)
		}
	}
	return quiet
}

// firstAndLastDeletion returns the lines that another OM's log must span, preferably from the audit log.
func firstAndLastDeletion(e symptom.Evidence) []symptom.Seen {
	lines := e.Find(bucketDeleted)
	if audited := slices.DeleteFunc(slices.Clone(lines), func(s symptom.Seen) bool { return !s.Audit }); len(audited) > 0 {
		lines = audited
	}
	return slices.Concat(lines[:min(1, len(lines))], lastLine(lines))
}

// hasAnswered reports whether the logs in om have an answer to a request. The request is a line from the logs
// of another OM, asked. If no transaction number matches, om must have at least as many answers as asked has.
func hasAnswered(om, asked symptom.Evidence, request symptom.Seen) bool {
	const skew = 1000 // milliseconds
	isCountable := !request.Audit
	failures := 0
	for _, s := range om.Find(bucketDeleted, bucketRefused, bucketFailed) {
		if s.Audit && s.Values["transaction"] == request.Values["transaction"] {
			return true
		}
		isCountable = isCountable || !s.Audit
		if hasOtherReason(s) && s.At >= request.At-skew {
			failures++
		}
	}
	return isCountable && countAnswers(om)+failures >= countAnswers(asked)
}

// countAnswers returns how often one OM has deleted the bucket, or refused because of a snapshot.
func countAnswers(e symptom.Evidence) int {
	deletions := map[bool]int{}
	for _, s := range e.Find(bucketDeleted) {
		deletions[s.Audit]++
	}
	return max(deletions[true], deletions[false]) + countRefusals(e)
}

func hasAuditLines(e symptom.Evidence) bool {
	return slices.ContainsFunc(e.Lines, func(s symptom.Seen) bool { return s.Audit })
}

func snapshotNames(lines []symptom.Seen) []string {
	var names []string
	for _, s := range lines {
		names = append(names, s.Values["snapshot"])
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// refusalLines returns the lines in which an OM refuses to delete the bucket, unless they give
// another reason than a snapshot.
func refusalLines(e symptom.Evidence) []symptom.Seen {
	var all []symptom.Seen
	for _, s := range e.Find(bucketRefused, bucketFailed) {
		if !hasOtherReason(s) {
			all = append(all, s)
		}
	}
	return all
}

// hasOtherReason reports whether a refusal gives another reason than a snapshot. The class of the
// exception alone gives none.
func hasOtherReason(s symptom.Seen) bool {
	return !refusalBlamesSnapshot(s) && (resultCode.MatchString(s.Cause) || strings.Contains(s.Cause, "OMException: "))
}

// resultCode matches the code in front of an OMException. Some layouts of JSON have only its message.
var resultCode = regexp.MustCompile(`[A-Z]_[A-Z]+ \S*OMException`)

// refusalBlamesSnapshot reports whether a refusal says that a snapshot is its reason.
func refusalBlamesSnapshot(s symptom.Seen) bool {
	return s.Name == bucketRefused || strings.Contains(s.Cause, "CONTAINS_SNAPSHOT") ||
		strings.Contains(s.Cause, "when it has snapshots") && !resultCode.MatchString(s.Cause)
}

// countRefusals returns how many requests to delete the bucket were refused in e, the lines of one
// OM. A refusal can be in both its log and its audit log, so the larger of the two counts is taken.
func countRefusals(e symptom.Evidence) int {
	logged := 0
	audited := 0
	for _, s := range refusalLines(e) {
		if s.Audit {
			audited++
		} else if s.Name == bucketFailed {
			logged++
		}
	}
	return max(logged, audited)
}

// scanSnapshotHistory goes through one OM's log lines in order, and tracks which snapshots of the
// bucket are live. The result refused is the first refusal at which none was live. If there is no
// such line, it is the first refusal of all, and snapshot names one that was live then. The result
// emptied is the last line read that left the bucket without a live snapshot. Both slices have at
// most one line.
func scanSnapshotHistory(e symptom.Evidence) (refused []symptom.Seen, snapshot string, emptied []symptom.Seen) {
	lines := e.Find(snapshotCreated, snapshotDeleted, snapshotPurged)
	if logged := slices.DeleteFunc(slices.Clone(lines), func(s symptom.Seen) bool { return s.Audit }); len(logged) > 0 {
		lines = logged
	}
	lines = append(lines, refusalLines(e)...)
	slices.SortStableFunc(lines, func(a, b symptom.Seen) int { return cmp.Compare(a.At, b.At) })
	inUse := map[string]bool{}
	for _, s := range lines {
		switch {
		case s.Name == snapshotCreated:
			inUse[s.Values["snapshot"]] = true
		case s.Name == snapshotDeleted, s.Name == snapshotPurged:
			delete(inUse, s.Values["snapshot"])
			if len(inUse) == 0 {
				emptied = []symptom.Seen{s}
			}
		case len(inUse) == 0:
			return []symptom.Seen{s}, "", emptied
		case refused == nil:
			refused = []symptom.Seen{s}
			snapshot = slices.Min(slices.Collect(maps.Keys(inUse)))
		}
	}
	return refused, snapshot, emptied
}

// lastLine returns a slice with only the last line, or nil if there is none.
func lastLine(lines []symptom.Seen) []symptom.Seen {
	if len(lines) == 0 {
		return nil
	}
	return []symptom.Seen{lines[len(lines)-1]}
}

package cli

import (
	"strings"
	"testing"
)

//check:race The commands read logs and search in goroutines.

// TestTraceInTerminal checks that step and export take a trace in place of a scenario.
func TestTraceInTerminal(t *testing.T) {
	for _, c := range []struct {
		args string
		code int
		says string
	}{
		{"step " + tracesDir + "commit-shipped.out", 1, "Invariant Agreement is violated in step 7"},
		{"step " + tracesDir + "token.out", 1, "Steps 5 to 10 repeat"},
		{"step " + tracesDir + "counter-fine.out", 2, "TLC found no error in this run"},
		{"open --addr 127.0.0.1:0 " + tracesDir + "nothing.out", 2, "there is no file " + tracesDir + "nothing.out"},
		{"open --addr 127.0.0.1:0", 2, "viz open --help shows how to get one"},
		{"check " + tracesDir + "commit-shipped.dot", 0, "38 states and 52 events between them."},
		{"check " + tracesDir + "commit-shipped.dot", 0, "No successor in this file: 8 states. The nearest is after 1 step:\n  1  s1  Stop\n"},
		{"step " + tracesDir + "token.dot", 0, `Start with holder = "b"`},
		{"export --format html " + tracesDir + "commit-shipped.out", 0, "TimeOut(n2)"},
	} {
		r := runViz(strings.Fields(c.args)...)
		if r.code != c.code || !strings.Contains(r.stdout+r.stderr, c.says) {
			t.Errorf("%s: %d, want %d and %q\n%.600s%s", c.args, r.code, c.code, c.says, r.stdout, r.stderr)
		}
	}
}

// These are the logs of an OM that refuses to delete a bucket, and of one that has only made
// the snapshot.
const (
	deleteFailedLog = snapshotCreatedLog +
		"2026-03-01 12:00:02,000 [main] INFO org.apache.hadoop.ozone.om.OzoneManager: something else\n" +
		"2026-03-01 12:00:03,000 [main] ERROR org.apache.hadoop.ozone.om.request.bucket.OMBucketDeleteRequest: " +
		"Delete bucket failed for bucket:orders in volume:sales\n"
	snapshotCreatedLog = "2026-03-01 12:00:01,000 [main] INFO org.apache.hadoop.ozone.om.request.snapshot.OMSnapshotCreateRequest: " +
		"Created snapshot 'nightly' (snapshotId='5f') under path 'sales/orders'\n"
	// Any Raft server can have written this line.
	electionLog = "2026-03-01 12:00:01,000 INFO a.RaftServer$Division: x: change Leader from null to om2 at term 2 for appendEntries\n"
)

func TestMatch(t *testing.T) {
	om1 := writeLogFile(t, "om1.log", snapshotCreatedLog)
	om2 := writeLogFile(t, "ozone-om-om2.log.1", deleteFailedLog)
	r := runViz("match", "hdds-17458", "--setup", "shipped", om1, om2)
	if r.code != exitOK || r.stderr != "" {
		t.Fatalf("match: exit code %d and stderr %q, want 0 and nothing:\n%s", r.code, r.stderr, r.stdout)
	}
	for _, want := range []string{
		"om2: 2 known lines, 1 other left out",
		"om2:3 Delete bucket failed for bucket:orders in volume:sales",
		"missing in the log of om2: Successfully executed snapshotPurgeRequest",
		"/s/hdds-17458?m=3.",
		"bucket    b   orders",
		"What can happen after a run that fits\n✕ “The replicas agree” ",
	} {
		if !strings.Contains(r.stdout, want) {
			t.Errorf("it does not say %q:\n%s", want, r.stdout)
		}
	}
}

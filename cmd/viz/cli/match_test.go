package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// These are the logs of an OM that refuses to delete a bucket, and of one that has only made
// the snapshot.
const (
	deleteFailedLog = `2026-03-01 12:00:01,000 [main] INFO org.apache.hadoop.ozone.om.request.snapshot.OMSnapshotCreateRequest: Created snapshot 'nightly' (snapshotId='5f') under path 'sales/orders'
2026-03-01 12:00:02,000 [main] INFO org.apache.hadoop.ozone.om.OzoneManager: something else
2026-03-01 12:00:03,000 [main] ERROR org.apache.hadoop.ozone.om.request.bucket.OMBucketDeleteRequest: Delete bucket failed for bucket:orders in volume:sales
`
	snapshotCreatedLog = `2026-03-01 12:00:01,000 [main] INFO org.apache.hadoop.ozone.om.request.snapshot.OMSnapshotCreateRequest: Created snapshot 'nightly' (snapshotId='5f') under path 'sales/orders'
`
	// Any Raft server can have written this line.
	electionLog = "2026-03-01 12:00:01,000 INFO a.RaftServer$Division: x: change Leader from null to om2 at term 2 for appendEntries\n"
)

// writeLogFile writes a log into a folder of the test.
func writeLogFile(t *testing.T, name, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestMatch(t *testing.T) {
	om1 := writeLogFile(t, "om1.log", snapshotCreatedLog)
	om2 := writeLogFile(t, "ozone-om-om2.log.1", deleteFailedLog)
	r := runViz("match", "hdds-17458", "--setup", "shipped", om1, om2)
	if r.code != exitOK || r.stderr != "" {
		t.Fatalf("exit %d, %s\n%s", r.code, r.stderr, r.stdout)
	}
	for _, want := range []string{
		"om2: 2 known lines, 1 other left out",
		"om2:3 Delete bucket failed for bucket:orders in volume:sales",
		"missing in the log of om2: Successfully executed snapshotPurgeRequest",
		"/s/hdds-17458?m=3.",
		"bucket    b   orders",
		"What can happen after a run that fits\n✕ “The replicas agree” can break ",
	} {
		if !strings.Contains(r.stdout, want) {
			t.Errorf("it does not say %q:\n%s", want, r.stdout)
		}
	}
}

// TestMatchAnswers checks that the first line, JSON and the exit code agree, and that nothing reassures.
func TestMatchAnswers(t *testing.T) { testMatchAnswers(t, firstCase) }

func testMatchAnswers(t *testing.T, p portion) {
	const dir = "../../../engine/match/testdata/real/"
	logs := []string{dir + "17458-report/om1.log", dir + "17458-report/om2.log"}
	audits := []string{dir + "17458-report/om1-audit.log", dir + "17458-report/om2-audit.log"}
	for _, c := range casesOf(p, []struct {
		args            []string
		answer, verdict string
		code            int
		says            string
	}{
		{slices.Concat([]string{"hdds-17458"}, logs, audits), "bug", "fits", exitOK, "\n  om2 om2-audit.log:3 user="},
		{slices.Concat([]string{"hdds-17458", "--setup", "patched"}, logs, audits), "bug", "none", exitBroken, "✕ om2 om2-audit.log:3 is not explained"},
		{slices.Concat([]string{"hdds-17458", writeLogFile(t, "om3.log", "")}, logs), "maybe", "fits", exitOK, "What would tell: Give the audit log"},
		{[]string{"hdds-17579", "--setup", "shipped", dir + "17579-report/joint.log.gz"}, "maybe", "fits", exitOK, "Set aside, because the run does not explain them\n  om1:"},
		{[]string{"hdds-17458", dir + "17458-two-snapshots/om2.log"}, "no-sign", "fits", exitOK, "still had the snapshot snap2"},
		{[]string{"hdds-13086", "--as", "scm=" + logs[0]}, "no-sign", "none", exitUsage, "No line is one that hdds-13086 knows"},
	}) {
		text := runViz(append([]string{"match"}, c.args...)...)
		if text.code != c.code || !strings.HasPrefix(text.stdout, c.answer+": ") || !strings.Contains(text.stdout, c.says) || strings.Contains(text.stdout, "✓") {
			t.Errorf("%v: exit %d, want %d, %s and %q\n%s%s", c.args, text.code, c.code, c.answer, c.says, text.stdout, text.stderr)
		}
		var got struct{ Answer, Verdict string }
		r := runViz(append([]string{"match", "--json"}, c.args...)...)
		if err := json.Unmarshal([]byte(r.stdout), &got); err != nil || r.code != c.code || got.Answer != c.answer || got.Verdict != c.verdict {
			t.Errorf("%v: exit %d, %+v, %v", c.args, r.code, got, err)
		}
	}
}

// TestMatchUnknownLines checks that a script cannot take an unrelated log for one that fits.
func TestMatchUnknownLines(t *testing.T) {
	r := runViz("match", "hdds-17458", "--json", writeLogFile(t, "om1.log", "2026-03-01 12:00:00,123 [main] INFO org.example.Foo: hello\n"))
	var got struct {
		Answer, Verdict string
		Every, Only     bool
		Link            *string
	}
	if err := json.Unmarshal([]byte(r.stdout), &got); err != nil {
		t.Fatal(err, r.stderr)
	}
	if r.code != exitUsage || got.Answer != "no-sign" || got.Verdict != "none" || got.Every || got.Only || got.Link != nil || !strings.Contains(r.stderr, "no line is one") {
		t.Errorf("exit %d, %s%s", r.code, r.stderr, r.stdout)
	}
}

// TestMatchProperties checks that JSON has a row for each rule that must always hold, also for an unbroken one.
func TestMatchProperties(t *testing.T) {
	r := runViz("match", "hdds-17458", "--json", "--setup", "shipped", writeLogFile(t, "om1.log", snapshotCreatedLog))
	var got struct {
		Properties []struct{ Name, Broken string }
	}
	if err := json.Unmarshal([]byte(r.stdout), &got); err != nil {
		t.Fatal(err, r.stderr)
	}
	if len(got.Properties) != 5 || got.Properties[0].Name != "agreement" || got.Properties[0].Broken != "none" {
		t.Errorf("got %+v, want five rules, and first agreement, which no run breaks", got.Properties)
	}
}

func TestMatchErrors(t *testing.T) {
	log := writeLogFile(t, "x.log", deleteFailedLog)
	for _, c := range []struct {
		args []string
		want string
	}{
		{[]string{"hdds-17458"}, "match needs a report and the logs"},
		{[]string{"hdds-17579", writeLogFile(t, "x.log", electionLog)}, "no name or logger says which component wrote "},
		{[]string{"hdds-17458", writeLogFile(t, "om1.out", "open files 65536\n")}, "om1.out is no log: no line begins with a date"},
		{[]string{"hdds-17458", t.TempDir()}, "has no regular file"},
		{[]string{"hdds-17458", "--as", "scm=" + log}, "the components are om1, om2, om3"},
		{[]string{"hdds-17458", "--as", "om1=" + log, "--about", "invoices"}, "no line that hdds-17458 knows is about \"invoices\": they are about sales/orders, nightly"},
		{[]string{"hdds-17458", "--as", "om1=" + log, "--skew", "-1s"}, "--skew must not be negative"},
		{[]string{"hdds-17458", "--as", "om1=" + writeLogFile(t, "a", "PK\x03\x04")}, "is not read: it ends too early"},
		{[]string{"hdds-17458", writeLogFile(t, "om1.log", "")}, "every log is empty"},
		{[]string{"hdds-17458", "--as", "om1=/no/such/file"}, "there is no file /no/such/file"},
	} {
		r := runViz(append([]string{"match"}, c.args...)...)
		if r.code != exitUsage || r.stdout != "" || !strings.Contains(r.stderr, c.want) || strings.Count(r.stderr, "\n") != 1 {
			t.Errorf("%v: exit %d, %q, want %q", c.args, r.code, r.stderr, c.want)
		}
	}
}

// TestMatchSelectsBucket checks that match picks the bucket with an error from a log of many,
// unless --about names another.
func TestMatchSelectsBucket(t *testing.T) {
	day := ""
	for _, bucket := range []string{"a", "b", "c", "d"} {
		day += strings.Replace(snapshotCreatedLog, "orders", bucket, 1)
	}
	om1 := writeLogFile(t, "om1.log", day)
	om2 := writeLogFile(t, "om2.log", day+deleteFailedLog)
	for _, c := range []struct {
		about []string
		want  []string
	}{
		{nil, []string{"! These logs name 5 buckets. The run is about bucket sales/orders. The others are sales/a, ", "om2:7 Delete bucket failed for bucket:orders"}},
		{[]string{"--about", "sales/orders"}, []string{"om2:7 Delete bucket failed for bucket:orders"}},
		{[]string{"--about", "c"}, []string{"The run is about bucket sales/c", "om1:3 Created snapshot 'nightly'"}},
	} {
		r := runViz(append([]string{"match", "hdds-17458", "--setup", "shipped", om1, om2}, c.about...)...)
		for _, want := range c.want {
			if r.code != exitOK || !strings.Contains(r.stdout, want) {
				t.Errorf("%v: exit %d, it does not say %q:\n%s", c.about, r.code, want, r.stdout)
			}
		}
	}
}

package match_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"interleave/engine/match"
	"interleave/engine/symptom"
)

// idleNode is a log without a known line.
const idleNode = "2026-12-26 06:00:00,000 INFO a.BackgroundService: idle\n2026-12-26 07:00:00,000 INFO a.BackgroundService: idle\n"

// incompleteLogs returns the files that a pattern names below testdata/incomplete.
func incompleteLogs(t *testing.T, pattern string) map[string]string {
	t.Helper()
	return realLogs(t, "../incomplete/"+pattern)
}

// replacedIn returns the files with old texts replaced by new ones.
func replacedIn(files map[string]string, oldNew ...string) map[string]string {
	edited := map[string]string{}
	for name, text := range files {
		edited[name] = strings.NewReplacer(oldNew...).Replace(text)
	}
	return edited
}

// withoutLines returns a text without the lines that contain a part.
func withoutLines(text, part string) string {
	var b strings.Builder
	for line := range strings.Lines(text) {
		if !strings.Contains(line, part) {
			b.WriteString(line)
		}
	}
	return b.String()
}

func TestWhichAnswersAreToOneRequest(t *testing.T) {
	bug := incompleteLogs(t, "bug-after-refusal/*")
	rotated := map[string]string{}
	for name, text := range bug {
		rotated[name] = text[strings.Index(text, "2026-12-26 11:"):]
	}
	deletion := strings.Index(bug["om1.log"], "2026-12-26 14:")
	for _, c := range []struct {
		name  string
		files map[string]string
		want  symptom.Answer
	}{
		{name: "a healthy cluster with a rotated log", files: incompleteLogs(t, "healthy-rotated-debug/*"), want: symptom.NoSign},
		{name: "the same with one audit log", files: incompleteLogs(t, "healthy-rotated-info/*"), want: symptom.NoSign},
		{name: "the bug after a correct refusal", files: bug, want: symptom.Bug},
		{name: "the same in two rotated logs", files: rotated, want: symptom.Bug},
		{name: "a renamed snapshot", files: incompleteLogs(t, "bug-renamed/om?.log"), want: symptom.Maybe},
		{name: "a renamed snapshot with an audit log", files: incompleteLogs(t, "bug-renamed/*"), want: symptom.Maybe},
		{
			name:  "two snapshots with one name",
			files: with(bug, "om2.log", strings.ReplaceAll(bug["om2.log"], "57c3c3e8", "00000000")),
			want:  symptom.Maybe,
		},
		{
			name:  "one name on two days",
			files: with(rotated, "om2.log", strings.ReplaceAll(rotated["om2.log"], "2026-12-26", "2026-12-25")),
			want:  symptom.Maybe,
		},
		{
			name:  "a log that begins with a purge, which may be a repeated one",
			files: with(bug, "om1.log", bug["om1.log"][strings.Index(bug["om1.log"], "2026-12-26 12:01"):]),
			want:  symptom.Maybe,
		},
		{
			name:  "a file may be missing between the purge and the deletion",
			files: with(bug, "om1.log.2", bug["om1.log"][:deletion], "om1.log", bug["om1.log"][deletion:]),
			want:  symptom.Maybe,
		},
	} {
		if d := match.Diagnosis(mustReadFolder(t, "17458", c.files)); d.Answer != c.want {
			t.Errorf("%s: got %s (%s), want %s", c.name, d.Answer, d.Reason, c.want)
		}
	}
}

// With HDDS-16832, an OM cannot install from that leader until it restarts.
func TestRetryThatSucceeds(t *testing.T) {
	const restart = "last INFO OmRatisSnapshotProvider: Initializing OM Snapshot Provider"
	const addedLate = "last INFO OzoneManager: Added OM FIRST: x to the Peer list."
	otherLeader := strings.NewReplacer("FIRST", "om2").Replace
	throws := installThrows + unknownLeader
	for _, c := range []struct {
		name  string
		steps []string
		want  symptom.Answer
	}{
		{name: "the log ends before the retry", steps: []string{installBegins, throws}, want: symptom.Maybe},
		{name: "the retry fails", steps: []string{installBegins, throws, installBegins, throws}, want: symptom.Bug},
		{name: "only the errors", steps: []string{throws, throws}, want: symptom.Bug},
		{name: "a restart between two exceptions", steps: []string{installBegins, throws, restart, installBegins, throws}, want: symptom.Maybe},
		{name: "the same leader", steps: []string{installBegins, throws, installBegins, downloadBegins, installEnds}, want: symptom.Maybe},
		{name: "no line of the download", steps: []string{installBegins, throws, installBegins, installEnds}, want: symptom.Maybe},
		{name: "the first leader is cut off", steps: []string{throws, installBegins, downloadBegins, installEnds}, want: symptom.Maybe},
		{name: "an exception after the lookup", steps: []string{installBegins, downloadBegins, installThrows}, want: symptom.Maybe},
		{name: "a restart", steps: []string{installBegins, throws, installBegins, throws, restart, installBegins, downloadBegins, installEnds}, want: symptom.Bug},
		{
			name:  "the same without a message",
			steps: []string{installBegins, installThrows, installBegins, installThrows, restart, installBegins, downloadBegins, installEnds},
			want:  symptom.Bug,
		},
		{name: "the leader is added late", steps: []string{installBegins, throws, addedLate, installBegins, downloadBegins, installEnds}, want: symptom.Maybe},
		{
			name:  "another leader",
			steps: []string{installBegins, throws, installBegins, throws, otherLeader(installBegins), otherLeader(downloadBegins), installEnds},
			want:  symptom.Bug,
		},
	} {
		w := newLogWriter(rand.New(rand.NewPCG(1, 1)), []string{"om1", "om2", "om3"})
		for _, step := range c.steps {
			w.writeStep(step)
		}
		if d := match.Diagnosis(mustReadFolder(t, "16832", w.files.texts())); d.Answer != c.want {
			t.Errorf("%s: got %s (%s), want %s", c.name, d.Answer, d.Reason, c.want)
		}
	}
}

func TestNoSignNeedsTheNodesOfTheBug(t *testing.T) {
	damaged := realLogs(t, "16810-a/d1.log")
	repaired := withoutLines(realLogs(t, "16810-a/d2.log")["d2.log"], "Skipping chunk")
	for _, c := range []struct {
		name, report string
		files        map[string]string
		want         symptom.Answer
	}{
		{name: "a damaged replica alone", report: "16810", files: damaged, want: symptom.Maybe},
		{name: "a damaged replica and its peers", report: "16810", files: with(damaged, "d2.log", idleNode, "d3.log", idleNode), want: symptom.NoSign},
		{name: "one datanode without a known line", report: "16810", files: logsOf(idleNode, "d1"), want: symptom.Maybe},
		{name: "a repair", report: "16810", files: with(logsOf(idleNode, "d1", "d3"), "d2.log", repaired), want: symptom.NoSign},
		{
			name: "a repair before the log of a peer", report: "16810", want: symptom.Maybe,
			files: with(nil, "d1.log", strings.Replace(idleNode, "06:00", "06:30", 1), "d2.log", repaired, "d3.log", idleNode),
		},
		{name: "one OM", report: "17458", files: realLogs(t, "17458-two-snapshots/om2.log"), want: symptom.Maybe},
		{name: "two OMs", report: "16832", files: logsOf(idleNode, "om1", "om2"), want: symptom.Maybe},
		{name: "one OM is enough", report: "16092", files: logsOf(idleNode, "om1"), want: symptom.NoSign},
		{name: "only warnings", report: "16092", files: replacedIn(logsOf(idleNode, "om1"), "INFO", "WARN"), want: symptom.Maybe},
	} {
		if d := match.Diagnosis(mustReadFolder(t, c.report, c.files)); d.Answer != c.want {
			t.Errorf("%s, %s: got %s (%s), want %s", c.report, c.name, d.Answer, d.Reason, c.want)
		}
	}
}

func TestNoSignStatesTheTimeSpan(t *testing.T) {
	d := match.Diagnosis(mustReadFolder(t, "17458", incompleteLogs(t, "healthy-rotated-debug/*")))
	for _, want := range []string{
		"from 2026-12-26 08:00:00,000 to 2026-12-26 15:00:00,000", // some log
		"from 2026-12-26 11:00:00,000 to 2026-12-26 15:00:00,000", // each log
	} {
		if !strings.Contains(d.Reason, want) {
			t.Errorf("the reason is %q, want it to contain %q", d.Reason, want)
		}
	}
}

func TestQuotesHaveTheirTimes(t *testing.T) {
	d := match.Diagnosis(mustReadFolder(t, "17458", realLogs(t, "17458-report/*")))
	const want = "om2 om2-audit.log:3 2026-12-26 06:04:45,561 user=hadoop"
	if got := match.Quote(d.Lines[1]); !strings.HasPrefix(got, want) {
		t.Errorf("the quote is %q, want it to begin with %q", got, want)
	}
}

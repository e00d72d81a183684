//go:build long

package cli

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
)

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
		{
			args:    slices.Concat([]string{"hdds-17458"}, logs, audits),
			answer:  "bug",
			verdict: "fits",
			code:    exitOK,
			says:    "\n  om2 om2-audit.log:3 2026-12-26 06:04:45,561 user=",
		},
		{
			args:    slices.Concat([]string{"hdds-17458", "--setup", "patched"}, logs, audits),
			answer:  "bug",
			verdict: "none",
			code:    exitViolated,
			says:    "✕ om2 om2-audit.log:3 is not explained",
		},
		{
			args:    slices.Concat([]string{"hdds-17458", writeLogFile(t, "om3.log", "")}, logs),
			answer:  "maybe",
			verdict: "fits",
			code:    exitOK,
			says:    "What would tell: Give the audit log",
		},
		{
			args:    []string{"hdds-17579", "--setup", "shipped", dir + "17579-report/joint.log.gz"},
			answer:  "maybe",
			verdict: "fits",
			code:    exitOK,
			says:    "Set aside, because the run does not explain them\n  om1:",
		},
		{
			args:    []string{"hdds-17458", dir + "17458-two-snapshots"},
			answer:  "no-sign",
			verdict: "fits",
			code:    exitOK,
			says:    "created as snap2, so it was right not to delete it. The logs reach from 2026-12-26 06:14:52,045 to ",
		},
		{
			args:    []string{"hdds-13086", "--as", "scm=" + logs[0]},
			answer:  "no-sign",
			verdict: "none",
			code:    exitUsage,
			says:    "No line is one that hdds-13086 knows",
		},
	}) {
		text := runViz(append([]string{"match"}, c.args...)...)
		what := "match " + strings.Join(c.args, " ")
		wantExit(t, what, text, c.code)
		if !strings.HasPrefix(text.stdout, c.answer+": ") {
			t.Errorf("%s: want the answer %q at the start of\n%s", what, c.answer, text.stdout)
		}
		wantParts(t, what, text.stdout, c.says)
		if strings.Contains(text.stdout, "✓") {
			t.Errorf("%s: want no ✓ in\n%s", what, text.stdout)
		}
		var got struct{ Answer, Verdict string }
		r := runViz(append([]string{"match", "--json"}, c.args...)...)
		wantExit(t, what+" --json", r, c.code)
		if err := json.Unmarshal([]byte(r.stdout), &got); err != nil {
			t.Errorf("decoding the output of %s --json: %v", what, err)
			continue
		}
		if got.Answer != c.answer {
			t.Errorf("%s --json: the answer is %q, want %q", what, got.Answer, c.answer)
		}
		if got.Verdict != c.verdict {
			t.Errorf("%s --json: the verdict is %q, want %q", what, got.Verdict, c.verdict)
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
	wantExit(t, "match without a known line", r, exitUsage)
	if got.Answer != "maybe" {
		t.Errorf("the answer is %q, want \"maybe\" for the log of one OM", got.Answer)
	}
	if got.Verdict != "none" {
		t.Errorf("the verdict is %q, want \"none\"", got.Verdict)
	}
	if got.Every || got.Only {
		t.Errorf("every = %t and only = %t, want both false", got.Every, got.Only)
	}
	if got.Link != nil {
		t.Errorf("the link is %q, want none", *got.Link)
	}
	wantParts(t, "match without a known line: stderr", r.stderr, "no line is one")
}

// TestMatchProperties checks that JSON has a row for each invariant, including those that are not violated.
func TestMatchProperties(t *testing.T) {
	r := runViz("match", "hdds-17458", "--json", "--setup", "shipped", writeLogFile(t, "om1.log", snapshotCreatedLog))
	var got struct {
		Properties []struct{ Name, Broken string }
	}
	if err := json.Unmarshal([]byte(r.stdout), &got); err != nil {
		t.Fatal(err, r.stderr)
	}
	if len(got.Properties) != 5 || got.Properties[0].Name != "agreement" || got.Properties[0].Broken != "none" {
		t.Errorf("got %+v, want five properties, and first agreement, which no run violates", got.Properties)
	}
}

func TestMatchJSONHasTimes(t *testing.T) {
	om1 := writeLogFile(t, "om1.log", snapshotCreatedLog)
	r := runViz("match", "hdds-17458", "--json", "--setup", "shipped", om1, writeLogFile(t, "om2.log", deleteFailedLog))
	var got struct{ Evidence []struct{ Time string } }
	if err := json.Unmarshal([]byte(r.stdout), &got); err != nil {
		t.Fatal(err, r.stderr)
	}
	if want := "2026-03-01 12:00:03,000"; len(got.Evidence) != 1 || got.Evidence[0].Time != want {
		t.Errorf("the evidence is %+v, want one line with the time %s", got.Evidence, want)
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
		wantRefusal(t, "match "+strings.Join(c.args, " "), r, c.want)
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

//go:build long

package cli

import (
	"encoding/json"
	"strings"
	"testing"
)

// TestExport checks that the command writes the run that step prints, for a link as for a preset.
func TestExport(t *testing.T) {
	text := mustRun(t, exitOK, "export", "hdds-17458", "-p", "report", "--base", "https://viz.example.org/")
	wantLines(t, text,
		"setup: shipped",
		"15  a2  om2 applies entry 4: DeleteBucket b",
		"link: https://viz.example.org"+stepLink(t, "hdds-17458", "-p", "report"))
	markdown := mustRun(t, exitOK, "export", "/s/hdds-17458?e=a1", "a2", "--set", "om2=wait", "--format", "markdown")
	wantLines(t, markdown, "| 2 | `a2` | om2 applies entry 1: CreateSnapshot s1 |")
	line := mustRun(t, exitOK, "export", "hdds-17458", "a1", "--json")
	if !json.Valid([]byte(line)) || !isLine(line) || !strings.Contains(line, `"schedule":["a1"]`) {
		t.Errorf("export --json prints %s, want one line of valid JSON with the schedule a1", line)
	}
	wantUsageErrors(t, map[string]string{
		"export": "export needs a report or a link", "export hdds-17458 --format word": `there is no format "word": it is one of text, `,
		"export hdds-17458 zz": "has no event",
	})
	r := runViz("export", "hdds-17458", "--json", "--format", "itf")
	wantExit(t, "export --json --format itf", r, exitUsage)
	wantParts(t, "export --json --format itf: stderr", r.stderr, "--json does not go with --format itf")
}

// stepLink returns the link that step prints.
func stepLink(t *testing.T, args ...string) string {
	t.Helper()
	var run struct{ Link string }
	if err := json.Unmarshal([]byte(runViz(append([]string{"step", "--json"}, args...)...).stdout), &run); err != nil {
		t.Fatal(err)
	}
	return run.Link
}

// TestStepFile checks that step replays each export format, and warns where the replay differs
// from the file.
func TestStepFile(t *testing.T) {
	want := mustRun(t, exitViolated, "step", "hdds-16810", "-p", "report")
	for _, format := range []string{"text", "json", "itf"} {
		name := writeTempFile(t, runViz("export", "hdds-16810", "-p", "report", "--format", format).stdout)
		got := mustRun(t, exitViolated, "step", "-f", name)
		if steps, _, _ := strings.Cut(want, "\n\n/s/"); !strings.HasPrefix(got, steps) {
			t.Errorf("from %s the run is\n%s\nwant it to start with\n%s", format, got, steps)
		}
	}
	run := runViz("export", "hdds-17458", "a1.s1.f1").stdout
	older := writeTempFile(t, strings.NewReplacer("revision: 3", "revision: 9", "3  f1", "3  q1").Replace(run))
	r := runViz("step", "-f", older)
	wantExit(t, "a file of another revision", r, exitOK)
	wantParts(t, "a file of another revision: stderr", r.stderr, "made with revision 9 of the model. Its step 3 is unknown")
	wantParts(t, "a file of another revision: stdout", r.stdout, "2  s1")
	wantUsageErrors(t, map[string]string{
		"step hdds-16810 -f " + writeTempFile(t, run):     "the file of -f has a whole run of hdds-17458",
		"step -f " + writeTempFile(t, "a1 s1"):            "this does not name its report",
		"step hdds-17458 a1 -f " + writeTempFile(t, "{]"): "in the file of -f, line 1: this is no JSON",
	})
}

func TestExportedPageSaysThatItsLinkIsOutdated(t *testing.T) {
	for link, want := range map[string]bool{"/s/hdds-17458?d=abcd&e=a1.a2": true, "/s/hdds-17458?e=a1.a2": false} {
		if got := strings.Contains(runViz("export", link, "--format", "html").stdout, "made for another state"); got != want {
			t.Errorf("the page of %s has a notice about another state: %v, want %v", link, got, want)
		}
	}
}

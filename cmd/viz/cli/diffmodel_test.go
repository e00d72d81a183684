//go:build long

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestDiffModel checks that a file does not differ from itself, and that each edit is reported in
// one line.
func TestDiffModel(t *testing.T) {
	old := filepath.Join(t.TempDir(), "old")
	changed := filepath.Join(t.TempDir(), "new")
	if out := mustRun(t, exitOK, "diff-model", "--write", old, "hdds-13086"); out != "" {
		t.Errorf("diff-model --write prints %q, want nothing", out)
	}
	if out := mustRun(t, exitOK, "diff-model", old, old); !strings.HasPrefix(out, "nothing differs in ") {
		t.Errorf("diff-model of a file with itself prints %q, want the prefix \"nothing differs in \"", out)
	}
	text, err := os.ReadFile(old)
	if err != nil {
		t.Fatal(err)
	}
	is := string(text)
	for _, edit := range [][2]string{
		{`"of":"patched one-at-a-time","is":"holds"`, `"of":"patched one-at-a-time","is":"broken after 7 events"`},
		{`"of":"turns","is":"119 states`, `"of":"turns","is":"120 states`},
		{`"of":"control","is":"/s/hdds-13086?e=rq1.`, `"of":"control","is":"/s/hdds-13086?e=mv4.`},
		{`"of":"asked-again"`, `"of":"asked-twice"`},
		{" dp1=", " dp1=0"},
	} {
		if !strings.Contains(is, edit[0]) {
			t.Fatalf("the file has no %s:\n%s", edit[0], is)
		}
		is = strings.Replace(is, edit[0], edit[1], 1)
	}
	if err := os.WriteFile(changed, []byte(is), 0o644); err != nil {
		t.Fatal(err)
	}
	out := mustRun(t, exitViolated, "diff-model", old, changed)
	for _, line := range []string{
		"hdds-13086 verdict, patched one-at-a-time: holds → broken after 7 events",
		"hdds-13086 count, turns: 119 states, 222 transitions, depth 12 → 120 states, 222 transitions, depth 12",
		"hdds-13086 link, control: /s/hdds-13086?e=rq1.dp1.rq1.dp1.p1.f3 → /s/hdds-13086?e=mv4.dp1.rq1.dp1.p1.f3",
		"hdds-13086 link, asked-twice: none → /s/hdds-13086?",
		"hdds-13086 link, asked-again: /s/hdds-13086?",
		"hdds-13086 digest, report: step 2, dp1=",
	} {
		if !strings.Contains("\n"+out, "\n"+line) {
			t.Errorf("no line begins with %q:\n%s", line, out)
		}
	}
	if n := strings.Count(out, "\n"); n != 6 {
		t.Errorf("diff-model prints %d differences, want 6:\n%s", n, out)
	}
	if out := mustRun(t, exitViolated, "diff-model", old, changed, "--json"); !strings.Contains(out, `{"scenario":"hdds-13086","what":"verdict","of":"patched one-at-a-time","before":"holds","after":"broken after 7 events"}`) {
		t.Errorf("diff-model --json: want the change of patched one-at-a-time from holds to broken after 7 events in\n%s", out)
	}
	wantUsageErrors(t, map[string]string{
		"diff-model " + old:              "diff-model takes two files that --write has written",
		"diff-model " + old + " go.mod":  "there is no file go.mod",
		"diff-model " + old + " main.go": "main.go is no file that diff-model --write has written",
		"diff-model --write x nope":      `there is no report "nope"`,
	})
}

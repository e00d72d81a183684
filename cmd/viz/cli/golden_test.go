package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/enginetest"
)

// wantGolden fails unless a text is that of the file with the name in testdata. go test -update rewrites the file.
func wantGolden(t *testing.T, name, text string) {
	t.Helper()
	file := filepath.Join("testdata", name+".txt")
	if enginetest.Update() {
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(strings.Split(string(want), "\n"), strings.Split(text, "\n")); diff != "" {
		t.Errorf("the output differs from %s; if it is right, run go test -update (-want +got):\n%s", file, diff)
	}
}

// TestWording keeps the prose of the terminal, so that other tests need not quote it.
func TestWording(t *testing.T) {
	for _, c := range []struct {
		name, args string
		code       int
	}{
		{name: "check-fails", args: "check hdds-13086", code: exitViolated},
		{name: "check-passes", args: "check hdds-17458 --setup shipped-plain", code: exitOK},
		{name: "check-stopped", args: "check hdds-13086 --max-depth 1", code: exitUnknown},
		{name: "check-from", args: "check /s/hdds-13086?e=rq1.mv4.rq1.dp1&k=3 --from", code: exitViolated},
		{name: "check-not-required", args: "check hdds-17579 --set oms=1,before=1,crash=on,om1=ratis-waits", code: exitOK},
		{name: "check-waits", args: "check hdds-17458 --setup wait-paused", code: exitUnknown},
		{name: "step-fails", args: "step hdds-16804 -p shortest", code: exitViolated},
		{name: "step-inevitable", args: "step hdds-13086 -p patched", code: exitViolated},
		{name: "step-waits", args: "step " + pausedRun, code: exitOK},
		{name: "step-can-fail", args: "step /s/hdds-17458?k=13&p=report", code: exitOK},
	} {
		t.Run(c.name, func(t *testing.T) { wantGolden(t, c.name, mustRun(t, c.code, strings.Fields(c.args)...)) })
	}
}

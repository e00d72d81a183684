//go:build long

package cli

import (
	"bytes"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
)

//check:race Mutants are searched on several threads.

// TestMutants checks the output for a small model, and that an unexplained surviving mutant sets
// exit code 1.
func TestMutants(t *testing.T) {
	run := func(notes string, args ...string) (code int, stdout, stderr string) {
		s := *enginetest.Failing(enginetest.NoFault)
		s.Mutants = notes
		var out, err bytes.Buffer
		load := func() []*engine.Scenario { return []*engine.Scenario{&s} }
		return Main(t.Context(), load, append([]string{"mutants"}, args...), strings.NewReader(""), &out, &err), out.String(), err.String()
	}
	const want = `hdds-1 · Two OMs count
double apply  length: shipped together 1, not 2
    Two entries in one event are two entries.
drop apply: []  verdict: shipped together holds
guard apply: om{0} has applied all of its log  nothing: shipped 1018 states and 1946 transitions, not 9 and 12
    A longer log is more of the same.
property together  fails in shipped
3 mutants: 0 noticed by a claim, 1 by a verdict, 0 by a panic, 1 by the length of a schedule alone, ` +
		`0 by what a story prints alone, 1 by nothing, 0 equivalent

`
	const notes = "setup shipped\ndouble apply | Two entries in one event are two entries.\nguard apply: * | A longer log is more of the same.\n"
	if code, stdout, stderr := run(notes, "hdds-1"); code != exitOK || stdout != want || stderr != "" {
		t.Errorf("mutants: exit code %d, stderr %q and stdout\n%s\nwant 0, nothing and\n%s", code, stderr, stdout, want)
	}
	if code, _, _ := run("setup shipped\n"); code != exitViolated {
		t.Errorf("without reasons the code is %d, want %d", code, exitViolated)
	}
	code, stdout, _ := run(notes, "--json")
	if first, _, _ := strings.Cut(stdout, "\n"); code != exitOK ||
		first != `{"scenario":"hdds-1","name":"double apply","by":"length","where":"shipped together 1, not 2","claims":[],"why":"Two entries in one event are two entries."}` {
		t.Errorf("mutants --json: exit code %d, want 0 and a first line with the mutant \"double apply\", noticed by length:\n%s",
			code, stdout)
	}
	for _, c := range []struct{ notes, args, says string }{
		{"", "hdds-2", `viz: there is no report "hdds-2"`},
		{"", "hdds-1 x", `viz: mutants takes one report: leave out "x"`},
		{"setup none", "hdds-1", "viz: hdds-1, mutants.txt:1: "},
	} {
		if code, _, stderr := run(c.notes, strings.Fields(c.args)...); code != exitUsage || !strings.HasPrefix(stderr, c.says) {
			t.Errorf("viz mutants %s: exit code %d and stderr %q, want %d and the prefix %q", c.args, code, stderr, exitUsage, c.says)
		}
	}
}

//go:build long

package cli

import (
	"strings"
	"testing"
)

// TestAsk checks that the exit code says whether it can happen, and the text which run shows it.
func TestAsk(t *testing.T) {
	const trace = "../../../engine/recorded/testdata/commit-shipped.out"
	for _, c := range []struct {
		code int
		args []string
		says []string
	}{
		{
			code: exitOK,
			args: []string{"hdds-13086", "--ask", "d1/queue=d2+d4 d1/running!=empty"},
			says: []string{
				"d1: supervisor queue = with d2 and d4 and d1: running tasks ≠ empty?",
				"Yes, in 6 steps.",
				"6  p1  d1 starts to reconcile c1 with d2 and d3",
				"&q=d1.queue-is-d2-x2b-d4-and-d1.running-not-empty",
			},
		},
		{
			code: exitOK,
			args: []string{"/s/hdds-13086?e=rq1.dp1", "--from", "--ask", "d1/queue=d2+d4"},
			says: []string{"from step 2", "Yes, 4 steps after step 2."},
		},
		{
			code: exitViolated,
			args: []string{"hdds-17458", "--setup", "shipped-live", "--ask", "bucket/b differs"},
			says: []string{"Never: all 225 states checked."},
		},
		{
			code: exitUnknown,
			args: []string{"hdds-13086", "--max-states", "10", "--ask", "d1/queue=d2+d4"},
			says: []string{"Not found in the first 10 states."},
		},
		{
			code: exitOK,
			args: []string{trace, "--ask", "n2/state=prepared"},
			says: []string{"In step 2 of this run."},
		},
		{
			code: exitUnknown,
			args: []string{trace, "--ask", "n2/state=lost"},
			says: []string{"Not in this run. Other orders are not in this file."},
		},
	} {
		text := mustRun(t, c.code, append([]string{"check"}, c.args...)...)
		for _, want := range c.says {
			if !strings.Contains(text, want) {
				t.Errorf("%q does not say %q:\n%s", c.args, want, text)
			}
		}
	}
	c := runCheckJSON(t, exitOK, "hdds-13086", "--ask", "d1/queue=d2+d4")
	if want := "ask reached 3"; c.verdicts() != want || c.Properties[0].Link == nil {
		t.Errorf("as JSON it is %s, want %s with a link", c.verdicts(), want)
	}
}

// TestAskRejectsInvalidQuestion checks that the error says how to correct the question.
func TestAskRejectsInvalidQuestion(t *testing.T) {
	for question, want := range map[string]string{
		"om1/bukcet/b=present":  "Did you mean om1/bucket/b",
		"":                      "The question is empty.",
		"om1/bucket/b":          "has no value",
		"d1/counter/requests=1": "This version has no value called",
	} {
		if r := runViz("check", "hdds-17458", "--ask", question); r.code != exitUsage || !strings.Contains(r.stderr, want) {
			t.Errorf("%q ends with %d and says %q, want %q", question, r.code, r.stderr, want)
		}
	}
}

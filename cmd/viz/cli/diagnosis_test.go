//go:build long

package cli

import (
	"regexp"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/scenarios/kit"
	"interleave/scenarios/sliptest"
)

func checkSlip(t *testing.T, s engine.Scenario, args string) (code int, output string) {
	var out strings.Builder
	load := func() []*engine.Scenario { return []*engine.Scenario{kit.Ready(s)} }
	return Main(t.Context(), load, strings.Fields("check slip --threads 1 "+args), strings.NewReader(""), &out, &out), out.String()
}

// TestSlipGivesNoVerdict checks that a search of a model with a mistake fails, or says what is wrong.
func TestSlipGivesNoVerdict(t *testing.T) {
	const outside = " reads or changes something outside the state: "
	for _, c := range []struct {
		slip, args string
		code       int
		says       string // a regular expression
	}{
		{"", "", exitViolated, "failed: durable"},
		{"", "--setup patched", exitOK, checkPasses},
		{"outside", "", exitPanic, "the event x1 at the start: crash" + outside + "it could happen at first, and now it cannot"},
		{"outside", "--max-states 5", exitPanic, "crash" + outside},
		{"outside", "--all", exitPanic, "crash" + outside},
		{"outside", "--ask n1/disk=maybe", exitPanic, "crash" + outside},
		{"global", "--setup patched", exitPanic, "the event x1 at the start: crash" + outside},
		{"global", "--all", exitPanic, `shipped .* \?\npatched .* \?\n`},
		{"late", "", exitPanic, "flush" + outside + "it could not happen at first, and now it can"},
		{"outsiderule", "", exitPanic, "durable" + outside},
		{"maporder", "", exitPanic, "write" + outside + "it gives state.order another value each time"},
		{"ptr", "", exitPanic, "write" + outside + "state.last is a pointer"},
		{"guardwrites", "", exitPanic, `the guard of f1 after the events \S+: the guard of flush changes state.buffered\[0\]`},
		{"rulewrites", "", exitPanic, "the property durable after the events x1: it changes state.order"},
		{"version", "", exitPanic, `n1 has no choice "flush": it is one of shipped, flush-first \(sliptest.go:\d+;`},
		{"setting", "", exitPanic, `no switch or setting "crash": it is one of n1, n2, crashes; did you mean crashes\?`},
		{"noeach", "", exitPanic, "the action crash has no events: give it an Each"},
		{"nodo", "", exitPanic, "the action crash needs a guard, Unless, and an effect, Do"},
		{"nounless", "", exitPanic, "the action crash needs a guard"},
		{"dupkey", "", exitPanic, `two events are called "f1"`},
		{"noview", "", exitPanic, "the Model needs a View"},
		{"reason", "", exitPanic, `has \{1\}, but Because got no number for it`},
		{"index", "", exitPanic, `the effect of f2 after the events w2: runtime error: index out of range .* \(sliptest.go:\d+;`},
		{"counter", "--max-states 5000", exitViolated, `The field with the most values is requests, with at least \d\d\d`},
		{"wrap", "", exitViolated, "The field sequence takes nearly all 256 values"},
		{"key", "", exitViolated, `(?s)warning: The preset report is left out: no event is called "x1".*e=w1.c1`},
		{"preset", "", exitViolated, `warning: The preset report does not .*"durable"`},
		{"noinit", "", exitOK, `warning: In the preset report, step 1 \(w1\) cannot happen`},
		{"noinit", "", exitOK, `warning: The actions? .*write.* never happens?`},
		{"noinit", "--all", exitOK, `warning: In the preset report, step 1 .*\nwarning in shipped and patched: The actions? .*write.* never happens?`},
		{"noinit", "--json", exitOK, `"warnings":\["In the preset report.*never happens?`},
		{"wrap", "--all", exitViolated, "warning in shipped.*: The field sequence takes nearly all 256 values"},
		{"key", "--all", exitViolated, `warning: The preset report is left out`},
		{"copydo", "", exitOK, `warning: The preset report does not .*"durable"`},
	} {
		s := sliptest.Scenario(c.slip)
		s.Draft = c.slip != "outside" // a draft is also audited before its first search
		code, out := checkSlip(t, s, c.args)
		if code != c.code {
			t.Errorf("%q %s: exit code %d, want %d:\n%s", c.slip, c.args, code, c.code, out)
		}
		if !regexp.MustCompile(c.says).MatchString(out) {
			t.Errorf("%q %s: want a match of %q in\n%s", c.slip, c.args, c.says, out)
		}
		if code == exitPanic && strings.Contains(out, "always true") {
			t.Errorf("%q %s: want no %q from a faulty model in\n%s", c.slip, c.args, "always true", out)
		}
		if c.slip == "" && (strings.Contains(out, "warning") || strings.Contains(out, "The field")) {
			t.Errorf("a model without a mistake gets a diagnosis:\n%s", out)
		}
	}
}

func TestStalePresetStopsAFinishedReport(t *testing.T) {
	s := sliptest.Scenario("key")
	s.Draft = false
	if code, out := checkSlip(t, s, ""); code != exitPanic || !strings.Contains(out, `preset report: no event is called "x1"`) {
		t.Errorf("a preset with the unknown event x1: exit code %d, want %d and an error that names x1:\n%s", code, exitPanic, out)
	}
}

func TestMistakesStopOnlyTheirReport(t *testing.T) {
	violated := sliptest.Scenario("noeach")
	violated.ID = "broken"
	violated.Title = ""
	violated.Area = ""
	violated.Draft = true
	violated.Setups = append(violated.Setups, engine.NamedSetup{Name: "other", Set: "colour=red"})
	load := func() []*engine.Scenario {
		return []*engine.Scenario{kit.Ready(violated), kit.Ready(sliptest.Scenario(""))}
	}
	const mistakes = `(?s)broken: Title is empty.*\n.*the action crash has no events.*\n.*setup other: `
	for _, c := range []struct {
		args           string
		code           int
		stdout, stderr string // regular expressions
	}{
		{"check slip --setup patched", exitOK, checkPasses, "^$"},
		{"list", exitOK, "^slip ", mistakes},
		{"check broken", exitPanic, "^$", mistakes},
		{"step /s/broken?e=w1", exitPanic, "^$", mistakes},
	} {
		var stdout, stderr strings.Builder
		code := Main(t.Context(), load, strings.Fields(c.args), strings.NewReader(""), &stdout, &stderr)
		if code != c.code {
			t.Errorf("viz %s: exit code %v, want %v", c.args, code, c.code)
		}
		if !regexp.MustCompile(c.stdout).MatchString(stdout.String()) {
			t.Errorf("viz %s: stdout is %q, want a match of %q", c.args, &stdout, c.stdout)
		}
		if !regexp.MustCompile(c.stderr).MatchString(stderr.String()) {
			t.Errorf("viz %s: stderr is %q, want a match of %q", c.args, &stderr, c.stderr)
		}
		if strings.Contains(stderr.String(), "Area") {
			t.Errorf("viz %s: stderr is %q, want no mention of Area", c.args, &stderr)
		}
	}
}

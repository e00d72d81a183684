//go:build long

package cli

import (
	"bytes"
	"regexp"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
)

// TestModelPanic checks that a panic in any function of a model ends a command with one line and
// exitPanic.
func TestModelPanic(t *testing.T) {
	const boom = ": " + enginetest.Boom + " (failing.go:N; VIZ_STACK=1 prints the stack)\n"
	const where = " after the events a1.a2" + boom
	run := func(fault enginetest.Fault, args ...string) (code int, stdout, stderr string) {
		var out, err bytes.Buffer
		load := func() []*engine.Scenario { return []*engine.Scenario{enginetest.Failing(fault)} }
		return Main(t.Context(), load, args, strings.NewReader(""), &out, &err), out.String(), err.String()
	}
	for _, c := range []struct {
		fault enginetest.Fault
		args  string
		code  int
		says  string // all of stderr, or for code 0 some of stdout
	}{
		{enginetest.GuardFails, "check hdds-1", exitPanic, "viz: this model failed: hdds-1, the guard of a1" + where},
		{enginetest.EffectFails, "check hdds-1", exitPanic, "viz: this model failed: hdds-1, the effect of a1" + where},
		{enginetest.PropertyFails, "check hdds-1", exitPanic, "viz: this model failed: hdds-1, the property together" + where},
		{enginetest.EffectFails, "check hdds-1 --all", exitPanic, "viz: this model failed: hdds-1, the effect of a1" + where},
		{enginetest.EffectFails, "check /s/hdds-1?e=a1 --from", exitPanic, "viz: this model failed: hdds-1, the effect of a1" + where},
		{enginetest.NoFault, "check hdds-1", exitViolated, ""},
		{enginetest.GuardFails, "step /s/hdds-1?e=a1.a2", exitPanic, "viz: this model failed: the guard of a1" + where},
		{enginetest.ViewFails, "step /s/hdds-1?e=a1.a2", exitPanic, "viz: this model failed: the view" + where},
		{enginetest.PropertyFails, "step /s/hdds-1?e=a1.a2", exitPanic, "viz: this model failed: the property together" + where},
		{enginetest.WordsFail, "step /s/hdds-1?e=a1.a2", exitPanic, "viz: this model failed: the words of a1" + where},
		{enginetest.NoFault, "step /s/hdds-1?e=a1.a2", exitOK, "applied"},
		{enginetest.EffectFails, "step /s/hdds-1?e=a1.a2", exitPanic, "viz: this model failed: hdds-1, the effect of a1" + where}, // in the tail
		{enginetest.EffectFails, "step /s/hdds-1?e=a1.a2.a1", exitPanic, "viz: this model failed: the effect of a1" + where},
		{enginetest.ViewFails, "export /s/hdds-1?e=a1.a2 --format png", exitPanic, "viz: this model failed: the view" + where},
		{enginetest.BuildFails, "list hdds-1", exitPanic, "viz: this model failed: the model of the setup shipped" + boom},
		{enginetest.GuardFails, "list", exitOK, "hdds-1"},
		{enginetest.GuardFails, "claims hdds-1", exitOK, "Two OMs count"},
	} {
		code, stdout, stderr := run(c.fault, strings.Fields(c.args)...)
		got := regexp.MustCompile(`\.go:\d+`).ReplaceAllString(stderr, ".go:N")
		if c.code == exitOK {
			got = ""
			if strings.Contains(stdout, c.says) {
				got = c.says
			}
		}
		if code != c.code || got != c.says {
			t.Errorf("%q, viz %s: code %d, want %d; %q, want %q", c.fault, c.args, code, c.code, got, c.says)
		}
	}
	code, stdout, _ := run(enginetest.EffectFails, "check", "hdds-1", "--json")
	if code != exitPanic || !strings.Contains(stdout, `"ended":"failed","bound":null,"failure":"this model failed: hdds-1, the effect of a1 after the events a1.a2: `+enginetest.Boom+`"`) {
		t.Errorf("a model that panics: exit code %d, want %d and the failure of a1 after a1.a2 in\n%s", code, exitPanic, stdout)
	}
	t.Setenv("VIZ_STACK", "1")
	if _, _, stderr := run(enginetest.EffectFails, "check", "hdds-1"); !strings.Contains(stderr, "enginetest.counting") {
		t.Errorf("the stack does not say where: %s", stderr)
	}
}

package cli

import (
	"context"
	"regexp"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/scenarios/hdds16832"
)

func TestLivenessOfDeclaredSetupNeedsNoSearch(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	s := hdds16832.Scenario()
	s.VerdictsAreCurrent = true
	patched, _ := s.Named("patched")
	if a, _ := findLivenessResult(patched, newStepSearch(ctx)).Answer("catch-up"); a.Verdict != engine.Holds {
		t.Errorf("catch-up is %q in the patched setup", a.Verdict)
	}
	other, err := s.Setup("patched cut=on")
	if err != nil {
		t.Fatal(err)
	}
	if l := findLivenessResult(other, newStepSearch(ctx)); l.isStored || l.Complete || l.States >= maxStepStates {
		t.Errorf("a cancelled search has seen %d states", l.States)
	}
}

func TestRuleSaysWhereItDoesNotApply(t *testing.T) {
	says := regexp.MustCompile(`– one-failure-tolerated .*does not apply`)
	for setup, want := range map[string]bool{"patched": true, "add-always-crash": false} {
		out := runViz("step", "hdds-16832", "--setup", setup).stdout
		if !strings.Contains(out, "one-failure-tolerated") || says.MatchString(out) != want {
			t.Errorf("%s:\n%s", setup, out)
		}
	}
}

func TestPresetIsIgnoredWithFile(t *testing.T) {
	const file = "../../../engine/recorded/testdata/drawn/bag.out"
	r := runViz("step", file, "-p", "nonsense")
	if r.code != exitBroken || r.stdout != runViz("step", file).stdout || !strings.Contains(r.stderr, "-p is ignored") {
		t.Errorf("exit %d: %s", r.code, r.stderr)
	}
}

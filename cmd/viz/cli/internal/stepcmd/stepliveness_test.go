package stepcmd

import (
	"context"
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
		t.Errorf("catch-up is %q in the patched setup, want %q", a.Verdict, engine.Holds)
	}
	other, err := s.Setup("patched cut=on")
	if err != nil {
		t.Fatal(err)
	}
	if l := findLivenessResult(other, newStepSearch(ctx)); l.isStored || l.Complete || l.States >= maxStepStates {
		t.Errorf("a cancelled search is stored: %t, complete: %t, and has %d states; want neither, and fewer than %d states",
			l.isStored, l.Complete, l.States, maxStepStates)
	}
}

package abstractiontest

import (
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/scenarios/hdds16804"
)

func TestOnlyHoldsIsStored(t *testing.T) {
	s := hdds16804.Scenario()
	patched, _ := s.Patched()
	format := func(u engine.Setup, maxStates int) (string, error) {
		return formatProof(u, explore.Search(t.Context(), u.Machine(), explore.Options{MaxStates: maxStates}))
	}
	if text, err := format(s.Default(), 0); err == nil {
		t.Errorf("a violation is stored as %s, want an error", text)
	}
	if text, err := format(patched, 10); err == nil {
		t.Errorf("an incomplete search is stored as %s, want an error", text)
	}
	s.AbstractVerdicts, _ = format(patched, 0)
	proof, ok := results.FindProof(patched)
	if !ok {
		t.Fatalf("Find sees no proof for the patched setup in %q, want one", s.AbstractVerdicts)
	}
	if proof.States == 0 {
		t.Errorf("the proof %q is read with 0 states, want more", s.AbstractVerdicts)
	}
	for property, want := range map[string]bool{"no-lost-command": true, "all-processed": false} {
		if got := proof.Proves(property); got != want {
			t.Errorf("Proves(%q) = %v, want %v for the proof %q", property, got, want, s.AbstractVerdicts)
		}
	}
	if p, ok := results.FindProof(s.Default()); ok {
		t.Errorf("another setup has the proof %+v, want none", p)
	}
}

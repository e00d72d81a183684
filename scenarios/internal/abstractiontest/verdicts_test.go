package abstractiontest

import (
	"testing"

	"interleave/engine"
	"interleave/engine/abstraction"
	"interleave/engine/explore"
	"interleave/scenarios/hdds16804"
)

func TestOnlyHoldsIsStored(t *testing.T) {
	s := hdds16804.Scenario()
	patched, _ := s.Patched()
	format := func(u engine.Setup, maxStates int) (string, error) {
		return formatProof(u, explore.Search(t.Context(), u.Machine(), explore.Options{MaxStates: maxStates}))
	}
	if text, err := format(s.Default(), 0); err == nil {
		t.Errorf("a violation is stored as %s", text)
	}
	if text, err := format(patched, 10); err == nil {
		t.Errorf("an incomplete search is stored as %s", text)
	}
	s.AbstractVerdicts, _ = format(patched, 0)
	if p, ok := abstraction.Find(patched); !ok || p.States == 0 || !p.Proves("no-lost-command") || p.Proves("all-processed") {
		t.Errorf("%s is read as %+v", s.AbstractVerdicts, p)
	}
	if p, ok := abstraction.Find(s.Default()); ok {
		t.Errorf("another setup has the proof %+v", p)
	}
}

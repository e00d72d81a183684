package hdds16832_test

import (
	"testing"

	"interleave/engine/enginetest"
	"interleave/engine/verdicts"
	"interleave/scenarios/hdds16832"
)

// TestPatchChangesNothing checks that the patch changes no state and no event where every OM
// starts with its peers.
func TestPatchChangesNothing(t *testing.T) {
	s := hdds16832.Scenario()
	known := verdicts.Read(s)
	shipped, _ := s.Named("shipped-peers")
	patched, _ := s.Named("add-always-peers")
	if got, want := enginetest.Found(known[patched]), enginetest.Found(known[shipped]); got != want {
		t.Errorf("with the patch: %s\nwithout:        %s", got, want)
	}
}

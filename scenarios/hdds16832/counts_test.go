package hdds16832_test

import (
	"testing"

	"interleave/engine/enginetest"
	"interleave/engine/explore/results"
	"interleave/scenarios/hdds16832"
)

// TestPatchChangesNothing checks that the patch changes no state and no event where every OM
// starts with its peers.
func TestPatchChangesNothing(t *testing.T) {
	s := hdds16832.Scenario()
	known := results.Read(s)
	unpatched, _ := s.Named("shipped-peers")
	patched, _ := s.Named("add-always-peers")
	got := enginetest.Found(known[patched])
	want := enginetest.Found(known[unpatched])
	if got != want {
		t.Errorf("with the patch the search finds %s, want %s as without it", got, want)
	}
}

package reportview

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/scenarios"
)

// TestPatchedOn: a setup in which each component that exists has the patch is no part of them.
func TestPatchedOn(t *testing.T) {
	for _, c := range []struct {
		scenario, setup string
		want            []string
	}{
		{"hdds-17458", "patched-om1", []string{"om1"}},
		{"hdds-17458", "patched", nil},
		{"hdds-17458", "shipped", nil},
		{"hdds-16832", "patched-b-c", []string{"om2", "om3"}},
		{"hdds-17579", "term-check-restart", nil}, // one OM alone
	} {
		s := engine.Find(scenarios.All(), c.scenario)
		patched, _ := s.Named("patched")
		u, ok := s.Named(c.setup)
		if !ok {
			t.Fatalf("%s has no setup %s", c.scenario, c.setup)
		}
		with, part := patchedComponents(u, patched)
		if part != (c.want != nil) || part && !slices.Equal(with, c.want) {
			t.Errorf("%s, %s: the patch is on %v, a part of them: %v", c.scenario, c.setup, with, part)
		}
	}
}

package runarg

import (
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
	"interleave/scenarios"
)

// Both ways to patch a preset keep its settings, and patch every node that those settings add.
func TestPatchingKeepsSettings(t *testing.T) {
	for _, s := range scenarios.All() {
		for _, preset := range s.Presets {
			own, schedule, _ := s.Preset(preset.Name)
			want, _ := compare.WithRole(own, engine.SetupPatched)
			for _, o := range []SetupOptions{{Setup: "patched"}, {Set: []string{"*=patched"}}} {
				got, err := o.ApplyTo(address.Of(s, own, schedule))
				if err != nil {
					t.Errorf("%s -p %s with %+v: %v", s.ID, preset.Name, o, err)
				} else if got != want {
					t.Errorf("%s -p %s with %+v has the setup %q, want %q", s.ID, preset.Name, o, got.Label(), want.Label())
				}
			}
		}
	}
}

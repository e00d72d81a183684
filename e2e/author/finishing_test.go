//go:build long

package author

import (
	"testing"

	"interleave/scenarios/kit"
	"interleave/scenarios/testdata/clustertest"
)

func TestPatchedPresetMayHaveRefusedStep(t *testing.T) {
	for _, c := range []struct {
		name, preset, events string
		stale                int
	}{
		{name: "only the patch refuses it", preset: "patched", events: "w1.e1.e2.g2.w2"},
		{name: "every version refuses it", preset: "patched", events: "w1.e1.e2.g2.w2.w2", stale: 1},
		{name: "in another preset", preset: "control", events: "w1.e1.e2.g2.w2", stale: 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			declared := clustertest.Tombstone()
			declared.Presets[1].Name = c.preset
			declared.Presets[1].Events = c.events
			if got := kit.Ready(declared).StalePresets(); len(got) != c.stale {
				t.Errorf("the stale presets are %q, want %d", got, c.stale)
			}
		})
	}
}

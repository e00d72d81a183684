package runarg

import (
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
	"interleave/scenarios"
)

// applySetup returns the setup that the flags give a run, and what the command prints about it.
func applySetup(o SetupOptions, at address.Address) (setup engine.Setup, warnings string, err error) {
	var stderr strings.Builder
	cmd := &cobra.Command{}
	cmd.SetErr(&stderr)
	setup, err = o.ApplyTo(cmd, at)
	return setup, stderr.String(), err
}

// Whoever follows the advice of --setup patched gets the preset's settings back, with every node patched.
func TestAdviceOfSetupCanBeFollowed(t *testing.T) {
	advised := 0
	for _, s := range scenarios.All() {
		for _, preset := range s.Presets {
			own, schedule, _ := s.Preset(preset.Name)
			at := address.Of(s, own, schedule)
			_, warnings, err := applySetup(SetupOptions{Setup: "patched"}, at)
			if err != nil {
				t.Fatalf("%s -p %s --setup patched: %v", s.ID, preset.Name, err)
			}
			_, advice, hasAdvice := strings.Cut(warnings, "To keep them, add --set ")
			if !hasAdvice {
				continue
			}
			advised++
			advice, _, _ = strings.Cut(advice, "\n")
			command := s.ID + " -p " + preset.Name + " --setup patched --set " + advice
			got, warnings, err := applySetup(SetupOptions{Setup: "patched", Set: []string{advice}}, at)
			if err != nil {
				t.Errorf("%s follows the advice and fails with %v, want no error", command, err)
				continue
			}
			if warnings != "" {
				t.Errorf("%s warns again, want no warning after following the advice: %s", command, warnings)
			}
			if patched, _ := compare.WithRole(got, engine.SetupPatched); got != patched {
				t.Errorf("%s has the setup %q, want %q", command, got.Words(), patched.Words())
			}
			if lost := resetSettings(own, got); len(lost) > 0 {
				t.Errorf("%s still lacks the settings %v", command, lost)
			}
		}
	}
	if advised == 0 {
		t.Error("no preset got any advice")
	}
}

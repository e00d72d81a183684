package scenarios_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/engine/teach/notes"
)

// startScenes returns the first scene of each declared setup and preset.
func startScenes(s *engine.Scenario) (all []scene.Scene) {
	setups := []engine.Setup{s.Default()}
	for _, n := range s.Setups {
		setup, _ := s.Named(n.Name)
		setups = append(setups, setup)
	}
	for _, p := range s.Presets {
		if setup, err := s.Setup(p.Setup); err == nil {
			setups = append(setups, setup)
		}
	}
	for _, setup := range setups {
		drawing, _ := engine.Replay(setup.Machine(), nil).Scene(0)
		all = append(all, drawing)
	}
	return all
}

// TestNotesKeepTheirPlaces looks for each place that a note of release 0.5 can name by its title.
func TestNotesKeepTheirPlaces(t *testing.T) {
	text, err := os.ReadFile("testdata/places-0.5.txt")
	if err != nil {
		t.Fatal(err)
	}
	scenes := map[string][]scene.Scene{}
	for _, s := range listed() {
		scenes[s.ID] = startScenes(s)
	}
	for line := range strings.Lines(string(text)) {
		fields := strings.SplitN(strings.TrimSpace(line), " ", 3)
		note := notes.Note{Places: []notes.Place{{Node: fields[1], Title: fields[2]}}}
		if !slices.ContainsFunc(scenes[fields[0]], func(d scene.Scene) bool { return len(note.PlacesIn(d)) > 0 }) {
			t.Errorf("%s: links lose %q of %s. Give the reworded place Key: %q, or its successor Was: {%q}",
				fields[0], fields[2], fields[1], scene.KeyOf(fields[2]), fields[1]+"/"+scene.KeyOf(fields[2]))
		}
	}
}

//go:build long

package compat

import (
	"os"
	"path/filepath"
	"testing"

	"interleave/engine"
	"interleave/engine/export"
)

// runRecord describes the run in a saved file.
type runRecord struct {
	File     string            `json:"file"`
	Scenario string            `json:"scenario"`
	Setup    map[string]string `json:"setup"`
	Events   string            `json:"events"`
}

// TestSavedRuns checks that a run that a release saved opens with its settings and its events.
func TestSavedRuns(t *testing.T) {
	eachRelease(t, func(t *testing.T, dir string) {
		for _, s := range readRecords[runRecord](t, dir, "runs.jsonl") {
			text, err := os.ReadFile(filepath.Join(dir, "runs", s.File))
			if err != nil {
				t.Fatal(err)
			}
			found, err := export.Read(testScenarios(), engine.Find(testScenarios(), s.Scenario), string(text))
			if err != nil {
				t.Errorf("reading the saved run %s: %v", s.File, err)
				continue
			}
			a := found.At
			if a.Scenario.ID != s.Scenario {
				t.Errorf("%s opens in the scenario %s, want %s", s.File, a.Scenario.ID, s.Scenario)
			}
			if events := a.Scenario.Codes(a.Schedule); events != s.Events {
				t.Errorf("%s opens with the events %q, want %q", s.File, events, s.Events)
			}
			if a.Step != len(a.Schedule) {
				t.Errorf("%s opens at step %d, want its last step, %d", s.File, a.Step, len(a.Schedule))
			}
			if found.Otherwise.Step != 0 {
				t.Errorf("%s replays differently from step %d on, want no difference", s.File, found.Otherwise.Step)
			}
			for _, pick := range a.Setup.All() {
				if was, ok := s.Setup[pick.Key]; ok && was != pick.Choice {
					t.Errorf("%s: %s is %s, it was %s", s.File, pick.Key, pick.Choice, was)
				}
			}
		}
	})
}

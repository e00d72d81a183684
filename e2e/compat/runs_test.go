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
				t.Errorf("%s: %v", s.File, err)
				continue
			}
			a := found.At
			if events := a.Scenario.Codes(a.Schedule); a.Scenario.ID != s.Scenario || events != s.Events || a.Step != len(a.Schedule) || found.Otherwise.Step != 0 {
				t.Errorf("%s opens as %s, different from step %d on; it was the whole of %s", s.File, a, found.Otherwise.Step, s.Events)
			}
			for _, pick := range a.Setup.All() {
				if was, ok := s.Setup[pick.Key]; ok && was != pick.Choice {
					t.Errorf("%s: %s is %s, it was %s", s.File, pick.Key, pick.Choice, was)
				}
			}
		}
	})
}

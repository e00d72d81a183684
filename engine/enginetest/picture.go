package enginetest

import (
	"slices"
	"testing"

	"interleave/engine"
)

// lintPicture checks that the small picture marks the failure at some step of the report's run, and
// nothing at its start.
func lintPicture(t *testing.T, s *engine.Scenario) {
	t.Helper()
	setup, events, err := s.Preset(engine.ReportPresetName)
	if len(s.Picture) == 0 || err != nil {
		return
	}
	run := engine.Replay(setup.Machine(), events)
	wrong := func(h engine.Held) bool { return h.Wrong }
	start := s.Pictured(run, 0)
	if len(start) != len(s.Picture) || slices.ContainsFunc(start, wrong) {
		t.Errorf("%s: the picture has %d boxes; at the start of the report's run it shows %+v", s.ID, len(s.Picture), start)
	}
	for n := range run.Steps {
		if slices.ContainsFunc(s.Pictured(run, n), wrong) {
			return
		}
	}
	t.Errorf("%s: no step of the report's run marks a box of the picture", s.ID)
}

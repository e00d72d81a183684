package hdds16092

import (
	"strings"
	"testing"

	"interleave/engine"
)

// A clause appears in the run in which it is true, and not in a similar one.
func TestStoryFollowsTheState(t *testing.T) {
	s := Scenario()
	tell := func(preset string) (story string) {
		setup, schedule, err := s.Preset(preset)
		if err != nil {
			t.Fatal(err)
		}
		run := engine.Replay(setup.Machine(), schedule)
		for step := range run.Steps {
			story += run.KeyEvent(step).Caption + "\n"
			for _, v := range run.Breaks(step) {
				words := s.Ending(setup).Synopsis(engine.Moment{Trace: run, Step: step, Harm: step, Rule: v.Property, Acts: -1})
				story += words.Why + words.Impact + "\n"
			}
		}
		return story
	}
	for _, tt := range []struct{ clause, with, without string }{
		{"is still", "report", "control"},
		{"lowers", "report", "control"},
		{"though", "report", "control"},
		{"without a lock", "compare", "report"},
		{"old code", "limit", "report"},
	} {
		if !strings.Contains(tell(tt.with), tt.clause) || strings.Contains(tell(tt.without), tt.clause) {
			t.Errorf("want %q in %s, and not in %s", tt.clause, tt.with, tt.without)
		}
	}
}

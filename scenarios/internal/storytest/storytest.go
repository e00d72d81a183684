// Package storytest checks the captions and synopses of a report.
package storytest

import (
	"fmt"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
)

// CheckClause takes the names of two presets, with and without. It fails the test unless clause appears in the story
// of the first preset, and not in the story of the second.
func CheckClause(t *testing.T, s *engine.Scenario, clause, with, without string) {
	t.Helper()
	for preset, want := range map[string]bool{with: true, without: false} {
		if story := tellPreset(t, s, preset); strings.Contains(story, clause) != want {
			t.Errorf("%s: has %q is %t, want %t:\n%s", preset, clause, !want, want, story)
		}
	}
}

// tellPreset returns the captions of a preset and its tail, the cause and impact of each violation in
// the preset, and the synopsis of its first failure or good end.
func tellPreset(t *testing.T, s *engine.Scenario, preset string) (story string) {
	t.Helper()
	setup, schedule, err := s.Preset(preset)
	if err != nil {
		t.Fatal(err)
	}
	replay := func(u engine.Setup, events engine.Schedule) engine.Trace { return engine.Replay(u.Machine(), events) }
	extended := analysis.Extend(replay, setup, schedule)
	trace := extended.Trace
	at := engine.Moment{Trace: trace, Step: trace.Len(), Harm: -1, Acts: extended.Landmarks.Acts}
	for n, step := range trace.Steps {
		story += trace.KeyEvent(n).Caption + "\n"
		for _, v := range trace.Breaks(n) {
			if n <= extended.StepsBeforeTail {
				words := s.Ending(setup).Synopsis(engine.Moment{Trace: trace, Step: n, Harm: n, Rule: v.Property, Acts: -1})
				story += words.Why + words.Impact + "\n"
			}
		}
		for _, v := range step.Properties {
			isStuckAtEnd := n == trace.Len() && v.Never != ""
			if at.Harm < 0 && (v.IsRequiredViolation() || isStuckAtEnd) {
				at.Step = n
				at.Harm = n
				at.Rule = v.Property
			}
		}
	}
	return story + fmt.Sprint(s.Ending(setup).Synopsis(at))
}

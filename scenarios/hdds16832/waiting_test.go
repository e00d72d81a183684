//go:build long

package hdds16832

import (
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
)

// TestLargeOnlyWaitingStopsCommits shows that the patch does fix the hanging write of the report. With
// it and with crashes, a write hangs only behind the known limit: an OM waits for a notification that
// the leader has no reason to send.
func TestLargeOnlyWaitingStopsCommits(t *testing.T) {
	for name, want := range map[string]engine.Outcome{"shipped-crash": engine.Violated, "add-always-crash": engine.Holds} {
		setup, _ := Scenario().Named(name)
		m := newModel(setup)
		hangsOtherwise := func(s *state) engine.Reason {
			if l := s.leader(); l >= 0 && firstOM(func(x int8) bool { return m.waitsInVain(s, l, x) }) >= 0 {
				return engine.Reason{}
			}
			return m.twoOfThreeCommit(s)
		}
		machine := engine.Compile(engine.Model[state]{
			Init:       m.initialState(),
			Actions:    m.withWording(m.actions()),
			Names:      reasonNames(),
			Panels:     m.panels(),
			Filter:     engine.Filter[state]{Facts: m.filterFacts, Needs: factsNeededByEvent},
			Properties: []engine.Property[state]{engine.AlwaysEventually("commits", "Two of three OMs commit, unless one waits", hangsOtherwise)},
		})
		if a, _ := explore.Search(t.Context(), machine, explore.Options{}).Answer("commits"); a.Verdict != want {
			t.Errorf("%s: the property commits is %s after %s, want %s", name, a.Verdict, setup.Scenario().Codes(a.Schedule), want)
		}
	}
}

//go:build long

package hdds16832

import (
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
)

// TestLargeElectionDuringBootstrap checks a case that the model leaves out: om1 loses the lead before
// it has committed the entry that adds om2. It then creates its snapshot provider as a follower, so
// the patch works as in any other run.
func TestLargeElectionDuringBootstrap(t *testing.T) {
	for name, want := range map[string]engine.Outcome{"shipped": engine.Broken, "patched": engine.Holds} {
		setup, _ := Scenario().Named(name)
		m := newModel(setup)
		result := explore.Search(t.Context(), withEarlyElections(m), explore.Options{})
		t.Logf("%s: %d states", name, result.States)
		if a, _ := result.Answer("deposed-early"); !a.Found() {
			t.Errorf("%s: om1 never loses the lead that early", name)
		}
		for _, property := range []string{"provider-mirrors-peers", "no-unhandled-error", "catch-up"} {
			if a, _ := result.Answer(property); a.Verdict != want {
				t.Errorf("%s: %s is %s after %s", name, property, a.Verdict, setup.Scenario().Codes(a.Schedule))
			}
		}
	}
}

// withEarlyElections returns m's machine, in which an election need not wait for a bootstrap to end.
func withEarlyElections(m *model) engine.Machine {
	actions := m.withWording(m.actions())
	for i := range actions {
		if actions[i].Name != "elect" {
			continue
		}
		actions[i].Unless = func(s *state, at engine.At) engine.Reason {
			settled := *s
			for x := range settled.oms {
				settled.oms[x].lastConfApplied = m.maxEntries
			}
			return m.blocksElect(&settled, at)
		}
	}
	deposedEarly := engine.Reachable("deposed-early", "om2 leads before om1 has committed its entry", func(s *state) engine.Reason {
		if s.leader() == om2 && s.ring[om1].Commit < s.ring[om1].Changed() && !s.oms[om1].members.HasProvider {
			return engine.Reason{}
		}
		return engine.Because("not yet")
	})
	return engine.Compile(engine.Model[state]{
		Init: m.initialState(), Actions: actions, Properties: append(m.properties(), deposedEarly), Names: reasonNames(), Panels: m.panels(),
	})
}

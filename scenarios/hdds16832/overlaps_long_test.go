//go:build long

package hdds16832

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
)

// These tests go beyond the setting overlap=on, which has a shorter log and lets no write overlap a bootstrap.

// TestLargeElectionDuringBootstrap lets om1 lose the lead before it has committed the entry that adds om2. It then
// creates its snapshot provider as a follower, so the patch works as in any other run.
func TestLargeElectionDuringBootstrap(t *testing.T) {
	for name, want := range map[string]engine.Outcome{"shipped": engine.Violated, "patched": engine.Holds} {
		setup, _ := Scenario().Named(name)
		m := newModel(setup)
		result := explore.Search(t.Context(), withOverlaps(m, "elect"), explore.Options{})
		t.Logf("%s: %d states", name, result.States)
		if a, _ := result.Answer("deposed-early"); !a.HasSchedule() {
			t.Errorf("%s: om1 never loses the lead that early", name)
		}
		for _, property := range []string{"provider-mirrors-peers", "no-unhandled-error", "catch-up"} {
			if a, _ := result.Answer(property); a.Verdict != want {
				t.Errorf("%s: %s is %s after %s, want %s", name, property, a.Verdict, setup.Scenario().Codes(a.Schedule), want)
			}
		}
	}
}

// TestLargeInstallDuringBootstrap lets writes and snapshots overlap a bootstrap, too. A patched OM can
// then fail an install, but it still catches up, because each notification updates its peers.
func TestLargeInstallDuringBootstrap(t *testing.T) {
	for name, want := range map[string]engine.Outcome{"shipped": engine.Violated, "patched": engine.Holds} {
		result := explore.Search(t.Context(), withOverlappingInstalls(name), explore.Options{})
		t.Logf("%s: %d states", name, result.States)
		if a, _ := result.Answer("catch-up"); a.Verdict != want {
			t.Errorf("%s: catch-up is %s after %s, want %s", name, a.Verdict, Scenario().Codes(a.Schedule), want)
		}
	}
}

func TestEachNotificationUpdatesPeers(t *testing.T) {
	// om2 has the entry that adds the leader om3, but has not applied it.
	const unapplied = "st1.bs2.r1-2.r1-2.c1.l2.cf1.cf2.cf2.bs3.r1-2.r1-3.r1-3.r1-3.el3.r3-1.c3.l1.cf1.cf1.cf3.cf3.cf3.cf3.sn3.n3-2.in2"
	// After the notification, om3 applies an old configuration, which lacks the leader om2.
	const outdated = "st1.bs2.r1-2.r1-2.el2.r2-1.c2.l1.cf1.cf2.cf2.bs3.r2-3.l3.cf2.sn2.n2-3.cf3.in3"
	for _, c := range []struct {
		events    string
		om        int8
		downloads bool
	}{{unapplied, om2, true}, {outdated, om3, false}, {outdated + ".if3.n2-3.in3", om3, true}} {
		schedule, unknown := Scenario().Schedule(c.events)
		last := engine.Replay(withOverlappingInstalls("patched"), schedule).Steps[len(schedule)]
		if unknown != nil || !last.Happened() {
			t.Fatalf("%s is infeasible: %v %s", c.events, unknown, last.Reason)
		}
		if install := last.State.(state).oms[c.om].install; (install.Index > 0) != c.downloads {
			t.Errorf("after %s, the install is %+v, want a download: %v", c.events, install, c.downloads)
		}
	}
}

// withOverlappingInstalls returns a declared setup's machine with 5 entries, in which all that leads
// to an install can happen during a bootstrap.
func withOverlappingInstalls(name string) engine.Machine {
	setup, _ := Scenario().Named(name)
	m := newModel(setup)
	m.maxEntries = 5
	return withOverlaps(m, "elect", "write", "snapshot")
}

// withOverlaps returns m's machine, in which the named actions need not wait for a bootstrap to end.
func withOverlaps(m *model, names ...string) engine.Machine {
	actions := m.withWording(m.actions())
	for i, a := range actions {
		if !slices.Contains(names, a.Name) {
			continue
		}
		actions[i].Unless = func(s *state, at engine.At) engine.Reason {
			settled := *s
			for x := range settled.oms {
				settled.oms[x].lastConfApplied = m.maxEntries
			}
			return a.Unless(&settled, at)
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

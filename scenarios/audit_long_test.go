//go:build long

package scenarios_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/scenarios"
)

// audits has the faults of each report, and all that explains each property that is violated with the patch.
// A run that none of it explains shows an error of the model, or a limit that nobody has listed.
var audits = map[string]struct {
	faults     []string
	properties map[string][]string
}{
	"hdds-17458": {
		[]string{"pause=on", "reader=on", "crash=on", "leader-change=on", "install=on"},
		map[string][]string{"progress": {otherProblem, "limit-paused"}},
	},
	"hdds-17579": {
		[]string{"stall=on", "pause=on", "cut=on", "crash=on", "terms=3"},
		map[string][]string{
			"fresh-allow-follower": {"limit", "limit-single"},
			"fresh-follower":       {"limit-follower", "limit-election"},
			"fresh-leader-only":    {"limit-terms"},
			"fresh-local-lease":    {"limit-lease"},
			"fresh-no-hint":        {"limit-no-hint"},
			"service-run":          {"surviving-run"},
		},
	},
	"hdds-16832": {
		[]string{"cut=on", "crash=on", "decommission=on"},
		map[string][]string{
			"catch-up":              {"limit-already"},
			"one-failure-tolerated": {"limit-waiting"},
			"no-unhandled-error":    {"limit-bootstrap"},
		},
	},
	"hdds-16804": {
		[]string{"time=on", "stale-leader=on", "net=queue", "terms=3"},
		map[string][]string{"no-expired-loss": {"limit"}},
	},
	"hdds-16810": {
		[]string{"failures=2", "damage=on", "scm=on spare=on", "scanner=on"},
		map[string][]string{
			"bcsid-held":      {otherProblem, "gone", "limit-tree-race", "missing"},
			"bcsid-good":      {otherProblem, "gone", "limit-tree-race", "missing"},
			"closed-complete": {otherProblem, "gone", "limit-tree-race", "missing"},
			"source-complete": {otherProblem, "gone", "limit-tree-race", "missing"},
			"no-read-of-hole": {otherProblem},
			"bcsid-converges": {otherProblem, reachedBound, "limit", "limit-order"},
		},
	},
	"hdds-16092": {[]string{"crash=on", "stops=all"}, nil},
	"hdds-13086": {nil, map[string][]string{"no-lost-peer": {"limit"}, "asked-in-the-end": {"limit"}}},
	"etcd-13766": {
		[]string{"crashes=2", "defrag=on"},
		map[string][]string{"atomic": {"limit"}, "no-repeat": {"limit"}},
	},
	"kafka-kip-101": {
		[]string{"crashes=3", "losses=1"},
		map[string][]string{"agreement": {"limit"}, "converges": {"limit"}, "durable": {"limit-fallback"}, "in-sync": {"limit-fallback"}},
	},
}

// TestLargeAudit explains each run that violates a property with the patch. The runs are the stored
// counterexamples, the presets, and random ones: with each fault alone, and with all of them in
// the settings of each declared setup and preset.
func TestLargeAudit(t *testing.T) {
	for _, s := range scenarios.All() {
		audit, ok := audits[s.ID]
		if !ok {
			if !s.Draft {
				t.Errorf("%s has no audit", s.ID)
			}
			continue
		}
		seen := map[string]bool{}
		for _, b := range patchedBreaches(t, s, audit.faults) {
			kind := b.explain()
			seen[kind] = true
			if !slices.Contains(audit.properties[b.at.Rule], kind) {
				t.Errorf("%s, %s: %s is violated after %s because of %q, want one of %q",
					s.ID, b.setup.Label(), b.at.Rule, s.Codes(b.events), kind, audit.properties[b.at.Rule])
			}
		}
		for property, kinds := range audit.properties {
			if i := slices.IndexFunc(kinds, func(kind string) bool { return !seen[kind] }); i >= 0 {
				t.Errorf("%s: %s lists %s, which explains no run", s.ID, property, kinds[i])
			}
		}
	}
}

// patchedBreaches returns the breaches of all runs of the audit.
func patchedBreaches(t *testing.T, s *engine.Scenario, faults []string) (all []breach) {
	const runs = 80
	var setups []engine.Setup
	add := func(base engine.Setup) (engine.Setup, bool) {
		patched, ok := onlyPatched(base)
		if ok && !slices.Contains(setups, patched) {
			setups = append(setups, patched)
		}
		return patched, ok
	}
	for _, p := range s.Presets {
		setup, events, _ := s.Preset(p.Name)
		if patched, ok := add(setup); ok {
			all = append(all, breachesOf(patched, events)...)
		}
	}
	for _, named := range s.Setups {
		setup, _ := s.Named(named.Name)
		add(setup)
	}
	withFaults := slices.Clone(faults)
	for _, base := range setups {
		withFaults = append(withFaults, base.Label()+" "+strings.Join(faults, " "))
	}
	for _, words := range withFaults {
		setup, err := s.Setup(words)
		if err != nil {
			t.Fatal(err)
		}
		add(setup)
	}
	stored := results.Read(s)
	for _, setup := range setups {
		r, ok := stored[setup]
		if !ok {
			r = explore.Simulate(t.Context(), setup.Machine(), explore.SimulationOptions{Runs: runs, Seed: 1, Threads: 1})
		}
		if r.Panic != nil {
			t.Fatal(r.Panic)
		}
		for _, a := range r.Answers {
			if a.Verdict == engine.Violated {
				all = append(all, breachesOf(setup, a.Schedule)...)
			}
		}
	}
	return all
}

// onlyPatched returns a setup with the patch on all components. It returns false if the setup changes
// other code as well.
func onlyPatched(setup engine.Setup) (engine.Setup, bool) {
	patched, ok := compare.WithRole(setup, engine.SetupPatched)
	changesCode := func(sw engine.Switch) bool { return !sw.Version && !patched.Is(sw.Key, sw.Choices[0].Key) }
	return patched, ok && !slices.ContainsFunc(setup.Scenario().Switches, changesCode)
}

package scenarios_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/explore"
	"interleave/engine/verdicts"
	"interleave/scenarios"
)

// What can explain a broken rule, beside the name of a known limit.
const (
	otherProblem = "another problem" // the page says so, and gives its cause
	spentBudget  = "budget"
	unexplained  = "unexplained"
)

// audits has the faults of each report, and all that explains each rule which breaks with the patch.
// A run that none of it explains shows an error of the model, or a limit that nobody has listed.
var audits = map[string]struct {
	faults []string
	rules  map[string][]string
}{
	"hdds-17458": {
		[]string{"pause=on", "reader=on", "crash=on", "leader-change=on", "install=on"},
		map[string][]string{"progress": {otherProblem, "limit-paused"}},
	},
	"hdds-17579": {
		[]string{"stall=on", "pause=on", "cut=on", "crash=on", "terms=3"},
		map[string][]string{
			"fresh-allow-follower": {"limit", "limit-single"},
			"fresh-follower":       {"limit-follower", "limit-single"},
			"fresh-leader-only":    {"limit-terms"},
			"fresh-local-lease":    {"limit-lease"},
			"fresh-no-hint":        {"limit-no-hint"},
			"service-run":          {"surviving-run"},
		},
	},
	"hdds-16832": {
		[]string{"cut=on", "crash=on", "decommission=on"},
		map[string][]string{"catch-up": {"limit-already"}, "one-failure-tolerated": {"limit-waiting"}},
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
			"bcsid-converges": {otherProblem, spentBudget, "limit", "limit-order"},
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

// TestLargeAudit explains each run that breaks a rule with the patch. The runs are the stored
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
			if seen[kind] = true; !slices.Contains(audit.rules[b.at.Rule], kind) {
				t.Errorf("%s, %s: %s breaks after %s: %s", s.ID, b.setup.Words(), b.at.Rule, s.Codes(b.events), kind)
			}
		}
		for rule, kinds := range audit.rules {
			if i := slices.IndexFunc(kinds, func(kind string) bool { return !seen[kind] }); i >= 0 {
				t.Errorf("%s: %s lists %s, which explains no run", s.ID, rule, kinds[i])
			}
		}
	}
}

// breach is the step of a run that breaks a rule.
type breach struct {
	setup  engine.Setup
	events engine.Schedule
	ending engine.Ending
	at     engine.Moment
}

// breachesOf returns a breach for each step that breaks a rule, in a run that is left alone after its
// events. Where a step breaks several, it takes the gravest, as a page does.
func breachesOf(setup engine.Setup, events engine.Schedule) (all []breach) {
	trace, _ := analysis.Continue(engine.Replay(setup.Machine(), events))
	trace = trace.Ended()
	ending := setup.Scenario().Ending(setup)
	for step := range trace.Steps {
		broken := trace.Breaks(step)
		for _, r := range ending.Rules {
			if slices.ContainsFunc(broken, func(v engine.Verdict) bool { return v.Property == r.Name && v.Defect() }) {
				all = append(all, breach{setup, events, ending, engine.Moment{Trace: trace, Step: step, Harm: step, Rule: r.Name, Acts: -1}})
				break
			}
		}
	}
	return all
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
		withFaults = append(withFaults, base.Words()+" "+strings.Join(faults, " "))
	}
	for _, words := range withFaults {
		setup, err := s.Setup(words)
		if err != nil {
			t.Fatal(err)
		}
		add(setup)
	}
	stored := verdicts.Read(s)
	for _, setup := range setups {
		r, ok := stored[setup]
		if !ok {
			r = explore.Simulate(t.Context(), setup.Machine(), explore.SimulationOptions{Runs: runs, Seed: 1, Threads: 1})
		}
		if r.Failure != nil {
			t.Fatal(r.Failure)
		}
		for _, a := range r.Answers {
			if a.Verdict == engine.Broken {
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

var digits = regexp.MustCompile(`\d+`)

// cause returns what a page gives as the cause of a breach, without the numbers of its run.
func (b breach) cause() string {
	for _, r := range b.ending.Rules {
		if r.Name == b.at.Rule && r.Cause != nil {
			return digits.ReplaceAllString(r.Cause(b.at), "")
		}
	}
	return ""
}

// explain returns the known limit that a breach is a case of, or what else explains it.
func (b breach) explain() string {
	last := b.at.Trace.Steps[b.at.Harm]
	isProgress := slices.ContainsFunc(last.Verdicts, func(v engine.Verdict) bool {
		return v.Property == b.at.Rule && v.Kind == engine.KindEventually
	})
	switch limit := b.limit(); {
	case isProgress && b.ending.UsedUp != nil && b.ending.UsedUp(last.State) != "":
		return spentBudget
	case b.cause() == "":
		return unexplained
	case limit != "":
		return limit
	case b.ending.IsOtherProblem != nil && b.ending.IsOtherProblem(b.at):
		return otherProblem
	}
	return unexplained
}

// limit returns the known limit that the report names for a breach, or else one whose run has the same cause.
func (b breach) limit() string {
	s := b.setup.Scenario()
	for _, p := range s.Presets {
		switch {
		case !p.IsLimit():
		case b.ending.Limit != nil:
			if b.ending.Limit(b.at) == p.Name {
				return p.Name
			}
		default:
			setup, events, _ := s.Preset(p.Name)
			if slices.ContainsFunc(breachesOf(setup, events), func(o breach) bool { return o.cause() == b.cause() }) {
				return p.Name
			}
		}
	}
	return ""
}

// TestAuditNoticesAnUnlistedLimit takes the known limits of a report away.
func TestAuditNoticesAnUnlistedLimit(t *testing.T) {
	s := engine.Find(scenarios.All(), "etcd-13766")
	setup, events, _ := s.Preset("limit")
	explain := func() (kinds []string) {
		for _, b := range breachesOf(setup, events) {
			kinds = append(kinds, b.explain())
		}
		return slices.Compact(kinds)
	}
	listed := explain()
	s.Presets = slices.DeleteFunc(slices.Clone(s.Presets), engine.Preset.IsLimit)
	if diff := cmp.Diff([][]string{{"limit"}, {unexplained}}, [][]string{listed, explain()}); diff != "" {
		t.Error(diff)
	}
}

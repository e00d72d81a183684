//go:build long

package cli

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/export/runjson"
	"interleave/scenarios"
	"interleave/scenarios/hdds13086"
	"interleave/scenarios/hdds16804"
	"interleave/scenarios/kit"
)

// runProgram runs a command line in a program that has one report.
func runProgram(t *testing.T, s *engine.Scenario, command string) commandResult {
	var stdout, stderr strings.Builder
	code := Main(t.Context(), func() []*engine.Scenario { return []*engine.Scenario{s} }, strings.Fields(command), nil, &stdout, &stderr)
	return commandResult{code, stdout.String(), stderr.String()}
}

// asOutsideModel makes s a report whose machine another package builds, so that no fingerprint covers it.
func asOutsideModel(s *engine.Scenario) *engine.Scenario {
	build := s.Build
	s.Build = func(u engine.Setup) engine.Machine { return build(u) }
	return s
}

// provedTree returns a report whose states are the nodes of a binary tree. Its stored result says that all
// properties hold, although its invariant is violated at the node bad, unless that is 0.
func provedTree(states, bad int32) *engine.Scenario {
	type state struct{ node int32 }
	isLeaf := func(s *state) bool { return 2*s.node >= states }
	model := engine.Model[state]{
		Init: state{1},
		Actions: []engine.Action[state]{{
			Name: "descend", Key: "d", Label: "{0} descends", Fair: true, Each: engine.Each(kit.Replicas("n", 2)),
			Unless: func(s *state, _ engine.At) engine.Reason { return kit.Require(!isLeaf(s), "it is a leaf") },
			Do:     func(s *state, at engine.At, _ *engine.Recorder) { s.node = 2*s.node + int32(at[0]) },
		}},
		Properties: []engine.Property[state]{
			engine.Always("safe", "The node is good", func(s *state) engine.Reason { return kit.Require(s.node != bad, "it is bad") }),
			engine.Eventually("ends", "A leaf is reached", func(s *state) engine.Reason { return kit.Require(isLeaf(s), "it is no leaf") }),
		},
		View: func(*state, engine.Tallies) engine.View { return engine.View{} },
	}
	return kit.Ready(engine.Scenario{
		ID: "tree", Issue: "tree", Title: "A tree", Area: "Tests", Components: kit.ComponentsOf(kit.Replicas("n", 2)),
		Setups:   []engine.NamedSetup{{Name: "shipped"}},
		Build:    func(engine.Setup) engine.Machine { return engine.Compile(model) },
		Verdicts: "#\n\nshipped\n9 states, 8 transitions, depth 3, 4 ends\nsafe holds\nends holds\n",
	})
}

func TestStepRepeatsUntrustedProof(t *testing.T) {
	const small, large, bad = 1 << 16, 1 << 20, 50_000 // an outlook's own search ends before that node
	for name, c := range map[string]struct {
		states, bad int32
		isCurrent   bool
		want        analysis.Prospect
		ticks       int // of the box and the liveness property
		unrepeated  int
	}{
		"stale":               {states: small, bad: bad, want: analysis.FailurePossible, ticks: 1},
		"still true":          {states: small, want: analysis.FailureImpossible, ticks: 2},
		"too large":           {states: large, want: analysis.FailureImpossible, unrepeated: 2},
		"too large and stale": {states: large, bad: bad, want: analysis.FailurePossible, unrepeated: 1},
		"vouched for":         {states: large, isCurrent: true, want: analysis.FailureImpossible, ticks: 2},
	} {
		s := provedTree(c.states, c.bad)
		s.VerdictsAreCurrent = c.isCurrent
		var step struct{ Outlook runjson.Outlook }
		r := runProgram(t, s, "step tree --json")
		if err := json.Unmarshal([]byte(r.stdout), &step); err != nil || step.Outlook.Failure != c.want {
			t.Errorf("%s: the outlook is %q, want %q: %s", name, step.Outlook.Failure, c.want, r.stderr)
		}
		lines := regexp.MustCompile(`(?m)^(Unpatched:|. ends) .*\n`).FindAllString(runProgram(t, s, "step tree").stdout, -1)
		text := strings.Join(lines, "")
		if got := strings.Count(text, "✓"); got != c.ticks {
			t.Errorf("%s: step prints ✓ %d times, want %d:\n%s", name, got, c.ticks, text)
		}
		if got := strings.Count(text, "not repeated"); got != c.unrepeated {
			t.Errorf("%s: step prints %q %d times, want %d:\n%s", name, "not repeated", got, c.unrepeated, text)
		}
	}
}

func TestBuiltInReportsKeepTheirProofs(t *testing.T) {
	for _, s := range scenarios.All() {
		want := s.Verdicts + s.ReportVerdicts + s.AbstractVerdicts
		runProgram(t, s, "version")
		if want != "" && (!s.VerdictsAreCurrent || s.Verdicts+s.ReportVerdicts+s.AbstractVerdicts != want) {
			t.Errorf("%s loses its stored results in a program of its own", s.ID)
		}
	}
}

func TestDroppedProofIsNamed(t *testing.T) {
	for s, want := range map[*engine.Scenario]bool{hdds16804.Scenario(): false, asOutsideModel(hdds16804.Scenario()): true} {
		r := runProgram(t, s, "export hdds-16804 -p lesson --format text")
		if (s.AbstractVerdicts == "") != want || strings.Contains(r.stderr, "abstraction") != want {
			t.Errorf("the proof should be dropped: %v; it has %d bytes, and the warning is %q", want, len(s.AbstractVerdicts), r.stderr)
		}
	}
}

func TestOnlyTheTerminalKeepsUntrustedResults(t *testing.T) {
	for _, c := range []struct {
		command         string
		isCurrent, want bool
	}{
		{"step hdds-13086 --setup turns", false, true},
		{"export hdds-13086 -p report", false, false},
		{"export hdds-13086 -p report", true, true},
	} {
		s := asOutsideModel(hdds13086.Scenario())
		s.VerdictsAreCurrent = c.isCurrent
		runProgram(t, s, c.command)
		if got := s.Verdicts != ""; got != c.want {
			t.Errorf("%+v: the stored results are kept: %t, want %t", c, got, c.want)
		}
	}
}

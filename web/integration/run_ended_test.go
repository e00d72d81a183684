//go:build long

package integration

import (
	"regexp"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
)

// found is a line of a verdicts.txt that has a counterexample: the property and the events.
var found = regexp.MustCompile(`^(\S+) broken.*, after (\S+)$`)

// counterexample is a run that a search has found.
type counterexample struct {
	setup    engine.Setup
	events   engine.Schedule
	property string
}

func counterexamples(t *testing.T, s *engine.Scenario) []counterexample {
	t.Helper()
	var all []counterexample
	for _, block := range strings.Split(s.Verdicts, "\n\n")[1:] {
		lines := strings.Split(block, "\n")
		name, _, _ := strings.Cut(lines[0], " ")
		setup, ok := s.Named(name)
		if !ok {
			t.Fatalf("%s has no setup %s", s.ID, name)
		}
		for _, line := range lines[1:] {
			if m := found.FindStringSubmatch(line); m != nil {
				events, _ := s.Schedule(m[2])
				all = append(all, counterexample{setup, events, m[1]})
			}
		}
	}
	return all
}

// Replaying a counterexample violates its property at the end, as the command line sees it too. The
// page of a liveness violation is red, unless the run only waits for a paused OM.
func TestCounterexamplesAreRed(t *testing.T) {
	for _, s := range listed() {
		t.Run(s.ID, func(t *testing.T) {
			all := counterexamples(t, s)
			if len(all) == 0 && !s.Draft {
				t.Fatal("there is no counterexample")
			}
			seen := map[string]bool{}
			for _, c := range all {
				if seen[c.property] { // in another version
					continue
				}
				seen[c.property] = true
				trace := engine.Replay(c.setup.Machine(), c.events).Finalized()
				var violated engine.PropertyStatus
				for _, v := range trace.Violations(trace.Len()) {
					if v.Property == c.property {
						violated = v
					}
				}
				at := address.Of(s, c.setup, c.events)
				if violated.Property == "" {
					t.Errorf("%s holds at the end of %s, want it violated", c.property, at)
				} else if violated.Reason == "" {
					t.Errorf("%s is violated at the end of %s, but has no reason", c.property, at)
				}
				if violated.IsRequiredViolation() && compare.FirstViolation(trace, c.property) < 0 {
					t.Errorf("compare.FirstViolation finds no violation of %s in %s, want one", c.property, at)
				}
				if violated.Kind != engine.KindEventually || violated.Optional || analysis.Extend(nil, c.setup, c.events).Stop == analysis.AtModelBound {
					continue
				}
				page := read(t, at.String())
				if s.ID == "hdds-17458" && c.setup.Is("pause", "on") && c.setup.Is("om2", "wait") { // it only waits for the reader
					if strings.Contains(page, `class="verdict bad`) || !strings.Contains(page, "waits for om1 to resume") {
						t.Errorf("%s does not show a wait", at)
					}
					seen[c.property] = false
					continue
				}
				if !strings.Contains(page, `class="verdict bad`) || !strings.Contains(page, violated.Reason) {
					t.Errorf("%s is violated, and its page is not red: %s", c.property, at)
				}
			}
		})
	}
}

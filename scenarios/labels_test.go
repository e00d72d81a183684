//go:build long

package scenarios_test

import (
	"maps"
	"regexp"
	"slices"
	"testing"
	"unicode/utf8"

	"interleave/engine"
)

// messageLabels returns the labels that pages give to the messages of a report's presets, sorted.
func messageLabels(s *engine.Scenario) []string {
	labels := map[string]bool{}
	for _, p := range s.Presets {
		setup, schedule, _ := s.Preset(p.Name)
		for _, f := range engine.Replay(setup.Machine(), schedule).Flights() {
			labels[f.Label] = true
		}
	}
	return slices.Sorted(maps.Keys(labels))
}

func TestMessagesSayWhatTheyCarry(t *testing.T) {
	const longest = 29 // "reconcile c1 with d4 (term 1)"
	namesOnlyTheCall := regexp.MustCompile(`[a-z][A-Z]|^(answer|heartbeat|fetch|ack|produce)$`)
	examples := map[string][]string{
		"hdds-17579":    {"write w1", "entry 2: w1", "w1 OK", "read w1, w2", "read w2 (w1 locked)", "KEY_NOT_FOUND", "not ready"},
		"hdds-16832":    {"commit index 2", "install a checkpoint"},
		"hdds-16810":    {"Merkle tree, BCSID 0", "report: BCSID 4", "chunk 1, but not 2"},
		"hdds-16804":    {"leader of term 2"},
		"kafka-kip-101": {"produce m2", "ack m2", "m2, high watermark 1"},
	}
	for _, s := range listed() {
		labels := messageLabels(s)
		for _, label := range labels {
			if namesOnlyTheCall.MatchString(label) || utf8.RuneCountInString(label) > longest {
				t.Errorf("%s labels a message %q, want more than the call's name, in at most %d characters", s.ID, label, longest)
			}
		}
		for _, label := range examples[s.ID] {
			if !slices.Contains(labels, label) {
				t.Errorf("%s labels no message %q", s.ID, label)
			}
		}
	}
}

//go:build long

package scenarios_test

import (
	"io/fs"
	"strings"
	"testing"

	"interleave/engine"
)

// TestQualifiedStatements holds the qualifications without which a short text says more than its
// report does.
func TestQualifiedStatements(t *testing.T) {
	for _, c := range []struct{ id, says, because string }{
		{"hdds-16810", "SCM can copy from it", "the report reads the copy from the code, and has not run it"},
		{"hdds-16810", "or because a call fails", "the bug needs no corrupt data"},
		{"hdds-16810", "the false BCSID hides that loss", "the chunk was corrupt before the bug"},
		{"hdds-16804", "a command to replicate or reconstruct is still lost", "a reconciliation never expires"},
		{"hdds-16804", "one task waits in its queue", "one waiting task is enough"},
		{"hdds-16804", "starts no task of an old term", "running tasks of that term are finished"},
		{"hdds-16804", "of an old term once it knows the new one", "an election tells no datanode"},
		{"hdds-16804", "never sends this command again", "SCM does resend commands to replicate or reconstruct"},
		{"hdds-16810", "does not take the peer's BCSID", "a block with a hole can have a BCSID above 0"},
		{"hdds-17579", "refuses this read", "a leader that is not ready still serves some other reads"},
		{"hdds-17579", "If that is a write, Ratis waits", "Ratis passes only the leader's first entry at once"},
	} {
		if !strings.Contains(prose(t, engine.Find(listed(), c.id)), c.says) {
			t.Errorf("%s does not say %q, although %s", c.id, c.says, c.because)
		}
	}
}

// prose returns the texts of a report's card, page and walkthrough.
func prose(t *testing.T, s *engine.Scenario) string {
	t.Helper()
	walkthrough, err := fs.ReadFile(s.Stories, "walk.txt")
	if err != nil {
		t.Fatal(err)
	}
	texts := append([]string{s.Title, s.Impact, string(walkthrough)}, s.Trigger...)
	for _, p := range s.Presets {
		texts = append(texts, p.Title)
	}
	return strings.Join(texts, "\n")
}

// Lint only warns of these, for the sake of other modules.
func TestNoOversights(t *testing.T) {
	for _, s := range listed() {
		if all := s.Oversights(); all != nil && !s.Draft {
			t.Errorf("%s has these oversights, want none outside a draft:\n%s", s.ID, strings.Join(all, "\n"))
		}
	}
}

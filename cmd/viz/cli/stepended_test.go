//go:build long

package cli

import "testing"

// A liveness property is violated only at the last step of a finished run.
func TestStepAtTheEnd(t *testing.T) {
	const property = "asked-in-the-end"
	s := runStepJSON(t, exitViolated, "hdds-13086", "-p", "patched", "f3")
	last := len(s.Steps)
	if v := verdictAt(t, s, last, property); v.Verdict != "broken" {
		t.Errorf("at the last step, %s is %q, want \"broken\"", property, v.Verdict)
	}
	if v := verdictAt(t, s, last-1, property); v.Verdict == "broken" {
		t.Errorf("%s is violated before the last step, want it undecided", property)
	}
}

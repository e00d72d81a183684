package cli

import "testing"

// TestStepAtTheEnd checks that a liveness property breaks only at the last step of a finished run.
func TestStepAtTheEnd(t *testing.T) {
	wantLines(t, mustRun(t, exitBroken, "step", "hdds-17458", "--setup", "wait-paused", "a1.a1.a1.a1.a2.a2.a2.a2.p1.p2"),
		"✕ progress  broken  om1 never answers DeleteBucket. Nothing more happens by itself")
	mustRun(t, 0, "step", "hdds-17458", "--setup", "wait-paused", "a1.a1.a1.a1.a2.a2.a2.a2.p1.p2.u1")
	mustRun(t, 0, "step", "/s/hdds-17458?v=om1.wait.om2.wait.pause.on&e=a1.a1.a1.a1.a2.a2.a2.a2.p1.p2.u1&k=10")
}

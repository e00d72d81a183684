package hdds17579_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/scenarios/hdds17579"
)

// om2 is deposed before w1 is written, so its own log does not have that write.
func TestStaleReadOnADeposedLeaderNamesItsWrite(t *testing.T) {
	s := hdds17579.Scenario()
	setup, err := s.Setup("patched terms=3 before=0 option=linearizable reads=allow-follower")
	if err != nil {
		t.Fatal(err)
	}
	events, _ := s.Schedule("el2.r2-1.r2-3.c2.el1-3.r1-3.c1.cf1.cf1.w1.r1-3.c1.h1.a1.rd2-f.ix2.cf2.sv2")
	verdicts := engine.Replay(setup.Machine(), events).Steps[len(events)].Properties
	i := slices.IndexFunc(verdicts, func(v engine.PropertyStatus) bool { return v.Property == "fresh-allow-follower" })
	if got, want := verdicts[i].Reason, "the acknowledged write w1"; !strings.HasSuffix(got, want) {
		t.Errorf("the finding is %q, want it to end with %q", got, want)
	}
}

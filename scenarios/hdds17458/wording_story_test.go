package hdds17458_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/scenarios/hdds17458"
	"interleave/scenarios/internal/storytest"
)

func TestStoryClauses(t *testing.T) {
	s := hdds17458.Scenario()
	storytest.CheckClause(t, s, "last snapshot", "report", "control-two")
	storytest.CheckClause(t, s, "mistakes", "report", "half-step")
	storytest.CheckClause(t, s, "runs the eviction", "report", "control")
	storytest.CheckClause(t, s, "as live", "report", "half-step")
	storytest.CheckClause(t, s, "unpurged", "control", "report")
	storytest.CheckClause(t, s, "vanishes", "reverse", "report")
	storytest.CheckClause(t, s, "om2 refuses CreateBucket", "create-bucket", "report")
	storytest.CheckClause(t, s, "om1 creates the bucket again", "create-bucket", "no-split")
	storytest.CheckClause(t, s, "om2 refuses DeleteVolume", "delete-volume", "report")
	storytest.CheckClause(t, s, "om1 deletes the empty volume", "delete-volume", "report")
	storytest.CheckClause(t, s, "later writes wait", "limit", "patched")
	storytest.CheckClause(t, s, "holds up the flush", "limit", "patched")
	storytest.CheckClause(t, s, "can enter the log", "guard", "report")
	storytest.CheckClause(t, s, "lookup in the cache", "no-split", "naive")
}

// The captions use the words "delete marker" only for the snapshot's marker, which causes the bug. The bucket has one
// too, which is harmless and outlasts its eviction.
func TestNoCaptionHasADeleteMarkerAfterItsEviction(t *testing.T) {
	s := hdds17458.Scenario()
	at, err := address.Parse([]*engine.Scenario{s}, "/s/"+s.ID, "e=a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.s1.f1.e1")
	if err != nil {
		t.Fatal(err)
	}
	trace := engine.Replay(at.Setup.Machine(), at.Schedule)
	const snapshotEviction, bucketEviction = 10, 14
	for step, want := range map[int]bool{snapshotEviction: true, bucketEviction: false} {
		if caption := trace.KeyEvent(step).Caption; strings.Contains(caption, "delete marker") != want {
			t.Errorf("step %d has the caption %q, want a delete marker in it: %t", step, caption, want)
		}
	}
}

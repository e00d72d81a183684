//go:build long

package scenarios_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/scene"
)

// replayLink returns the run of a link such as "hdds-17458?p=report".
func replayLink(t *testing.T, link string) engine.Trace {
	t.Helper()
	id, query, _ := strings.Cut(link, "?")
	at, err := address.Parse(listed(), "/s/"+id, query)
	if err != nil {
		t.Fatal(err)
	}
	return engine.Replay(at.Setup.Machine(), at.Schedule).Finalized()
}

func drawStep(t *testing.T, link string, step int) scene.Scene {
	t.Helper()
	drawing, _ := replayLink(t, link).Scene(step)
	return drawing
}

func TestStartupEntryFollowsEarlierWrites(t *testing.T) {
	for step, want := range map[int]scene.Look{23: scene.Plain, 26: scene.Applied, 28: scene.Flushed} {
		if got := drawStep(t, "hdds-17579?p=patched", step).Node("om2").Place("Raft log").Items[3].Look; got != want {
			t.Errorf("step %d: entry 4 has the look %d, want %d", step, got, want)
		}
	}
}

func TestHintsNameTheReason(t *testing.T) {
	for _, c := range []struct {
		link              string
		step              int
		node, place, want string
	}{
		{"hdds-17579?p=report", 23, "om2", "Apply queue", "w1"},
		{"hdds-17579?p=report", 23, "om2", "Bucket lock", "w1"},
		{"hdds-16810?v=scm.on", 0, "scm", "Force close", "d1"},
		{"hdds-16810?p=report", 12, "d2", "Block BCSIDs", "block 1"},
		{"hdds-16810?p=report", 12, "d3", "Merkle tree", "not updated"},
		{"hdds-16810?v=lockstep.on", 0, "d1", "Container BCSID", "claims"},
		{"hdds-16832?p=report", 53, "a", "Checkpoint install", "1 failure"},
	} {
		if got := drawStep(t, c.link, c.step).Node(c.node).Place(c.place).Hint; !strings.Contains(got, c.want) {
			t.Errorf("%s: %q of %s has the hint %q, want %q in it", c.link, c.place, c.node, got, c.want)
		}
	}
}

func TestDeletedBucketDoesNotJustExist(t *testing.T) {
	drawing := drawStep(t, "hdds-17458?p=report", 15)
	deleted := drawing.Node("om1").Place("RocksDB")
	kept := drawing.Node("om2").Place("RocksDB")
	if deleted.Items[1].Sub == kept.Items[1].Sub || !slices.Equal(deleted.Data.Content, kept.Data.Content) {
		t.Errorf("om1 has %+v and om2 %+v, want other words for equal data", deleted.Items[1], kept.Items[1])
	}
}

func TestNoWritesAreNoFailure(t *testing.T) {
	const events = "st1.bs2.r1-2.r1-2.c1.l2.cf1.cf2.cf2.bs3.r1-2.r1-3.r1-3.r1-3.c1.l2.cf2.l3.cf1.cf3.cf3.cf3.el2.r2-3.c2.cf2.sn2"
	run := replayLink(t, "hdds-16832?v=cut.on&e="+events)
	drawing, _ := run.Scene(run.Len())
	if om1 := drawing.Node("a"); om1.Place("Has writes").HasFlag(scene.Harm) || !om1.Place("Raft log").HasFlag(scene.Harm) {
		t.Errorf("the failure is not in the log of om1: its writes have the flag %d", om1.Place("Has writes").Items[0].Flag)
	}
}

func TestIdleLeaderHasNoWorkDone(t *testing.T) {
	const link = "hdds-16804?e=s1-1-r.dp1.p1.f1-1-r-1.fo2"
	if before, after := drawStep(t, link, 4).Outlook, drawStep(t, link, 5).Outlook; before == "" || after != "" {
		t.Errorf("the outlook is %q before the election, and %q after it, want one only before", before, after)
	}
}

//go:build long

package integration

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// expiresPatched is a run of HDDS-16804 in which the patch keeps a command, which then expires.
const expiresPatched = "v=d1.requeue.sends.3.kinds.replication.time.on" +
	"&e=s1-1-p2.fo2.dp1.tk0.s1-1-p2.dp1.p1.cl1-1-p2-1.tk0.s1-2-p2.dp1.p1.cl1-1-p2-2.tk0.p1.cl1-2-p2-2"

func TestPatchedRunNeedsItsWorkDone(t *testing.T) {
	for name, c := range map[string]struct{ query, want string }{
		"the kept command expires":      {expiresPatched, "c1's command expired"},
		"a later command does the work": {"v=d1.requeue&p=resent", "✓ expired, but not lost"},
		"the kept command runs":         {"v=d1.requeue&p=lesson", "✓ c1 is reconciled"},
	} {
		if got := boxLabels(readSettled(t, "/s/hdds-16804?"+c.query))[1]; got != c.want {
			t.Errorf("%s: the patched box says %q, want %q", name, got, c.want)
		}
	}
	if tone, says := bannerOf(readSettled(t, "/s/hdds-16804?"+expiresPatched)); strings.Contains(tone, "ok") || strings.Contains(says, "✓") {
		t.Errorf("the run without its work ends with the tone %q and says %q, want no ✓", tone, says)
	}
}

// "Read om1: leader" would call a follower the leader.
func TestReadButtonNamesItsMode(t *testing.T) {
	page := readSettled(t, "/s/hdds-17579?p=linearizable-laf")
	button := find(page, "#on-rd1-l .command").text()
	if !strings.Contains(button, "leader-only") {
		t.Errorf("the button says %q, want leader-only", button)
	}
}

// A paused thread first finishes the batch that it has taken.
func TestPauseTagWaitsForTheFlush(t *testing.T) {
	for events, want := range map[string]struct {
		hasTag bool
		thread string
	}{
		"a1.s1.p1":    {false, "pauses after this flush"},
		"a1.s1.p1.f1": {true, "paused"},
	} {
		page := read(t, "/s/hdds-17458?v=pause.on&e="+events)
		if got := strings.Contains(page, `class="pause-tag`); got != want.hasTag {
			t.Errorf("after %s om1 has a tag: %v, want %v", events, got, want.hasTag)
		}
		if got := find(page, "[data-place=flush-thread] b").text(); got != want.thread {
			t.Errorf("after %s the flush thread says %q, want %q", events, got, want.thread)
		}
	}
}

// These runs fail twice, and their titles name the worse failure, which is over by the end.
func TestTitlesOfCompareAreAboutTheWholeRun(t *testing.T) {
	page := read(t, "/s/hdds-16810?v=d2.shipped&a=12&w=cap-race&p=limit-tree-race")
	if got, want := find(page, ".run-outcome").text(), "Whole run: ✕ false BCSID"; got != want {
		t.Errorf("the first title says %q, want %q", got, want)
	}
}

func TestCheckSaysWhereAPassEnds(t *testing.T) {
	for id, want := range map[string]string{
		"hdds-16810": "▲no order fails within these bounds, but some do with two commits on d3: BCSIDs stay too low",
		"etcd-13766": "✓no order has this bug; a defragmentation can cause another",
	} {
		if page := text(read(t, "/s/"+id+"/check")); !strings.Contains(strings.ReplaceAll(page, want[:3]+" ", want[:3]), want) {
			t.Errorf("Check of %s does not say %q", id, want)
		}
	}
}

// The chapter starts before d2 has written its tree, so that column would contradict d2's chunks.
func TestOldPeersShowsNoMerkleTree(t *testing.T) {
	columns := find(read(t, "/s/hdds-16810/walk/old-peers"), "[data-column]").attrs("data-column")
	if diff := cmp.Diff([]string{"chunks-on-disk", "container-bcsid"}, columns); diff != "" {
		t.Errorf("the chapter's columns differ (-want +got):\n%s", diff)
	}
}

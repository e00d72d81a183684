//go:build long

package integration

import (
	"slices"
	"strings"
	"testing"
)

// The labels of boxes that several tests expect.
const (
	canFail      = "▲ can fail from here"
	cannotFail   = "✓ cannot fail from here"
	lowLater     = "▲ later, d2’s BCSID too low"
	anotherOrder = "▲ passes; another run fails"
	waitsForOm2  = "waits for om2 to resume"
)

// TestEachBoxJudgesItsOwnVersion reads pages on which one version could be blamed or credited for another's result.
func TestEachBoxJudgesItsOwnVersion(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name, link string
		boxes      []string
		scope      string // of the story's paragraph on versions
	}{
		{
			name: "a partial upgrade could pass for a cure", link: "17458?v=om2.wait&k=15&p=report",
			boxes: []string{diverge, deletes, anotherOrder}, scope: "other-order",
		},
		{
			name: "it could from here on", link: "16810?v=d2.cap.d3.cap&e=st2-1-3",
			boxes: []string{canFail, cannotFail, anotherOrder}, scope: "other-order",
		},
		{
			name: "there is nothing to cure", link: "17458?v=om2.wait&p=control-loop",
			boxes: []string{noFailure, noFailure, noFailure},
		},
		{
			name: "the partial upgrade is better than none", link: "17579?v=om2.term-check&p=admission-layout-no-backlog",
			boxes: []string{noFailure, noFailure, noFailure},
		},
		{
			name: "a moved run passes in every version", link: "17579?v=om1.term-check.om2.term-check&p=follower-read-no-backlog&k=10&i=13",
			boxes: []string{noFailure, noFailure, noFailure},
		},
		{
			name: "a bound ends the run", link: "16810?v=d1.shipped.d2.adopt-any&p=limit-escape",
			boxes: []string{lowLater, lowLater, "no failure so far"},
		},
		{
			name: "the regression is the patch's own", link: "16810?v=d1.shipped&p=limit",
			boxes: []string{"✕ d2’s BCSID too low", "✕ container never closes", "✕ container never closes"},
		},
		{
			name: "only the patch has the regression", link: "16810?p=limit",
			boxes: []string{"✕ d2’s BCSID too low", "✕ container never closes"}, scope: "only-patched",
		},
		{
			name: "a follower is down in every version", link: "17458?v=crash.on&e=a1.cx2",
			boxes: []string{canFail, cannotFail},
		},
		{
			name: "the leader is cut off in every version", link: "17579?v=cut.on&e=ct1",
			boxes: []string{canFail, "inconclusive"},
		},
		{
			name: "the patch waits in a preset", link: "17458?p=limit-paused",
			boxes: []string{"▲ later, OMs diverge", waitsForOm2},
		},
		{
			name: "the patch waits after a reader has repeated that preset", link: "17458?v=om1.wait.om2.wait.pause.on&e=p2.a2.a2.a2.a2",
			boxes: []string{canFail, waitsForOm2},
		},
		{
			name: "the patch waits in a reader's run", link: "17458?v=om1.wait.om2.wait.pause.on&e=a2.a2.a2.a2.p2",
			boxes: []string{canFail, waitsForOm2},
		},
		{
			name: "a bound is spent", link: "17579?e=el2",
			boxes: []string{noFailure, cannotFail},
		},
		{
			name: "om1 catches up in both versions", link: "16832?p=control",
			boxes: []string{"▲ no failure, but a defect", "✓ provider has all peers"},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			page := readSettled(t, "/s/hdds-"+c.link)
			if got := boxLabels(page); !slices.Equal(got, c.boxes) {
				t.Errorf("%s has the boxes %q, want %q", c.link, got, c.boxes)
			}
			if got := strings.Join(find(page, "[data-scope]").attrs("data-scope"), " "); got != c.scope {
				t.Errorf("%s has the paragraphs %q, want %q", c.link, got, c.scope)
			}
		})
	}
}

// TestUnpatchedNodeIsNotHeldToThePatch lets om2 report ready before it has flushed, which only the patch rules out.
func TestUnpatchedNodeIsNotHeldToThePatch(t *testing.T) {
	t.Parallel()
	const run = "e=w1.r1-2.c1.h1.a1.el2.r2-1.c2.h2.a2.cf2"
	page := readSettled(t, "/s/hdds-17579?v=om1.term-check&"+run)
	for _, blame := range []string{"▲ defect", "with writes unapplied", `data-status="violated"`} {
		if strings.Contains(page, blame) {
			t.Errorf("the page has %q, want no such blame", blame)
		}
	}
	control := readSettled(t, "/s/hdds-17579?v=om1.term-check&"+strings.Replace(run, ".a2", "", 1))
	if !strings.Contains(control, "with writes unapplied") || !strings.Contains(control, `data-status="violated"`) {
		t.Error("a leader that has not even applied the write is not blamed")
	}
}

func TestUnreleasedBugIsOnMaster(t *testing.T) {
	t.Parallel()
	for link, want := range map[string]bool{"16810?p=release-b": true, "17458?p=report": false, "13086?p=report": false} {
		if got := strings.Contains(boxesOf(t, "/s/hdds-"+link), "Unpatched master"); got != want {
			t.Errorf("%s names master: %v, want %v", link, got, want)
		}
	}
}

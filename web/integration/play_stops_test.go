//go:build long

package integration

import (
	"strings"
	"testing"
)

func lastStopOf(t *testing.T, link string) string {
	t.Helper()
	stops := followMainButton(t, link)
	return stops[len(stops)-1]
}

func TestStopBeforeConvergenceSaysWhoIsDown(t *testing.T) {
	t.Parallel()
	for preset, isDown := range map[string]bool{"restart": true, "pending-write": true, "report": false} {
		link := linkToEnd(t, "/s/hdds-16832?v=a.add-always.b.add-always.c.add-always&p="+preset)
		page := read(t, link)
		for _, part := range []string{".verdict .lead", ".band .at-end"} {
			if got := strings.Contains(find(page, part).text(), "om3 is down"); got != isDown {
				t.Errorf("in %s, %s says that om3 is down: %t, want %t", link, part, got, isDown)
			}
		}
	}
}

func TestFailureOfAnOldReleaseLeadsToTheTicketsRun(t *testing.T) {
	t.Parallel()
	for _, preset := range []string{"release", "release-b"} {
		link := "/s/hdds-16810?p=" + preset
		next := pressMainButton(t, mustFind(t, read(t, link), ".sequel"))
		if got := addressOf(t, next).Preset; got != "report" {
			t.Errorf("the main button of %s leads to %s, want the ticket's run", link, next)
		}
		if !has(read(t, next), "#with-patch") {
			t.Errorf("%s does not go on with the patch", next)
		}
	}
}

func TestFollowUpThatClosesTheFailureHasATick(t *testing.T) {
	t.Parallel()
	link := lastStopOf(t, "/s/hdds-17579?p=limit")
	if got := find(readSettled(t, link), "#ending-third i").text(); got != "✓" {
		t.Errorf("the follow-up of %s has the sign %q, want ✓", link, got)
	}
}

func TestNodeMenuNamesEventsInWords(t *testing.T) {
	t.Parallel()
	menu := mustFind(t, read(t, "/s/hdds-16810?k=12&p=b"), "#events-d1").text()
	wantText(t, "the menu of d1", menu, "writes its Merkle tree")
	for _, key := range []string{"fail-rpc", "write-tree"} {
		if strings.Contains(menu, key) {
			t.Errorf("the menu of d1 has the key %q: %s", key, menu)
		}
	}
}

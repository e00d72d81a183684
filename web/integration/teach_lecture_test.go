//go:build long

package integration

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/teach/walkthrough"
	"interleave/web"
)

// The first link of the list leads, by Next alone, through every chapter of the lecture to its task. Back leads the
// other way, and the speaker's notes have a section for each chapter.
func TestNextFollowsTheLecture(t *testing.T) {
	var want []string
	for _, stop := range walkthrough.Lectures(listed())[0].Stops {
		want = append(want, stop.At.String())
	}
	var visited, announced []string
	var page string
	for link := mustFind(t, read(t, "/lessons"), "#lessons .item").attr("href"); link != ""; link = hrefOf(page, "turn-next") {
		page = read(t, link)
		chapter, _, _ := strings.Cut(link, "?")
		if slices.Contains(visited, chapter) {
			continue
		}
		if visited != nil && hrefOf(page, "turn-previous") != visited[len(visited)-1] {
			t.Errorf("Back leads from %s to %q, want the chapter before it", link, hrefOf(page, "turn-previous"))
		}
		visited = append(visited, chapter)
		announced = append(announced, find(page, ".new-bug b").texts()...)
		notes, anchor, _ := strings.Cut(hrefOf(page, "speaker"), "#")
		if got := find(read(t, notes), byID(anchor)+" a").attrs("href"); !slices.Equal(got, []string{chapter}) {
			t.Errorf("the notes on %s are about %q", chapter, got)
		}
	}
	if diff := cmp.Diff(want, visited); diff != "" {
		t.Errorf("Next visits other chapters (-want +got):\n%s", diff)
	}
	if pinned := find(read(t, want[0]), ".map-pin > span").texts(); len(pinned) != 3 || !slices.Equal(pinned, announced) {
		t.Errorf("the map pins %q, and the chapters announce %q, want the same three bugs", pinned, announced)
	}
	if got := hrefOf(page, "onward"); !strings.HasPrefix(got, "/s/hdds-17458/challenge/") {
		t.Errorf("the lecture ends with the link %q, want a task of HDDS-17458", got)
	}
}

// The signs and captions of the panels would answer the open question.
func TestLectureVoteGivesNothingAway(t *testing.T) {
	const question = "/s/hdds-17458/walk/diverge/waiting"
	for link, want := range map[string]bool{question: false, question + "?answer=shown": true} {
		panels := mustFind(t, read(t, link), ".bugs")
		if got := strings.Contains(panels.text(), "diverged"); got != want {
			t.Errorf("whether %s has the sign of divergence is %v, want %v", link, got, want)
		}
		if got := panels.has("figcaption p"); got != want {
			t.Errorf("whether %s has captions is %v, want %v", link, got, want)
		}
	}
}

// A lecture that lacks a report is not offered. Its pages name that report.
func TestLectureWithoutItsReport(t *testing.T) {
	h := start(t, web.Config{Scenarios: []*engine.Scenario{engine.Find(listed(), "hdds-17458")}})
	if has(body(t, get(h, "/lessons")), `[href*="/diverge/"]`) {
		t.Error("the list offers the lecture")
	}
	r := get(h, "/s/hdds-17458/walk/diverge/opening")
	if r.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("the opening answers %d, want 422", r.StatusCode)
	}
	wantText(t, "the error page", text(body(t, r)), `there is no report "hdds-17579"`)
}

// The summary of HDDS-16810 links to a patched run in which the BCSIDs converge, and that run leads back.
func TestSummaryLinksToConvergence(t *testing.T) {
	for _, chapter := range []string{"/s/hdds-16810/walk/summary", "/s/hdds-16810/walk/diverge/summary"} {
		link := mustFind(t, read(t, chapter), ".says a").attr("href")
		at := parseLink(t, link)
		view := engine.Replay(at.Setup.Machine(), at.Schedule).View(at.Step)
		for _, node := range []string{"d1", "d2", "d3"} {
			if !at.Setup.Is(node, "cap") {
				t.Errorf("%s is not patched in %s", node, link)
			}
			if cell, _ := view.Cell(node + "/container/bcsid"); cell.Value != "4" {
				t.Errorf("%s has the BCSID %q in %s, want 4", node, cell.Value, link)
			}
		}
		if got := find(read(t, link), `.sections [href*="/walk/"]`).attr("href"); got != chapter {
			t.Errorf("%s leads back to %q, want %s", link, got, chapter)
		}
	}
}

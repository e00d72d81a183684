//go:build long

package integration

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
)

// The two tickets' runs that converge.
const (
	converged16832 = "v=a.add-always.b.add-always.c.add-always&e=rl1.l3.a3.a3.a3.a3.a3&p=report"
	continued16810 = "v=d1.adopt-any.d1-raise.tree-first.d2.adopt-any.d2-raise.tree-first.d3.adopt-any.d3-raise.tree-first" +
		".d1-start.4.d3-start.1.commands.3.failures.2&e=st2-1-3.f2-1.fr2-1-0.rp2-1-1.wt2.f2-3.rp2-3-0.wt2.ra2.sc2.st3-1-2.fr3-1-i.f3-2" +
		".rp3-2-1.wt3.sc3.st1-2-3.f1-2.f1-3.sc1.st1-2-3.st2-1-3.st3-1-2.f1-2.f1-3.f2-1.f3-1.rp2-1-0.rp3-1-0.wt2.ra2.wt3.ra3.sc1.f2-3" +
		".f3-2.sc2.sc3.st1-2-3.st2-1-3.st3-1-2.f1-2.f1-3.f2-1.f3-1.ra2.ra3.sc1.f2-3.f3-2.sc2.sc3&x=continues.patched-b"
)

func TestQuestionsHaveNoCurve(t *testing.T) {
	const tracked = "&g=applied"
	run := read(t, "/s/hdds-16832?"+converged16832+tracked)
	mustFind(t, run, ".convergence .curve path.joined")
	mustFind(t, run, ".timeline .curve")
	links := []string{"/s/hdds-16832/vote?" + converged16832 + tracked, "/s/hdds-16810/vote?" + continued16810}
	for _, id := range []string{"hdds-16810", "hdds-16832"} {
		for _, c := range engine.Find(listed(), id).Challenges {
			links = append(links, "/s/"+id+"/challenge/"+c.Name+"?h=3")
		}
		chapter := `a[href^="/s/` + id + `/walk/"]`
		first := mustFind(t, read(t, "/s/"+id+"/walk"), chapter).attr("href")
		links = append(links, first)
		links = append(links, mustFind(t, read(t, first), chapter).attrs("href")...)
		links = append(links, "/s/"+id+"/walk")
	}
	const moved = "/s/hdds-16832?k=32&p=report&i=32.patched"
	mustFind(t, read(t, moved), ".convergence")
	links = append(links, strings.Replace(moved, "&i=", "&t=summary&i=", 1)) // a walkthrough asks for the cause
	links = append(links, "/s/hdds-16832/challenge/fewest?v=a.add-always")   // this run converges
	for _, link := range slices.Compact(slices.Sorted(slices.Values(links))) {
		if has(read(t, link), ".curve") {
			t.Errorf("%s has a curve, want none", link)
		}
	}
}

func TestTimelineOfAContinuedRunFollowsTheStory(t *testing.T) {
	page := read(t, "/s/hdds-16810?"+continued16810)
	steps := func(selector string) []string {
		return slices.Compact(slices.Sorted(slices.Values(mustFind(t, page, selector).attrs("data-step"))))
	}
	kept := steps(`.beats > :not([data-fold="always"]) > .beat`)
	if got := steps(".timeline .key-event"); !slices.Equal(got, kept) {
		t.Errorf("the timeline numbers the steps %v, want those that the story keeps: %v", got, kept)
	}
	folded := steps(`.beats > [data-fold="always"] > .beat`)
	dots := strings.Count(strings.Join(find(page, ".timeline .dots.is-folded").attrs("d"), ""), "M")
	if dots < len(folded) {
		t.Errorf("the timeline has %d plain dots, want one for each of the steps %v", dots, folded)
	}
	if stops := strings.Fields(find(page, ".timeline").attr("data-stops")); !slices.Contains(stops, folded[0]) {
		t.Errorf("Play stops at %v, want also the folded step %s", stops, folded[0])
	}
}

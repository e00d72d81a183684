//go:build long

package integration

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/report/claimcheck"
	"interleave/web"
)

// A claimLink leads from a claim on the Report to its run, or to its control run.
type claimLink struct {
	href  string
	says  string          // what the page of that run must say
	asked address.Address // the step at which the claim's question ends
}

// claimLinks returns the links of the claims that need no search.
func claimLinks(t *testing.T, s *engine.Scenario, report string) (all []claimLink) {
	t.Helper()
	for _, c := range s.Claims {
		if claimcheck.Of(c) == claimcheck.BySearch || c.Run == "" {
			continue
		}
		row, err := claimcheck.Execute(t.Context(), s, c, nil)
		if err != nil {
			t.Fatal(err)
		}
		item := mustFind(t, report, "li"+byID(c.ID))
		number, says, _ := strings.Cut(item.find("p").text(), " ")
		own := item.find(`a[aria-label*="what shows"]`).attr("href")
		all = append(all, claimLink{own, "Claim " + number + ": " + says, row.Seen.At})
		if control := item.find("dt:matchesOwn(another result:) > a").attr("href"); control != "" {
			all = append(all, claimLink{control, "Control for claim " + number + ": " + says, row.Control.At})
		}
	}
	return all
}

func TestClaimLinksOpenOnWhatTheyShow(t *testing.T) {
	s := engine.Find(listed(), "hdds-16092")
	testClaimLinksOpenOnWhatTheyShow(t, searching(t, configOf(s)), s)
}

// testClaimLinksOpenOnWhatTheyShow follows the links of a report's claims. Each keeps the state in which its claim is
// tested. Its page has the sentences of just those claims that have this link, unless it is a preset.
func testClaimLinksOpenOnWhatTheyShow(t *testing.T, site *web.Site, s *engine.Scenario) {
	awaitClaims(t, site, s)
	links := claimLinks(t, s, body(t, get(site, "/s/"+s.ID+"/about")))
	if len(links) == 0 {
		t.Fatal("the Report has no claim with a run")
	}
	for _, link := range links {
		page, at := stepOf(t, site, link.href)
		stateAt := func(a address.Address) engine.State {
			return engine.Replay(a.Setup.Machine(), a.Schedule).Steps[a.Step].State
		}
		if at.Setup != link.asked.Setup || stateAt(at) != stateAt(link.asked) {
			t.Errorf("%s has another state than %s", link.href, link.asked)
		}
		var want []string
		for _, other := range links {
			if other.href == link.href && strings.HasPrefix(runNameOf(page), "Evidence") {
				want = append(want, other.says)
			}
		}
		if got := claimSentencesOn(page); !slices.Equal(got, want) {
			t.Errorf("%s opens as %q with the claims %q, want %q", link.href, runNameOf(page), got, want)
		}
	}
}

// claimSentencesOn returns the first paragraph of each claim from the Report's list that stands above a story.
func claimSentencesOn(page string) []string {
	return find(page, ".cited[data-claim] > p:first-child").texts()
}

func TestClaimStaysOnTheOtherStepsOfItsRun(t *testing.T) {
	const run = "/s/hdds-16810?e=st2-1-3.f2-1.rp2-1-0.rp2-1-1.wt2.f2-3.sc2.st3-2-1.f3-2.rp3-2-0.rp3-2-1.ra3.wt3.f3-1.rp3-1-0"
	for _, c := range []struct {
		name, link string
		want       int
	}{
		{name: "the Report's link", link: run + "&k=14&x=ending", want: 1},
		{name: "the skipped step, to which release 0.20 links", link: run + "&x=ending", want: 1},
		{name: "an earlier step", link: run + "&k=3&x=ending", want: 1},
		{name: "a reader's own run", link: run},
		{name: "another version", link: run + "&v=d1.cap&x=ending"},
		{name: "a preset", link: "/s/hdds-16810?p=report&k=11&x=ending"},
	} {
		page, _ := stepOf(t, reading(), c.link)
		if got := claimSentencesOn(page); len(got) != c.want {
			t.Errorf("%s has the claims %q, want %d", c.name, got, c.want)
		}
	}
}

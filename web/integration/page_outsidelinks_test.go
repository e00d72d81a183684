//go:build long

package integration

import (
	"regexp"
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/report/anchor"
	"interleave/scenarios"
)

var sourceLink = regexp.MustCompile(`^https://github\.com/apache/(ozone|ratis)/blob/[0-9a-f]{12}/\S+\.java#L\d+$`)

// isTicketOrSource reports whether a link leads to a report's ticket, or to a line of the source at a commit.
func isTicketOrSource(link string) bool {
	isTicket := slices.ContainsFunc(listed(), func(s *engine.Scenario) bool { return s.URL == link })
	return isTicket || sourceLink.MatchString(link)
}

func TestRunLinksToItsTicket(t *testing.T) {
	for _, s := range listed() {
		page := read(t, "/s/"+s.ID+"?p=report")
		if got := find(page, ".ttl a").attr("href"); got != s.URL {
			t.Errorf("the number of %s links to %q, want %q", s.ID, got, s.URL)
		}
	}
}

// linksOfFunctions returns the link of each function in the pseudocode of a report's first run. It is empty for a
// function without a link.
func linksOfFunctions(t *testing.T, s *engine.Scenario) map[string]string {
	t.Helper()
	page := body(t, get(start(t, configOf(s)), "/s/"+s.ID+"?k=0&p=report"))
	links := map[string]string{}
	for _, head := range find(page, "p > b[translate=no]:first-child").each() {
		links[head.text()] = head.find("a").attr("href")
	}
	return links
}

func TestPseudocodeLinksToTheSource(t *testing.T) {
	const function = "bucketContainsSnapshot"
	place := anchor.Anchor{
		Repository: "ozone",
		Name:       "Request." + function,
		File:       "src/Request.java",
		Revision:   "0123456789ab",
		Hash:       "0123456789abcdef",
		Line:       7,
	}
	const file = "https://github.com/apache/ozone/blob/0123456789ab/src/Request.java"
	withoutLine := place
	withoutLine.Line = 0
	namesake := place
	namesake.Name = "Other." + function
	s := engine.Find(scenarios.All(), "hdds-17458")
	for name, c := range map[string]struct {
		anchors []anchor.Anchor
		want    string
	}{
		"a line":                 {[]anchor.Anchor{place}, file + "#L7"},
		"the same place twice":   {[]anchor.Anchor{place, place}, file + "#L7"},
		"no line":                {[]anchor.Anchor{withoutLine}, file},
		"two places of the name": {[]anchor.Anchor{place, namesake}, ""},
		"no anchor":              {nil, ""},
	} {
		s.Anchors = nil
		for _, a := range c.anchors {
			s.Anchors = append(s.Anchors, "# A comment.\n\n"+a.String())
		}
		got, isShown := linksOfFunctions(t, s)[function]
		if !isShown {
			t.Fatalf("%s: the page does not show %s", name, function)
		}
		if got != c.want {
			t.Errorf("%s: %s links to %q, want %q", name, function, got, c.want)
		}
	}
}

func TestPseudocodeOfEachTicketLinksToLines(t *testing.T) {
	for _, s := range listed()[:5] {
		for function, link := range linksOfFunctions(t, s) {
			if !sourceLink.MatchString(link) {
				t.Errorf("%s: %s links to %q, want a line of the source", s.ID, function, link)
			}
		}
	}
}

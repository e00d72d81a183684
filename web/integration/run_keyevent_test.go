//go:build long

package integration

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// By ▶▶ alone, each ticket's run reaches its failure. It stops where the timeline's script stops for Shift+→.
func TestNextKeyEventReachesTheFailure(t *testing.T) {
	const maxClicks = 10
	for _, id := range []string{"hdds-17458", "hdds-17579", "hdds-16804", "hdds-16810", "hdds-16832"} {
		page := read(t, "/s/"+id+"?k=0&p=report")
		stops := strings.Fields(find(page, "[data-stops]").attr("data-stops"))
		failure := attributeOf(page, "mark-failure", "data-step")
		want := stops[:slices.Index(stops, failure)+1]
		var got []string
		for len(got) < maxClicks && !slices.Contains(got, failure) {
			named := attributeOf(page, "next-key-event", "data-step")
			link := attributeOf(page, "next-key-event", "href")
			if link == "" {
				t.Fatalf("%s: ▶▶ leads nowhere after the steps %v, want it to reach step %s", id, got, failure)
			}
			page = read(t, link)
			shown := attributeOf(page, "view", "data-step")
			if named != shown {
				t.Errorf("%s: ▶▶ names step %s for the script, but links to step %s", id, named, shown)
			}
			got = append(got, shown)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: ▶▶ stops at %v, want %v", id, got, want)
		}
	}
}

func TestNextKeyEventOnEachKindOfPage(t *testing.T) {
	const absent, disabled = "absent", "disabled"
	for _, c := range []struct{ name, link, want string }{
		{name: "a preset", link: "16832?k=1&p=report", want: "step 7"},
		{name: "a value's history", link: "16832?k=1&p=report&g=applied", want: "step 7"},
		{name: "two runs", link: "16832?k=1&w=patched&p=report", want: "step 7"},
		{name: "inside a reader's run", link: "17579?e=w1.r1-2&k=1", want: "step 2"},
		{name: "the end of a reader's run", link: "17579?e=w1.r1-2", want: disabled},
		{name: "a vote", link: "17458/vote?k=3&p=report", want: absent},
		{name: "a challenge", link: "16810/challenge/lesson", want: absent},
	} {
		page := read(t, "/s/hdds-"+c.link)
		got := fmt.Sprint("step ", attributeOf(page, "next-key-event", "data-step"))
		if attributeOf(page, "next-key-event", "aria-disabled") == "true" {
			got = disabled
		}
		if attributeOf(page, "next-key-event", "title") != "Next key event" {
			got = absent
		}
		if got != c.want {
			t.Errorf("%s: ▶▶ on %s is %q, want %q", c.name, c.link, got, c.want)
		}
	}
}

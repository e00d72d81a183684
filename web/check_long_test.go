//go:build long

package web_test

import (
	"html"
	"regexp"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
)

// TestLargeChangeThatMatters: the page that explains a violation says after which step it could
// still end well, and which single change prevents the failure, each with a link that does so.
func TestLargeChangeThatMatters(t *testing.T) {
	h := reading()
	pages := map[string]string{}
	for _, c := range []struct{ target, says string }{
		{"/s/hdds-17458/why?k=15&p=report", "11 pairs of neighbouring events can change places. After 8 of these changes the property is still violated."},
		{"/s/hdds-17458/why?k=15&p=report", "om2 with “wait for the flush”: no property is violated. 2 events cannot happen then. Compare"},
		{"/s/hdds-17579/why?p=report", "is not required to satisfy"},
		{"/s/hdds-17458/why?k=4&e=a1.a1.a1.a1" + strings.Repeat(".s1", 300), "This was not tried, because the run has more than 200 events."},
	} {
		if pages[c.target] == "" {
			pages[c.target] = body(t, get(h, c.target))
		}
		if page := text(pages[c.target]); !strings.Contains(page, c.says) {
			t.Errorf("%s does not say %q: %.1500s", c.target, c.says, page)
		}
	}
	for target, step := range map[string]string{"16810/why?k=12&p=report": "8", "16804/why?p=report": "55"} {
		if got := captures(body(t, get(h, "/s/hdds-"+target)), `id="no-return"[^>]*>[^<]*step (\d+)`); len(got) != 1 || got[0] != step {
			t.Errorf("%s is decided at %q, want step %s", target, got, step)
		}
	}
	_, would, _ := strings.Cut(pages["/s/hdds-17458/why?k=15&p=report"], `id="versions"`)
	would, _, _ = strings.Cut(would, `</section>`)
	links := regexp.MustCompile(`href="([^"]+)"`).FindAllStringSubmatch(would, -1)
	if len(links) < 8 {
		t.Fatalf("%d links", len(links))
	}
	for _, l := range links {
		target := html.UnescapeString(l[1])
		a, err := address.Parse(listed(), "/s/hdds-17458", strings.TrimPrefix(target, "/s/hdds-17458?"))
		if err != nil {
			t.Fatal(err)
		}
		setup := a.Setup
		if a.Compares() {
			setup = a.Second
		}
		trace := engine.Replay(setup.Machine(), a.Schedule)
		for n := range trace.Steps {
			for _, v := range trace.Broken(n) {
				if v.Property == "agreement" {
					t.Errorf("%s breaks it at step %d", target, n)
				}
			}
		}
	}
}

package integration

import (
	"encoding/json"
	"html"
	"regexp"
	"testing"

	"interleave/engine/analysis"
	"interleave/engine/export/runjson"
)

// TestLinksLeadToTheirOutcome asks each link for its JSON, which waits for the search.
func TestLinksLeadToTheirOutcome(t *testing.T) {
	h := serve(t, "")
	for _, c := range []struct {
		page, label string
	}{
		{"/", `>(?:Watch it fail|<code translate="no">HDDS-\d+</code>)`},
		{"/s/hdds-16832/about", "See run: (?i:patched or not, a 3|an unpatched original)"},
		{"/s/hdds-16810/about", "See run: (?i:a false BCSID from|complete replicas|all healthy replicas|even patched|with HDDS-16011 as the model&#39;s authors read it, the)"},
	} {
		links := regexp.MustCompile(`<a [^>]*href="(/s/[^"#]*)[^"]*"[^>]*`+c.label).FindAllStringSubmatch(read(t, c.page), -1)
		if len(links) < 2 {
			t.Errorf("%s has %d links %q, want at least 2", c.page, len(links), c.label)
		}
		for _, link := range links {
			var run struct{ Outcome runjson.Outcome }
			if err := json.NewDecoder(accepting(h, html.UnescapeString(link[1]), "application/json").Body).Decode(&run); err != nil {
				t.Fatalf("decoding the JSON of %s: %v", link[1], err)
			}
			if o := run.Outcome; o.Now != analysis.Failed {
				t.Errorf("%q leads to %s, which is %s and ends %s; want a failure at that step", c.label, link[1], o.Now, o.End)
			}
		}
	}
}

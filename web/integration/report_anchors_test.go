//go:build long

package integration

import (
	"html"
	"strings"
	"testing"

	"interleave/engine/report/anchor"
	"interleave/engine/systems"
)

// The Report page has a row for each place in Ozone's source that the model names, with a link to the
// file at the revision that was read. It also says whether the ticket is open.
func TestAnchorsShown(t *testing.T) {
	for _, s := range listed() {
		page := read(t, "/s/"+s.ID+"/about")
		_, table, _ := strings.Cut(page, `<details id="source"`)
		table, _, _ = strings.Cut(table, "</details>")
		all, err := anchor.Of(s.Anchors)
		if len(all) == 0 && (s.Draft || !systems.IsOzone(s)) {
			continue
		}
		if err != nil || len(all) == 0 {
			t.Fatalf("%s: %d anchors, %v; want at least one and no error", s.ID, len(all), err)
		}
		if n := strings.Count(table, "<dt>"); n != len(all) {
			t.Errorf("%s: %d rows for %d anchors, want one for each", s.ID, n, len(all))
		}
		said := text(table)
		source := html.UnescapeString(table)
		for _, a := range all {
			if !strings.Contains(table, `href="`+a.LineLink()+`"`) || !strings.Contains(said, a.Name) {
				t.Errorf("%s: no row has %s with %s", s.ID, a.Name, a.LineLink())
			}
			for _, u := range a.Uses {
				if !strings.Contains(source, u.String()) {
					t.Errorf("%s: %q is not in the row of %s", s.ID, u, a.Name)
				}
			}
		}
		if !strings.Contains(text(page), s.Issue+", "+systems.Standing(s)) {
			t.Errorf("%s: the page does not say that the report is %s", s.ID, systems.Standing(s))
		}
	}
}

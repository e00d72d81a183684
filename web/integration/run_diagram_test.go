//go:build long

package integration

import (
	"strings"
	"testing"

	"interleave/engine"
)

// TestRunToTheEnd checks that a patched replay that stops halfway can be continued to its outcome,
// and no further. The client of HDDS-17579 goes on reading for ever.
func TestRunToTheEnd(t *testing.T) {
	for id, halfway := range map[string]string{
		"hdds-17458": "v=om1.wait.om2.wait&k=15&p=report",
		"hdds-17579": strings.TrimPrefix(get(reading(), "/s/hdds-17579/go?k=23&p=report&to=all.").Header.Get("Location"), "/s/hdds-17579?"),
	} {
		if page := read(t, "/s/"+id+"?"+halfway); !strings.Contains(page, "data-tail=") || strings.Contains(page, `class="verdict ok`) {
			t.Errorf("%s: while om2 waits, the run has no tail, or is green", id)
		}
		end := linkToEnd(t, "/s/"+id+"?"+halfway)
		page := read(t, end)
		if !strings.Contains(page, `class="verdict ok`) || strings.Contains(page, "data-tail=") {
			t.Errorf("at %s the run has not converged, or can still be continued", end)
		}
	}
}

// TestPartialPatch checks that the page names who else needs the patch, only where a replay shows it.
func TestPartialPatch(t *testing.T) {
	for target, want := range map[string]string{
		"/s/hdds-16810?v=d3.cap&k=12&p=report":   "d2 needs the patch too",
		"/s/hdds-17458?v=om1.wait&k=15&p=report": "om2 needs the patch too",
		"/s/hdds-17458?k=15&p=report":            "", // nobody has it
		"/s/hdds-17579?p=limit":                  "", // all have it
	} {
		page := text(read(t, target))
		if strings.Contains(page, "the patch too") != (want != "") || !strings.Contains(page, want) {
			t.Errorf("%s: want %q in %s", target, want, page)
		}
	}
}

// maxSavedPageBytes is an alarm against sudden growth of saved pages. It is about 5% above the largest page in
// January 2027. If the pages have grown slowly, raise it.
const maxSavedPageBytes = 620_000

// TestExportOfPresets checks that the saved page of each preset can be attached to a mail.
func TestExportOfPresets(t *testing.T) { testExportOfPresets(t, listed()[:1]) }

func testExportOfPresets(t *testing.T, cases []*engine.Scenario) {
	for _, s := range cases {
		longest := s.Presets[0]
		for _, p := range s.Presets {
			if strings.Count(p.Events, ".") > strings.Count(longest.Events, ".") {
				longest = p
			}
		}
		names := []string{longest.Name}
		if s.ID == "hdds-16832" {
			names = append(names, "null-check") // the largest of all, as it has three versions
		}
		for _, name := range names {
			page := read(t, "/s/"+s.ID+"/export?format=html&p="+name)
			if len(page) > maxSavedPageBytes {
				t.Errorf("the saved page of %s, %s has %d bytes, want at most %d", s.ID, name, len(page), maxSavedPageBytes)
			}
			if !strings.Contains(page, `class="stage `) {
				t.Errorf("the saved page of %s, %s has no diagram", s.ID, name)
			}
		}
	}
}

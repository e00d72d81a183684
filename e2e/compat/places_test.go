package compat

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/notes"
	"interleave/engine/stage"
	"interleave/web"
)

// placesRecord has the places that a note on one step could point at.
type placesRecord struct {
	Scenario string        `json:"scenario"`
	At       string        `json:"at"` // the query of the step's link
	Places   []notes.Place `json:"places"`
}

// TestNotePlaces checks that a note of a release still finds the place that it points at, and that
// its page brings the place forward. A place that is renamed or merged needs scene.Place.Was.
func TestNotePlaces(t *testing.T) { testNotePlaces(t, 1) }

func testNotePlaces(t *testing.T, most int) {
	site, rendered := newSite(t, nil), map[[3]string]bool{}
	for _, r := range releases(t)[releaseIndex(t, "0.8"):] {
		records := readRecords[placesRecord](t, r.dir, "places.jsonl")
		for _, was := range records[:min(most, len(records))] {
			s := engine.Find(testScenarios(), was.Scenario)
			at, err := address.Parse(testScenarios(), "/s/"+s.ID, was.At)
			must(t, err)
			drawing := stage.New(s, engine.Replay(at.Setup.Machine(), at.Schedule), at.Step, at.Step).Scene
			unmarked := notePage(t, site, s, notes.Note{At: was.At, Places: []notes.Place{{Node: "none", Key: "none"}}})
			if unmarked != notePage(t, site, s, notes.Note{At: was.At}) {
				t.Fatalf("%s?%s: two notes that point at nothing have different pages, so a difference shows nothing", s.ID, was.At)
			}
			for _, place := range was.Places {
				note := notes.Note{At: was.At, Places: []notes.Place{place}}
				found := note.PlacesIn(drawing)
				if len(found) == 0 {
					t.Errorf("%s?%s: a note no longer finds %+v", s.ID, was.At, place)
					continue
				}
				// One node's page stands for those of its replicas.
				key := [3]string{s.ID, strings.TrimRight(place.Node, "0123456789"), place.Key}
				if rendered[key] {
					continue
				}
				rendered[key] = true
				page := notePage(t, site, s, note)
				if !slices.ContainsFunc(found, func(p notes.Place) bool { return strings.Contains(page, `data-place="`+p.Key+`"`) }) {
					t.Errorf("%s?%s: the page has no element for %+v", s.ID, was.At, place)
				}
				if page == unmarked {
					t.Errorf("%s?%s: the page does not bring %+v forward", s.ID, was.At, place)
				}
			}
		}
	}
}

// notePage returns the page of a note from its first node to its last place, without the text of its link.
func notePage(t *testing.T, site *web.Site, s *engine.Scenario, note notes.Note) string {
	t.Helper()
	packed, err := notes.Draft{Notes: []notes.Note{note}}.Pack()
	must(t, err)
	status, _, page := fetch(t, site, address.Chapter{Scenario: s, Name: address.NoteName(1), Text: packed}.String(), "text/html")
	first, last := strings.Index(page, "data-node="), strings.LastIndex(page, "data-place=")
	if status != http.StatusOK || first < 0 || last < first {
		t.Fatalf("a note on %s?%s answers %d, and has no places", s.ID, note.At, status)
	}
	last += strings.Index(page[last:], ">")
	return strings.ReplaceAll(page[first:last], packed, "")
}

//go:build long

package compat

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/recorded"
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
	"interleave/engine/teach/notes"
	"interleave/store"
	"interleave/web"
)

// placesRecord has the places that a note on one step could point at.
type placesRecord struct {
	Scenario string        `json:"scenario"`
	At       string        `json:"at"` // the query of the step's link
	Places   []notes.Place `json:"places"`
}

func (r placesRecord) isOfFile() bool { return strings.HasPrefix(r.Scenario, recorded.Prefix) }

// drawing returns today's scene of the step.
func (r placesRecord) drawing(t *testing.T, s *engine.Scenario) scene.Scene {
	t.Helper()
	at, err := address.Parse([]*engine.Scenario{s}, "/s/"+s.ID, r.At)
	must(t, err)
	return diagram.New(s, engine.Replay(at.Setup.Machine(), at.Schedule), at.Step, at.Step).Scene
}

// missingPlaces returns the places for which a page of the step has no element.
func (r placesRecord) missingPlaces(drawing scene.Scene, page string) (missing []notes.Place) {
	for _, place := range r.Places {
		if !hasElement(page, notes.Note{Places: []notes.Place{place}}.PlacesIn(drawing)) {
			missing = append(missing, place)
		}
	}
	return missing
}

// hasElement reports whether a page has an element for one of the places.
func hasElement(page string, places []notes.Place) bool {
	return slices.ContainsFunc(places, func(p notes.Place) bool { return strings.Contains(page, `data-place="`+p.Key+`"`) })
}

// TestNotePlaces checks that a note of a release still finds the place that it points at, and that
// its page brings the place forward. A place that is renamed or merged needs scene.Place.Was.
func TestNotePlaces(t *testing.T) { testNotePlaces(t, 1) }

func testNotePlaces(t *testing.T, most int) {
	site := newSite(t, nil)
	rendered := map[[3]string]bool{}
	for _, r := range releases(t)[releaseIndex(t, "0.8"):] {
		records := slices.DeleteFunc(readRecords[placesRecord](t, r.dir, "places.jsonl"), placesRecord.isOfFile)
		for _, was := range records[:min(most, len(records))] {
			s := engine.Find(testScenarios(), was.Scenario)
			drawing := was.drawing(t, s)
			// Settings change the layout, so each run needs a page with all its places.
			if missing := was.missingPlaces(drawing, notePage(t, site, s, notes.Note{At: was.At, Places: was.Places})); missing != nil {
				t.Errorf("%s?%s: the page of a note on all places lacks %+v", s.ID, was.At, missing)
			}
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
				if !hasElement(page, found) {
					t.Errorf("%s?%s: the page has no element for %+v", s.ID, was.At, place)
				}
				if page == unmarked {
					t.Errorf("%s?%s: the page does not bring %+v forward", s.ID, was.At, place)
				}
			}
		}
	}
}

// TestNotePlacesInFiles checks that a note on a stored file still finds its places, or that its page
// says that the file is now read differently.
func TestNotePlacesInFiles(t *testing.T) {
	for _, r := range releases(t)[releaseIndex(t, "0.12"):] {
		db := openStore(t, copyData(t, r.dir))
		site := newSite(t, db)
		for _, was := range readRecords[placesRecord](t, r.dir, "places.jsonl") {
			if !was.isOfFile() {
				continue
			}
			s := openStoredFile(t, db, was.Scenario)
			page, _ := fetchNote(t, site, s, notes.Note{At: was.At, Places: was.Places})
			if missing := was.missingPlaces(was.drawing(t, s), page); missing != nil && !strings.Contains(page, rereadNotice) {
				t.Errorf("%s?%s: a note no longer finds %+v, and its page has no notice", s.ID, was.At, missing)
			}
		}
	}
}

// openStoredFile returns the scenario that today's code reads from the stored files with an ID.
func openStoredFile(t *testing.T, db *store.Store, id string) *engine.Scenario {
	t.Helper()
	hash := strings.TrimPrefix(id, recorded.Prefix)
	stored, err := db.Files(t.Context(), hash)
	must(t, err)
	var files []recorded.File
	for _, f := range stored {
		files = append(files, recorded.File(f))
	}
	s, err := recorded.OpenStored(t.Context(), hash, files)
	must(t, err)
	return s
}

// notePage returns the page of a note from its first node to its last place, without the text of its link.
func notePage(t *testing.T, site *web.Site, s *engine.Scenario, note notes.Note) string {
	t.Helper()
	page, packed := fetchNote(t, site, s, note)
	first, last := strings.Index(page, "data-node="), strings.LastIndex(page, "data-place=")
	if first < 0 || last < first {
		t.Fatalf("a note on %s?%s has no places", s.ID, note.At)
	}
	last += strings.Index(page[last:], ">")
	return strings.ReplaceAll(page[first:last], packed, "")
}

// fetchNote returns the whole page of a note, and the note as its link has it.
func fetchNote(t *testing.T, site *web.Site, s *engine.Scenario, note notes.Note) (page, packed string) {
	t.Helper()
	packed, err := notes.Draft{Notes: []notes.Note{note}}.Pack()
	must(t, err)
	status, _, page := fetch(t, site, address.Chapter{Scenario: s, Name: address.NoteName(1), Text: packed}.String(), "text/html")
	if status != http.StatusOK {
		t.Fatalf("a note on %s?%s answers %d, want 200", s.ID, note.At, status)
	}
	return page, packed
}

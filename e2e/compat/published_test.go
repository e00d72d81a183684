//go:build long

package compat

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/store"
	"interleave/web"
)

// siteRecord describes a trace that a release has published on a static site.
type siteRecord struct {
	ID     string   `json:"id"`
	Files  string   `json:"files"`
	Events string   `json:"events"`
	Labels []string `json:"labels"`

	release string
	form    []byte // as the site has it, and as a reader's browser keeps an upload
}

// readSites returns the traces of all sites. Releases have one since 0.4.
func readSites(t *testing.T) (all []siteRecord) {
	for _, r := range releases(t)[releaseIndex(t, "0.4"):] {
		for _, s := range readRecords[siteRecord](t, r.dir, "site.jsonl") {
			form, err := os.ReadFile(filepath.Join(r.dir, "site", "static", s.ID+".bin"))
			must(t, err)
			s.release = r.name
			s.form = form
			all = append(all, s)
		}
	}
	return all
}

// post sends the files of a trace from a network of their own, so that no rate limit is met.
func (s siteRecord) post(t *testing.T, site *web.Site, path string, network int) *httptest.ResponseRecorder {
	r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, path, bytes.NewReader(s.form))
	firstLine, _, _ := bytes.Cut(s.form, []byte("\r\n"))
	r.Header.Set("Content-Type", "multipart/form-data; boundary="+string(firstLine[2:]))
	r.RemoteAddr = fmt.Sprintf("192.0.2.%d:1", network)
	w := httptest.NewRecorder()
	site.ServeHTTP(w, r)
	return w
}

// differences compares the steps that the link of a trace shows with those of its release.
func (s siteRecord) differences(t *testing.T, site *web.Site) []difference {
	was := map[string]string{"events": s.Events, "labels": strings.Join(s.Labels, " ")}
	return compareValues(s.release, "site "+s.Files, was, s.steps(t, site))
}

// steps returns the events and the labels that the link of a trace shows.
func (s siteRecord) steps(t *testing.T, site *web.Site) map[string]string {
	status, _, text := fetch(t, site, "/s/"+s.ID, "application/json")
	var run struct {
		Steps []struct{ Code, Label string }
	}
	if err := json.Unmarshal([]byte(text), &run); status != http.StatusOK || err != nil {
		t.Errorf("%s of release %s answers %d, want 200 and valid JSON: %.200s", s.Files, s.release, status, text)
		return nil
	}
	var codes, labels []string
	for _, step := range run.Steps {
		codes = append(codes, step.Code)
		labels = append(labels, step.Label)
	}
	return map[string]string{"events": strings.Join(codes, " "), "labels": strings.Join(labels, " ")}
}

// TestPublishedTraces checks that the engine of a static site opens what each release has published.
func TestPublishedTraces(t *testing.T) {
	var found []difference
	engine := startSite(t, web.Config{Uploads: web.UploadsOn, InBrowser: true})
	for _, s := range readSites(t) {
		if w := s.post(t, engine, "/files?stored="+s.ID, 1); !strings.Contains(w.Body.String(), s.ID) {
			t.Errorf("%s of release %s does not open as %s: %s", s.Files, s.release, s.ID, w.Body)
		}
		found = append(found, s.differences(t, engine)...)
		if w := s.post(t, engine, "/files?stored=file-0123456789abcdef0123", 1); w.Code != http.StatusBadRequest {
			t.Errorf("%s under the ID of other files answers %d, want 400", s.Files, w.Code)
		}
	}
	checkAccepted(t, found, "site")
}

// TestOpeningAgain checks that a server that lacks the files of a link shows it once it gets them.
func TestOpeningAgain(t *testing.T) {
	const refusedToday = "count-1.out,count-2.out" // two different runs
	for _, hasStore := range []bool{true, false} {
		var db *store.Store
		if hasStore {
			db = openStore(t, t.TempDir())
		}
		for i, s := range readSites(t) {
			site := startSite(t, web.Config{Uploads: web.UploadsOn, Store: db})
			w := s.post(t, site, "/files?stored="+s.ID, i) // which only a static site heeds
			if (w.Code == http.StatusCreated) == (s.Files == refusedToday) {
				t.Errorf("%s as a new upload answers %d, want 201 for all files but %s", s.Files, w.Code, refusedToday)
			} else if s.Files != refusedToday {
				s.wantOwnSteps(t, site)
			}
		}
	}
}

// wantOwnSteps fails unless the link of a trace has the steps that a static site shows for it. TestPublishedTraces
// compares those with its release.
func (s siteRecord) wantOwnSteps(t *testing.T, site *web.Site) {
	static := startSite(t, web.Config{Uploads: web.UploadsOn, InBrowser: true})
	s.post(t, static, "/files?stored="+s.ID, 1)
	if diff := cmp.Diff(s.steps(t, static), s.steps(t, site)); diff != "" {
		t.Errorf("%s of release %s has other steps than on a static site (-want +got):\n%s", s.Files, s.release, diff)
	}
}

// sortedLog has had another ID since release 0.6.
const sortedLog = "joined.ndjson"

// TestOldLinkLasts checks when a store keeps a log under its old ID too.
func TestOldLinkLasts(t *testing.T) {
	var log siteRecord
	for _, s := range readSites(t) {
		if s.release == "0.5" && s.Files == sortedLog {
			log = s
		}
	}
	link := "/s/" + log.ID + "?k=2"
	for name, open := range map[string]func(*testing.T, *web.Site, *store.Store){
		"by the page of the missing file": func(t *testing.T, site *web.Site, _ *store.Store) {
			if to := log.post(t, site, "/import?then="+url.QueryEscape(link), 1).Header().Get("Location"); to != link {
				t.Errorf("the form leads to %q, want %q", to, link)
			}
		},
		"by a visit": func(t *testing.T, site *web.Site, db *store.Store) {
			log.post(t, site, "/files", 1)
			if kept, err := db.KeptFiles(); err != nil || len(kept) != 1 {
				t.Errorf("before a link asks for it, the store has %v, %v; want one kept file", kept, err)
			}
			fetch(t, site, link, "text/html")
		},
		"by a short link": func(t *testing.T, site *web.Site, db *store.Store) {
			_, err := db.PutLink(t.Context(), store.Link{Address: link})
			must(t, err)
			log.post(t, site, "/files", 1)
		},
	} {
		t.Run(name, func(t *testing.T) {
			db := openStore(t, t.TempDir())
			open(t, startSite(t, web.Config{Uploads: web.UploadsOn, Store: db}), db)
			log.wantOwnSteps(t, newSite(t, db))
		})
	}
}

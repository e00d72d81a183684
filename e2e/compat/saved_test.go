//go:build long

package compat

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"

	"interleave/web"
)

// savedRecord describes the page that "Open a file" showed for a saved page or for saved notes.
type savedRecord struct {
	File string `json:"file"`
	linkRecord
}

// TestSavedFiles checks that the pages and the notes that a release saved reopen as they did there.
func TestSavedFiles(t *testing.T) {
	site := newSite(t, nil)
	for _, r := range releases(t)[releaseIndex(t, "0.11"):] {
		archive, err := zip.OpenReader(filepath.Join(r.dir, "saved.zip"))
		must(t, err)
		defer archive.Close()
		for _, s := range readRecords[savedRecord](t, r.dir, "saved.jsonl") {
			t.Run(r.name+"/"+s.File, func(t *testing.T) {
				content, err := fs.ReadFile(archive, s.File)
				must(t, err)
				s.Link = importFile(t, site, s.File, content)
				s.Type = "text/html"
				s.checkPage(t, site)
				if s.Ahead == "" {
					return // notes have no JSON
				}
				if ahead := strings.Join(fetchRun(t, site, s.Link).Ahead, "."); ahead != s.Ahead {
					t.Errorf("%s has the events %s ahead, and had %s", s.Link, ahead, s.Ahead)
				}
			})
		}
	}
}

// importFile posts a file as "Open a file" does, and returns the link to which that leads.
func importFile(t *testing.T, site *web.Site, name string, content []byte) string {
	t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	file, err := form.CreateFormFile("file", name)
	must(t, err)
	_, err = file.Write(content)
	must(t, err)
	must(t, form.Close())
	r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/import", &body)
	r.Header.Set("Content-Type", form.FormDataContentType())
	w := httptest.NewRecorder()
	site.ServeHTTP(w, r)
	if w.Code != http.StatusSeeOther {
		t.Fatalf("the form answers %d, want 303", w.Code)
	}
	return w.Header().Get("Location")
}

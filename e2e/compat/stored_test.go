package compat

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/store"
)

// stored is a record of a release's store: a short link, or a class.
type stored struct {
	Code    string `json:"code"`
	Address string `json:"address"`
	Title   string `json:"title"`
	Note    string `json:"note"`
	Expires int64  `json:"expires"` // Unix time; 0: never

	Room     string `json:"room"`
	Revision int    `json:"revision"`
}

// TestStore: the store of a release opens whole, and its short links and classes work.
func TestStore(t *testing.T) {
	eachRelease(t, func(t *testing.T, dir string) {
		folder, all := t.TempDir(), records[stored](t, dir, "stored.jsonl")
		text, err := os.ReadFile(filepath.Join(dir, "interleave.db"))
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(folder, "interleave.db"), text, 0o600); err != nil {
			t.Fatal(err)
		}
		links := 0
		for _, s := range all {
			links += min(1, len(s.Code))
		}
		if r, err := store.Check(folder); err != nil || r != (store.Report{Whole: links}) {
			t.Errorf("the store has %+v, %v, and should have %d whole links", r, err, links)
		}
		kept, err := store.Open(folder, silent)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = kept.Close() })
		site := server(t, kept)
		for _, s := range all {
			if s.Room != "" {
				r, err := kept.Room(s.Room)
				if err != nil || r.Revision != s.Revision || r.Address != s.Address || r.Secret == "" {
					t.Errorf("room %s is %+v, %v", s.Room, r, err)
				}
				if status, _, _ := open(t, site, "/room/"+s.Room, "text/html"); status != http.StatusOK {
					t.Errorf("room %s answers %d", s.Room, status)
				}
				continue
			}
			l, err := kept.Link(s.Code)
			expires := int64(0)
			if !l.Expires.IsZero() {
				expires = l.Expires.Unix()
			}
			if err != nil || l.Address != s.Address || l.Title != s.Title || l.Note != s.Note || expires != s.Expires {
				t.Errorf("link %s is %+v, %v; it was %+v", s.Code, l, err, s)
			}
			if status, _, page := open(t, site, "/l/"+s.Code, "text/html"); status != http.StatusOK || !strings.Contains(page, s.Title) {
				t.Errorf("/l/%s answers %d", s.Code, status)
			}
		}
	})
}

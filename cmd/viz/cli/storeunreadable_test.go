//go:build long

package cli

import (
	"encoding/json"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/cmd/viz/cli/internal/servecmd"
	"interleave/engine/recorded"
	"interleave/store"
	"interleave/web"
)

// TestUnreadableStoredFile checks that the page and viz store check give the same reason.
func TestUnreadableStoredFile(t *testing.T) {
	const trace, other = `{"vars": ["x"], "states": [{"x": 0}]}`, "0123456789abcdef0123"
	for reason, c := range map[string]struct {
		content, hash string
		isCut         bool
	}{
		"no trace of TLC": {content: "plain words"},
		"another link":    {content: trace, hash: other},
		"is damaged":      {content: trace, isCut: true},
	} {
		dir := t.TempDir()
		log := slog.New(slog.DiscardHandler)
		db, err := store.Open(dir, log)
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		file := recorded.File{Name: "run.json", Content: []byte(c.content)}
		if c.hash == "" {
			c.hash = recorded.Hash([]recorded.File{file})
		}
		if err = db.SaveFiles(t.Context(), c.hash, []store.File{store.File(file)}); err == nil && c.isCut {
			err = os.Truncate(filepath.Join(dir, "files", c.hash+".zip"), 50)
		}
		if err != nil {
			t.Fatal(err)
		}

		var r servecmd.StoreReport
		err = json.Unmarshal([]byte(mustRun(t, exitViolated, "store", "check", "--json", "--data", dir)), &r)
		if err != nil {
			t.Fatalf("%s: decoding the output of store check: %v", reason, err)
		}
		if r.Files != 0 || r.DamagedFiles != 1 {
			t.Errorf("%s: store check counts %d whole and %d damaged files, want 0 and 1", reason, r.Files, r.DamagedFiles)
		}
		if len(r.UnreadableFiles) != 1 {
			t.Fatalf("%s: store check lists the unreadable files %+v, want one", reason, r.UnreadableFiles)
		}
		unreadable := r.UnreadableFiles[0]
		if unreadable.ID != c.hash {
			t.Errorf("%s: the unreadable file is %v, want %v", reason, unreadable.ID, c.hash)
		}
		wantParts(t, "the reason why the file is unreadable", unreadable.Reason, reason)
		if text := mustRun(t, exitViolated, "store", "backup", filepath.Join(t.TempDir(), "copy"), "--data", dir); !strings.Contains(text, c.hash) {
			t.Errorf("%s: the backup does not name the file:\n%s", reason, text)
		}
		site := web.New(web.Config{Log: log, Store: db})
		w := httptest.NewRecorder()
		defer site.Shutdown(t.Context())
		site.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/s/file-"+c.hash, nil))
		if w.Code != http.StatusInternalServerError || !strings.Contains(w.Body.String(), reason) {
			t.Errorf("%s: the page answers %d, want 500 with that reason: %s", reason, w.Code, w.Body)
		}
	}
}

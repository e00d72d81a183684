package sitecmd

import (
	"io"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine"
	"interleave/web"
)

func TestSiteFindsProgram(t *testing.T) {
	s, err := findSourceModule(t.Context(), "", io.Discard)
	if err != nil || s.program != "interleave/cmd/viz" {
		t.Errorf("findSourceModule returns %+v, %v; want the program interleave/cmd/viz", s, err)
	}
}

// newPublisher returns a publisher with an empty manual.
func newPublisher(scenarios ...*engine.Scenario) *publisher {
	return &publisher{Program: &app.Program{Scenarios: scenarios}, manual: func() web.Manual { return web.Manual{} }}
}

func putFiles(t *testing.T, dir string, files map[string]string) {
	t.Helper()
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// wantSiteFolder fails unless dir has exactly these files and folders beside the manifest.
func wantSiteFolder(t *testing.T, dir string, want map[string]string) {
	t.Helper()
	got := map[string]string{}
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, _ fs.DirEntry, err error) error {
		if name != "." && name != manifestName {
			content, _ := os.ReadFile(filepath.Join(dir, name)) // a folder has none
			got[name] = string(content)
		}
		return err
	})
	if err != nil || !maps.Equal(got, want) {
		t.Errorf("the folder has %q, want %q: %v", got, want, err)
	}
}

func TestSiteKeepsFilesOfOthers(t *testing.T) {
	dir := t.TempDir()
	putFiles(t, dir, map[string]string{"CNAME": "mine"})
	if _, err := writeSiteFolder(dir, siteFiles{"a": []byte("1"), "s/old/b": []byte("1"), "edited": []byte("1")}); err != nil {
		t.Fatal(err)
	}
	putFiles(t, dir, map[string]string{"edited": "mine"})
	for _, name := range []string{"CNAME", "edited"} {
		if _, err := writeSiteFolder(dir, siteFiles{"a": []byte("2"), name: []byte("2")}); err == nil || !strings.Contains(err.Error(), name) {
			t.Errorf("replacing %s returns the error %v, want one that names the file", name, err)
		}
	}
	wantSiteFolder(t, dir, map[string]string{"CNAME": "mine", "edited": "mine", "a": "1", "s": "", "s/old": "", "s/old/b": "1"})
	if _, err := writeSiteFolder(dir, siteFiles{"a": []byte("2")}); err != nil {
		t.Fatal(err)
	}
	wantSiteFolder(t, dir, map[string]string{"CNAME": "mine", "edited": "mine", "a": "2"})
}

// TestSiteBuild checks that the worker changes exactly when the site does: browsers look for
// updates in that file only.
func TestSiteBuild(t *testing.T) {
	traces, err := readSiteTraces(t.Context(), []string{"../../../../../engine/recorded/testdata/commit-shipped.dot,../../../../../engine/recorded/testdata/commit-patched.dot"})
	if err != nil {
		t.Fatal(err)
	}
	render := func(wasm string, traces []siteTrace) siteFiles {
		files, err := newPublisher().renderSite(t.Context(), []byte(wasm), nil, traces, slog.New(slog.DiscardHandler), io.Discard)
		if err != nil {
			t.Fatal(err)
		}
		return files
	}
	first := render("a", traces)
	if first["s/"+traces[0].scenario.ID+"/index.html"] == nil {
		t.Error("the trace has no entry")
	}
	for name, c := range map[string]struct {
		files  siteFiles
		isSame bool
	}{"the same": {render("a", traces), true}, "another engine": {render("b", traces), false}, "no trace": {render("a", nil), false}} {
		for _, file := range []string{"worker.js", "index.html"} {
			if got := string(c.files[file]) == string(first[file]); got != c.isSame {
				t.Errorf("%s: %s is the same: %v, want %v", name, file, got, c.isSame)
			}
		}
	}
}

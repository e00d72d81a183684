//go:build long

package servecmd

import (
	"bytes"
	"log/slog"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/scenarios"
	"interleave/web"
)

// A saved style sheet reaches the pages under a new name. A faulty script is logged once, and changes nothing.
func TestDevServerBundles(t *testing.T) {
	root := t.TempDir()
	copyFromClone(t, root, "static", "engine/export")
	for _, name := range []string{"go.mod", "go.sum"} {
		content, err := os.ReadFile(filepath.Join(cloneRoot, name))
		if err == nil {
			err = os.WriteFile(filepath.Join(root, name), content, 0o644)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	var log bytes.Buffer
	c := web.Config{
		Build:     "b",
		Scenarios: []*engine.Scenario{engine.Find(scenarios.Verified(), "hdds-13086")},
		Log:       slog.New(slog.NewTextHandler(&log, nil)),
	}
	d := newDevServer(root, c, web.New(c))
	defer d.Shutdown(t.Context())
	get := func(path string) string {
		r := httptest.NewRecorder()
		d.ServeHTTP(r, httptest.NewRequest("GET", path, nil))
		return r.Body.String()
	}
	sheet := func() string { return regexp.MustCompile(`/static/pages\.\w+\.css`).FindString(get("/help")) }
	update := func() bool {
		d.rebundle(t.Context())
		return d.reload()
	}
	update()
	before := sheet()

	editFile(t, filepath.Join(root, "static/css/pages/report.css"), " {\n", " {\n  order: 4711;\n")
	if !update() {
		t.Fatalf("a style sheet was saved, and the pages stay as they were. The log:\n%s", &log)
	}
	if sheet() == before {
		t.Errorf("a style sheet was saved, and the pages still load %s, want a new name", before)
	}
	if !strings.Contains(get(sheet()), "order:4711") {
		t.Errorf("%s lacks the saved edit, want order:4711 in it", sheet())
	}

	editFile(t, filepath.Join(root, "static/js/app.js"), "import { root,", "import { unknownName, root,")
	editFile(t, filepath.Join(root, "static/js/app.js"), "\nimport ", "\nunknownName();\nimport ")
	for range 2 {
		if update() {
			t.Error("a script imports an unknown name, and the pages are made anew")
		}
	}
	if n := strings.Count(log.String(), "stay as they were"); n != 1 {
		t.Errorf("the faulty script is logged %d times, want once:\n%s", n, &log)
	}
}

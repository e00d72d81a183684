package servecmd

import (
	"bytes"
	"log/slog"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/scenarios"
	"interleave/web"
)

// TestDevServerReloads checks that saved files reach the pages, and that a changed style sheet
// gets a new URL. An invalid file is logged once and changes nothing.
func TestDevServerReloads(t *testing.T) {
	root := t.TempDir()
	for _, dir := range []string{"static", "scenarios/hdds13086"} {
		if err := os.CopyFS(filepath.Join(root, dir), os.DirFS(filepath.Join("../../../../..", dir))); err != nil {
			t.Fatal(err)
		}
	}
	edit := func(file, from, to string) {
		t.Helper()
		file = filepath.Join(root, file)
		text, err := os.ReadFile(file)
		if err == nil && !strings.Contains(string(text), from) {
			t.Fatalf("%s has no %q", file, from)
		}
		if err == nil {
			err = os.WriteFile(file, []byte(strings.Replace(string(text), from, to, 1)), 0o644)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	var log bytes.Buffer
	c := web.Config{Build: "b", Scenarios: []*engine.Scenario{engine.Find(scenarios.Verified(), "hdds-13086")}, Log: slog.New(slog.NewTextHandler(&log, nil))}
	w := newDevServer(root, c, web.New(c))
	defer func() {
		if err := w.Shutdown(t.Context()); err != nil || w.reload() {
			t.Errorf("it ends with %v", err)
		}
	}()
	page := func(path string) string {
		r := httptest.NewRecorder()
		w.ServeHTTP(r, httptest.NewRequest("GET", path, nil))
		return r.Body.String()
	}
	w.reload()
	if w.reload() {
		t.Error("nothing was saved, and the pages are made anew")
	}
	about := "/s/hdds-13086/about"
	before := page(about)
	var metrics strings.Builder
	w.WriteMetrics(&metrics)
	if !strings.Contains(metrics.String(), "/s/{id}/about") {
		t.Errorf("the metrics lack a request after the reload:\n%s", &metrics)
	}
	for _, c := range []struct{ file, from, to, path, shows string }{
		{"scenarios/hdds13086/claims.txt", "So several reconciliations", "So many reconciliations", about, "So many reconciliations"},
		{"scenarios/hdds13086/answer.txt", "may not be asked", "may go unasked", about, "may go unasked"},
		{"scenarios/hdds13086/stories/walk.txt", "## A replica moves", "## One replica moves", "/s/hdds-13086/walk/moves", "One replica moves"},
	} {
		edit(c.file, c.from, c.to)
		if !w.reload() || !strings.Contains(page(c.path), c.shows) {
			t.Errorf("%s was saved, and %s does not show %q", c.file, c.path, c.shows)
		}
	}
	sheet := func(page string) string {
		_, rest, _ := strings.Cut(page, "/static/pages.")
		return rest[:8]
	}
	edit("static/css/pages/report.css", "{", "{color:red;")
	if !w.reload() || sheet(page(about)) == sheet(before) || !strings.Contains(page("/static/pages."+sheet(page(about))+".css"), "{color:red;") {
		t.Error("a style sheet was saved, and the pages load the old one")
	}
	edit("scenarios/hdds13086/stories/walk.txt", "{{claims 13086-04}}", "{{claims 13086-77}}")
	const mistake = `: hdds-13086 has no claim`
	if !w.reload() || !regexp.MustCompile(`stories[/\\]+walk.txt:\d+`+mistake).MatchString(log.String()) || !strings.Contains(page("/s/hdds-13086/walk/side-by-side"), mistake) {
		t.Errorf("a mistake in a walkthrough: the log has\n%s\nand the page %s", &log, page("/s/hdds-13086/walk/side-by-side"))
	}
	edit("scenarios/hdds13086/stories/walk.txt", "# ", "")
	if !w.reload() || !strings.Contains(page("/s/hdds-13086/walk/side-by-side"), "stories/walk.txt:1: a story begins with") {
		t.Errorf("a walkthrough that cannot be read: the page says %s", page("/s/hdds-13086/walk/side-by-side"))
	}
	edit("scenarios/hdds13086/claims.txt", "## 13086-01 read", "## 13086-01 red")
	again := []bool{w.reload(), w.reload()}
	if slices.Contains(again, true) || strings.Count(log.String(), `there is no label \"red\"`) != 1 || !strings.Contains(page(about), "So many reconciliations") {
		t.Errorf("claims that cannot be read: the log has\n%s", &log)
	}
}

func TestDevServerWatchesSubfolders(t *testing.T) {
	d := &devServer{root: t.TempDir()}
	for _, name := range []string{"static/stage/nodes.css", "static/pages/step/rows/head.css"} {
		file := filepath.Join(d.root, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		for _, text := range []string{"a{}", "a{color:red}"} {
			before := d.hashFiles()
			if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
			if d.hashFiles() == before {
				t.Errorf("%s was saved with %q, and nothing is reloaded", name, text)
			}
		}
	}
}

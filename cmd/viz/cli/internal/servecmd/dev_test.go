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
	"testing/fstest"

	"interleave/engine"
	"interleave/scenarios"
	"interleave/web"
)

const cloneRoot = "../../../../.."

// copyFromClone copies folders of this clone into root.
func copyFromClone(t *testing.T, root string, folders ...string) {
	t.Helper()
	for _, dir := range folders {
		if err := os.CopyFS(filepath.Join(root, dir), os.DirFS(filepath.Join(cloneRoot, dir))); err != nil {
			t.Fatal(err)
		}
	}
}

// editFile replaces the first occurrence of a text in a file.
func editFile(t *testing.T, file, from, to string) {
	t.Helper()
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

// TestDevServerReloads checks that saved texts reach the pages. An invalid file is logged once and changes nothing.
func TestDevServerReloads(t *testing.T) {
	root := t.TempDir()
	copyFromClone(t, root, "scenarios/hdds13086")
	edit := func(file, from, to string) {
		t.Helper()
		editFile(t, filepath.Join(root, file), from, to)
	}
	var log bytes.Buffer
	c := web.Config{
		Build:     "b",
		Scenarios: []*engine.Scenario{engine.Find(scenarios.Verified(), "hdds-13086")},
		Log:       slog.New(slog.NewTextHandler(&log, nil)),
	}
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
	page(about)
	var metrics strings.Builder
	w.WriteMetrics(&metrics)
	if !strings.Contains(metrics.String(), "/s/{id}/about") {
		t.Errorf("the metrics lack a request after the reload:\n%s", &metrics)
	}
	for _, c := range []struct{ file, from, to, path, shows string }{
		{"scenarios/hdds13086/claims.txt", "So several reconciliations", "So many reconciliations", about, "So many reconciliations"},
		{"scenarios/hdds13086/answer.txt", "may not be asked", "may go unasked", "/s/hdds-13086/check", "may go unasked"},
		{"scenarios/hdds13086/stories/walk.txt", "## A replica moves", "## One replica moves", "/s/hdds-13086/walk/moves", "One replica moves"},
	} {
		edit(c.file, c.from, c.to)
		if !w.reload() || !strings.Contains(page(c.path), c.shows) {
			t.Errorf("%s was saved, and %s does not show %q", c.file, c.path, c.shows)
		}
	}
	lecture := fstest.MapFS{"lectures/one.txt": {Data: []byte("# One\n{{bug hdds-13086 | mvoes}}\n")}}
	if err := os.CopyFS(filepath.Join(root, "scenarios/hdds13086/stories"), lecture); err != nil {
		t.Fatal(err)
	}
	w.reload()
	if want := `one.txt:2: .*mvoes`; !regexp.MustCompile(want).MatchString(log.String()) {
		t.Errorf("a misspelt chapter in a lecture: want a match of %q in the log:\n%s", want, &log)
	}
	edit("scenarios/hdds13086/stories/walk.txt", "{{claims 13086-04}}", "{{claims 13086-77}}")
	const mistake = `: hdds-13086 has no claim`
	if !w.reload() {
		t.Error("reload() = false after a walkthrough got a mistake, want true")
	}
	if want := `stories[/\\]+walk.txt:\d+` + mistake; !regexp.MustCompile(want).MatchString(log.String()) {
		t.Errorf("a mistake in a walkthrough: want a match of %q in the log:\n%s", want, &log)
	}
	if got := page("/s/hdds-13086/walk/side-by-side"); !strings.Contains(got, mistake) {
		t.Errorf("a mistake in a walkthrough: want %q on the page:\n%s", mistake, got)
	}
	edit("scenarios/hdds13086/stories/walk.txt", "# ", "")
	if !w.reload() || !strings.Contains(page("/s/hdds-13086/walk/side-by-side"), "stories/walk.txt:1: a story begins with") {
		t.Errorf("a walkthrough that cannot be read: the page says %s", page("/s/hdds-13086/walk/side-by-side"))
	}
	edit("scenarios/hdds13086/claims.txt", "## 13086-01 read", "## 13086-01 red")
	again := []bool{w.reload(), w.reload()}
	if slices.Contains(again, true) {
		t.Errorf("with unreadable claims, two reloads return %v, want false twice", again)
	}
	if n := strings.Count(log.String(), `there is no label \"red\"`); n != 1 {
		t.Errorf("the log reports the unreadable claims %d times, want once:\n%s", n, &log)
	}
	if want := "So many reconciliations"; !strings.Contains(page(about), want) {
		t.Errorf("with unreadable claims, %s lacks %q, want the page as it was", about, want)
	}
}

func TestDevServerWatchesSubfolders(t *testing.T) {
	d := &devServer{root: t.TempDir()}
	for _, name := range []string{"static/stage.css", "static/css/step/rows/head.css"} {
		file := filepath.Join(d.root, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		for _, text := range []string{"a{}", "a{color:red}"} {
			before := d.hashFiles(assetPatterns)
			if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
			if d.hashFiles(assetPatterns) == before {
				t.Errorf("%s was saved with %q, and nothing is reloaded", name, text)
			}
		}
	}
}

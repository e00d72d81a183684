package e2e_test

import (
	"bytes"
	"context"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/serviceworker"
	"github.com/chromedp/chromedp"
)

// maxEngineBytes is what a reader may have to download.
const maxEngineBytes = 8_000_000

// staticSite is the folder of viz site behind a plain file server, below a path.
type staticSite struct {
	base, dir string
	trace     string       // link of the published trace
	downloads atomic.Int32 // of the engine
}

func buildSite(t *testing.T) *staticSite {
	t.Helper()
	root := t.TempDir()
	s, files := &staticSite{dir: filepath.Join(root, "course", "bugs")}, http.FileServer(http.Dir(root))
	host := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(r.URL.Path, "/engine.") {
			s.downloads.Add(1)
		}
		r.Header.Del("If-Modified-Since") // its seconds are too coarse for a site that is published twice
		files.ServeHTTP(w, r)
	}))
	t.Cleanup(host.Close)
	s.base = host.URL + "/course/bugs"
	viz, err := plainBinary()
	if err != nil {
		t.Fatal(err)
	}
	out, err := exec.CommandContext(t.Context(), viz, "site", s.dir, "--base", s.base, traces+"counter-racy.out").CombinedOutput()
	if s.trace = string(regexp.MustCompile(`http\S+/s/file-\w+`).Find(out)); err != nil || s.trace == "" {
		t.Fatalf("viz site: %v\n%s", err, out)
	}
	return s
}

// republish gives all files another build, as a change of the site does, and returns that.
func (s *staticSite) republish(t *testing.T, old string) string {
	t.Helper()
	const build = "republished"
	err := filepath.WalkDir(s.dir, func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		return os.WriteFile(name, bytes.ReplaceAll(content, []byte(old), []byte(build)), 0o644)
	})
	if err != nil {
		t.Fatal(err)
	}
	return build
}

func (tb *tab) stopWorker() {
	tb.t.Helper()
	tb.step("stop the service worker", func(ctx context.Context) error {
		if _, err := chromedp.Call(ctx, serviceworker.Enable, cdp.Empty{}); err != nil {
			return err
		}
		_, err := chromedp.Call(ctx, serviceworker.StopAllWorkers, cdp.Empty{})
		return err
	})
}

// newReader opens a link in a new profile, and waits until the engine answers.
func newReader(t *testing.T, link string) *tab {
	t.Helper()
	tb := newTab(t, scriptOn)
	tb.timeout = 10 * stepTimeout // the browser compiles the engine
	openLive(tb, link)
	return tb
}

var digestAttribute = regexp.MustCompile(`data-digest="(\w+)"`)

// wantServerState fails unless a tab shows the state that the server has at the same address.
func (s *staticSite) wantServerState(t *testing.T, tb *tab) {
	t.Helper()
	shown := tb.attr("#view", "data-digest")
	tb.awaits("the address of the state "+shown, func() bool {
		served := digestAttribute.FindStringSubmatch(get(t, common(t)+strings.TrimPrefix(tb.location(), s.base)))
		return served != nil && served[1] == shown
	})
}

// clickToChange clicks a control, and waits for another address.
func clickToChange(tb *tab, selector string) {
	tb.t.Helper()
	before := tb.location()
	tb.click(selector)
	tb.awaits("another address than "+before, func() bool { return tb.location() != before })
	tb.wait("html[data-live]")
}

// TestStaticSite builds one site, and uses it as its readers do.
func TestStaticSite(t *testing.T) {
	t.Parallel()
	s := buildSite(t)
	t.Run("size", func(t *testing.T) {
		engines, _ := filepath.Glob(filepath.Join(s.dir, "static", "engine.*"))
		want(t, "number of engines", len(engines), 1)
		if info, err := os.Stat(engines[0]); err != nil || info.Size() > maxEngineBytes {
			t.Errorf("the engine is too large: %+v, %v", info, err)
		}
	})
	t.Run("without JavaScript", s.testWrittenPages)
	t.Run("one reader", func(t *testing.T) {
		tb := newReader(t, at(s.base, "e=a1.a2&k=1"))
		s.testStepping(t, tb)
		s.testSearches(t, tb)
		s.testFiles(t, tb)
		build := s.republish(t, tb.attr("html", "data-build"))
		tb.open(at(s.base, "e=a1"))
		tb.wait(`html[data-live][data-build="` + build + `"]`)
		want(t, "downloads of the engine", s.downloads.Load(), 1)
	})
	t.Run("first visit to a step of a chapter", func(t *testing.T) {
		tb := newReader(t, s.base+"/s/hdds-17458/walk/2?k=0")
		want(t, "step", tb.attr("#view", "data-step"), "0")
	})
}

func (s *staticSite) testWrittenPages(t *testing.T) {
	tb := newTab(t, scriptOff)
	tb.open(s.base + "/")
	want(t, "whether classes are offered", tb.exists(`a[href$="/teach"]`), false)
	says(t, tb, "main", "earlier searches")
	tb.click(`main a[href*="/walk/"]`)
	want(t, "whether the chapter has a stage", tb.exists("#chapter") && tb.exists(".stage"), true)
	tb.open(s.base + "/s/hdds-17458/about")
	says(t, tb, "#claims>summary", "confirmed")
	tb.open(at(s.base, "e=a1.a2"))
	says(t, tb, "main h1", "needs JavaScript")
}

func (s *staticSite) testStepping(t *testing.T, tb *tab) {
	want(t, "address", tb.location(), at(s.base, "e=a1.a2&k=1"))
	s.wantServerState(t, tb)
	want(t, "link to share", strings.HasPrefix(tb.attr("#share .copy", "value"), at(s.base, "")), true)
	want(t, "whether short links are offered", strings.Contains(eval[string](tb, `document.getElementById("share").textContent`), "short link"), false)
	clickToChange(tb, `.stage .event[data-event="a1"]`)
	want(t, "whether the event has replaced the second one", strings.HasPrefix(tb.location(), at(s.base, "e=a1.a1")), true)
	s.wantServerState(t, tb)

	openLive(tb, at(s.base, "p=report"))
	shipped := tb.attr("#view", "data-digest")
	clickToChange(tb, "#patch-om2")
	s.wantServerState(t, tb)
	patched := tb.attr("#view", "data-digest")
	want(t, "whether the patch changes the state", patched != shipped, true)
	tb.stopWorker()
	tb.reload()
	tb.wait("html[data-live]")
	want(t, "digest after the worker was stopped", tb.attr("#view", "data-digest"), patched)

	tb.open(s.base + "/")
	tb.click(`main a[href*="/walk/"]`)
	tb.wait("html[data-live]")
	clickToChange(tb, "#turn-next")
	s.wantServerState(t, tb)
}

func (s *staticSite) testSearches(t *testing.T, tb *tab) {
	openLive(tb, s.base+"/s/hdds-17458/check")
	says(t, tb, "#answer", "From an earlier search")
	tb.click(`#answer button[value="search"]`)
	tb.wait("#view:not([data-again]) #answer:not(:has(.from))")

	openLive(tb, at(s.base, "q=om1.bucket.b-is-absent"))
	awaitText(tb, "#asked", "Yes, in")
}

func (s *staticSite) testFiles(t *testing.T, tb *tab) {
	tb.open(s.base + "/import")
	tb.choose("[type=file]", "commit-shipped.out", "Commit.tla")
	tb.click("button.main")
	says(t, tb, "#view", "TimeOut(n2)")
	tb.stopWorker()
	tb.reload()
	says(t, tb, "#view", "TimeOut(n2)")
	openLive(tb, s.trace+"?k=1")
	want(t, "step of the published trace", tb.attr("#view", "data-step"), "1")
}

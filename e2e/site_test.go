//go:build browser

package e2e_test

import (
	"context"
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

// maxEngineBytes is an alarm against sudden growth of the engine that a reader downloads. It is about 5% above the
// size in release 0.23. If the engine has grown slowly, raise it.
const maxEngineBytes = 10_290_000

// maxLinkedBytes is what the pages of links may add to a site. A reader downloads only the pages that are shown.
const maxLinkedBytes = 47_000_000

// staticSite is the folder of viz site behind a plain file server, below a path.
type staticSite struct {
	base, dir string
	trace     string // link of the published trace
	released  []releasedTrace
	parts     []string     // files of the engine
	downloads atomic.Int32 // of those

	// intercept may answer a request in the place of the file server, and reports whether it has.
	intercept atomic.Pointer[func(w http.ResponseWriter, r *http.Request) bool]
}

func buildSite(t *testing.T) *staticSite {
	t.Helper()
	root := t.TempDir()
	s := &staticSite{dir: filepath.Join(root, "course", "bugs")}
	files := http.FileServer(http.Dir(root))
	host := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(r.URL.Path, "/engine.") {
			s.downloads.Add(1)
		}
		if intercept := s.intercept.Load(); intercept == nil || !(*intercept)(w, r) {
			files.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(host.Close)
	s.base = host.URL + "/course/bugs"
	s.released = copyReleasedSites(t, s.dir)
	s.trace = s.publish(t, traces+"counter-racy.out")
	s.parts, _ = filepath.Glob(filepath.Join(s.dir, "static", "engine.*"))
	return s
}

// publish runs viz site, and returns the link of the first trace that it names.
func (s *staticSite) publish(t *testing.T, args ...string) string {
	t.Helper()
	viz, err := plainBinary()
	if err != nil {
		t.Fatal(err)
	}
	out, err := exec.CommandContext(t.Context(), viz, append([]string{"site", s.dir, "--base", s.base}, args...)...).CombinedOutput()
	link := string(regexp.MustCompile(`http\S+/s/file-\w+`).Find(out))
	if err != nil || link == "" {
		t.Fatalf("viz site: %v\n%s", err, out)
	}
	return link
}

// interceptWith sets intercept until the test ends, or until it is set again.
func (s *staticSite) interceptWith(t *testing.T, f func(w http.ResponseWriter, r *http.Request) bool) {
	s.intercept.Store(&f)
	t.Cleanup(func() { s.intercept.Store(nil) })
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
	openLive(tb, link)
	return tb
}

var digestAttribute = regexp.MustCompile(`data-digest="(\w+)"`)

// wantServerState fails unless a tab shows the state that the server has at the same address.
func (s *staticSite) wantServerState(t *testing.T, tb *tab) {
	t.Helper()
	awaitAddressOfState(t, tb, s.base)
}

// awaitAddressOfState waits until a tab's address, below base, is one at which the server shows the tab's state.
func awaitAddressOfState(t *testing.T, tb *tab, base string) {
	t.Helper()
	shown := tb.attr("#view", "data-digest")
	tb.awaits("the address of the state "+shown, func() bool {
		served := digestAttribute.FindStringSubmatch(get(t, common(t)+strings.TrimPrefix(tb.location(), base)))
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
	t.Run("size", s.testSizes)
	t.Run("without JavaScript", s.testWrittenPages)
	t.Run("cut download", s.testCutDownload)
	t.Run("broken worker of release 0.4", s.testBrokenRelease)
	t.Run("one reader", func(t *testing.T) {
		s.downloads.Store(0)
		tb := newReader(t, at(s.base, "e=a1.a2&k=1"))
		tb.wait("#view:not([data-pending])") // the first page gets its endings without a step
		s.testStepping(t, tb)
		s.testWrittenPageBesideEngine(tb)
		s.testSearches(t, tb)
		moveTheRead(t, tb, s.base)
		s.testApply(t, tb)
		s.testFiles(t, tb)
		s.testStoredForms(t, tb)
		s.testReleasedTraces(t, tb)
		s.testReleasedUploads(t, tb)
		want(t, "downloads of parts of the engine", int(s.downloads.Load()), len(s.parts))
		s.testDamagedCache(t, tb)
		s.testOffline(t, tb)
	})
	t.Run("links without the engine", s.testLinksWithoutEngine)
	t.Run("links from Share", s.testSharedLinks)
	t.Run("files before the engine", s.testEarlyFiles)
	t.Run("failed assets", s.testFailedAssets)
	t.Run("first clicks", s.testFirstClicks)
	t.Run("engine joins Play", s.testEngineJoinsPlay)
	t.Run("warm-up", s.testWarmUp)
	t.Run("dropped inputs", s.testDroppedInputs)
	t.Run("marks before the engine", s.testEarlyMarks)
	t.Run("Play with a broken engine", s.testPlayWithBrokenEngine)
	t.Run("frames", s.testFrames)
	t.Run("second visit", s.testSecondVisit)
	t.Run("hangs", s.testHangs)
	t.Run("notes", s.testNotes)
	t.Run("notes before the engine", s.testEarlyNotes)
	t.Run("WebKit", s.testWebKit)
	t.Run("Back to a form", s.testBackToForm)
	t.Run("first visit to a step of a chapter", func(t *testing.T) {
		tb := newReader(t, s.base+"/s/hdds-17458/walk/5?k=4")
		want(t, "step", tb.attr("#view", "data-step"), "4")
	})
}

func (s *staticSite) testSizes(t *testing.T) {
	for pattern, limit := range map[string]int{"engine.*.bin": maxEngineBytes, "page.*.bin": maxLinkedBytes} {
		names, _ := filepath.Glob(filepath.Join(s.dir, "static", pattern))
		size := 0
		for _, name := range names {
			size += len(fileText(t, name))
		}
		t.Logf("%d files %s have %d bytes", len(names), pattern, size)
		if size == 0 || size > limit {
			t.Error("that is none, or too many")
		}
	}
}

func (s *staticSite) testWrittenPages(t *testing.T) {
	tb := newTab(t, scriptOff)
	tb.open(s.base + "/")
	want(t, "whether classes are offered", tb.exists(`.bar a[href$="/lessons"]`), false)
	want(t, "whether a card shows its failure", tb.exists("#hdds-17458 .outcome-cell.bad"), true)
	tb.click("#to-lessons")
	tb.click("#lessons a[href$=is-back]")
	want(t, "whether the chapter has a diagram", tb.exists("#chapter") && tb.exists(".stage"), true)
	tb.open(s.base + "/s/hdds-17458/about")
	says(t, tb, "#claims>summary", "confirmed")
	tb.open(at(s.base, "e=a1.a2"))
	says(t, tb, "main .no-script", "needs JavaScript")
	want(t, "whether the font has its licence", strings.Contains(get(t, s.base+"/static/LICENSES.txt"), "Open Font License"), true)
}

// The engine in the browser searches for the run, and gives both versions the setting.
func (s *staticSite) testApply(t *testing.T, tb *tab) {
	openLive(tb, s.base+"/s/hdds-17579?w=patched&p=lesson")
	applyWayOfReading(tb, "leader-only")
	says(t, tb, ".passing", "changed from step 13 on")
	says(t, tb, ".run-outcome", "stale leader-only read")

	openLive(tb, s.base+lostCommand)
	tb.click(askAgain)
	says(t, tb, ".passing", "Commands in all")
	tb.click("#take-back")
	tb.wait(`#view[data-step="11"][data-length="11"]`)
}

func (s *staticSite) testStepping(t *testing.T, tb *tab) {
	want(t, "address", tb.location(), at(s.base, "e=a1.a2&k=1"))
	s.wantServerState(t, tb)
	want(t, "link to share", strings.HasPrefix(tb.attr("#share .copy[value]", "value"), at(s.base, "")), true)
	shareMenu := eval[string](tb, `document.getElementById("share").textContent`)
	want(t, "whether short links are offered", strings.Contains(shareMenu, "short link"), false)
	clickToChange(tb, `.stage .event-slot>.event[data-event="a1"]`)
	want(t, "whether the event has replaced the second one", strings.HasPrefix(tb.location(), at(s.base, "e=a1.a1")), true)
	s.wantServerState(t, tb)

	openLive(tb, at(s.base, "p=report"))
	unpatched := tb.attr("#view", "data-digest")
	clickToChange(tb, "#patch-om2")
	s.wantServerState(t, tb)
	patched := tb.attr("#view", "data-digest")
	want(t, "whether the patch changes the state", patched != unpatched, true)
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
	says(t, tb, "#rollout", "no order fails")
	tb.click("#details summary")
	says(t, tb, "#answer", "From an earlier search")
	tb.click(`#answer button[value="search"]`)
	tb.wait("#view:not([data-again]) #answer:not(:has(.from))")

	counterexample := eval[string](tb, `document.querySelector("#rollout a[href$='x=found#watch']").href`)
	openLive(tb, strings.TrimSuffix(counterexample, "#watch"))
	says(t, tb, "#run-name", "Found by a search")
	s.wantServerState(t, tb)

	openLive(tb, at(s.base, "q=om1.bucket.b-is-absent"))
	awaitText(tb, "#asked", "Yes, in")
}

func (s *staticSite) testFiles(t *testing.T, tb *tab) {
	tb.open(s.base + "/import")
	tb.choose("[type=file]", "commit-shipped.out", "Commit.tla")
	tb.click("button.primary")
	says(t, tb, "#view", "TimeOut(n2)")
	tb.stopWorker()
	tb.reload()
	tb.wait("html[data-live]")
	says(t, tb, "#view", "TimeOut(n2)")
	openLive(tb, s.trace+"?k=1")
	want(t, "step of the published trace", tb.attr("#view", "data-step"), "1")
}

// keptParts is an expression for the names of the files, and for other fields, in the newest form that a site has kept.
const keptParts = `(async () => {
	const cache = await caches.open((await caches.keys()).find((name) => name.endsWith(" uploads")));
	const form = await (await cache.match((await cache.keys()).at(-1))).formData();
	document.body.dataset.kept = [...form].map(([field, value]) => value.name?.split("/").at(-1) ?? field).sort().join(" ");
})(), true`

// The worker keeps only those parts of a form that the run uses, and opens the run from them again.
func (s *staticSite) testStoredForms(t *testing.T, tb *tab) {
	garden := newGardenFolder(t)
	if err := os.Rename(filepath.Join(garden, "Garden.cfg"), filepath.Join(garden, "README.md")); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ dropped, pasted, kept string }{
		{dropped: garden, pasted: "Not for others.", kept: "Garden.out Garden.tla"},
		{dropped: filepath.Join(garden, "Garden.tla"), pasted: fileText(t, filepath.Join(garden, "Garden.out")), kept: "Garden.tla text"},
	} {
		tb.open(s.base + "/import")
		tb.wait(".import form")
		drop(tb, c.dropped)
		tb.fill("textarea", c.pasted)
		tb.click("button.primary")
		says(t, tb, "#view", "OnePumpWorks ==")
		eval[bool](tb, keptParts)
		tb.wait("body[data-kept]")
		want(t, "what the browser keeps", tb.attr("body", "data-kept"), c.kept)
		tb.stopWorker()
		tb.reload()
		tb.wait("html[data-live]")
		says(t, tb, "#view", "OnePumpWorks ==")
	}
}

//go:build browser

package e2e_test

import (
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// withholdEngine makes the host keep back the engine until release is called.
func (s *staticSite) withholdEngine(t *testing.T) (release func()) {
	held := make(chan struct{})
	release = sync.OnceFunc(func() { close(held) })
	t.Cleanup(release)
	s.interceptWith(t, func(_ http.ResponseWriter, r *http.Request) bool {
		if strings.Contains(r.URL.Path, "/engine.") {
			select {
			case <-held:
			case <-r.Context().Done():
			}
		}
		return false
	})
	return release
}

// shownState is a script for the digest and the headline of a page.
const shownState = `document.querySelector("#view").dataset.digest + " " + document.querySelector("#view h1").textContent`

// testLinksWithoutEngine opens links while the engine does not arrive, and then lets it take over.
func (s *staticSite) testLinksWithoutEngine(t *testing.T) {
	release := s.withholdEngine(t)
	serverTab := newTab(t, scriptOn)
	wantServerPage := func(t *testing.T, tb *tab) {
		t.Helper()
		server := serverTab.of(t)
		tb.wait(`html[data-site="linked"]:not([data-waiting]) #view`)
		server.open(common(t) + strings.TrimPrefix(tb.location(), s.base))
		want(t, "state at "+tb.location(), eval[string](tb, shownState), eval[string](server, shownState))
	}
	failure := at(s.base, "k=15&p=report")
	markdown := get(t, common(t)+"/s/hdds-17458/export?k=15&p=report&format=markdown")
	exported := s.base + regexp.MustCompile(`/s/hdds-17458\?[\w.=&-]*\w`).FindString(markdown)
	for name, link := range map[string]string{
		"export":  exported,
		"patched": at(s.base, "v=om1.wait.om2.wait&k=15&p=report"),
		"tail":    at(s.base, "a=5&p=patched"),
	} {
		t.Run(name, func(t *testing.T) {
			before := s.downloads.Load()
			tb := newTab(t, scriptOn)
			tb.open(link)
			wantServerPage(t, tb)
			tb.awaits("a request for the engine", func() bool { return s.downloads.Load() > before })
		})
	}
	tb := newTab(t, scriptOn)
	tb.open(failure)
	wantServerPage(t, tb)
	shared := tb.attr("#share .copy[value]", "value")
	tb.open(shared)
	wantServerPage(t, tb)

	chapter := s.base + "/s/hdds-17458/walk/is-back"
	tb.open(chapter)
	tb.click(`#view a[href*="answer="]`)
	tb.awaitsAddress(chapter + "?answer=shown")
	answer := eval[string](tb, shownState)
	tb.reload()
	wantServerPage(t, tb)
	want(t, "the answer before the reload", answer, eval[string](tb, shownState))

	tb.open(s.base + "/s/hdds-16804/walk/timing")
	tb.wait("html[data-scripted]")
	tb.click("#try-olddropped")
	tb.wait("#try-olddropped.ok")
	tb.click("#turn-next")
	tb.wait("#try-oldrunning.ok")
	tb.click("#turn-next")
	tb.wait(`html[data-scripted] #view[data-chapter="unnoticed"]`)
	tb.click("#turn-previous")
	tb.wait("#try-oldrunning.ok")

	tb.hurries = true // a press that waits for the engine keeps the page busy
	otherDigest := regexp.MustCompile(`d=\w+`).ReplaceAllString(shared, "d=0000")
	for _, link := range []string{otherDigest, at(s.base, "e=a1.a2.a1"), chapter + "?k=1", chapter + "?d=0000"} {
		tb.open(link)
		tb.wait(`html[data-waiting="page"] #loading progress[value]`)
		want(t, "whether "+link+" shows a state", eval[bool](tb, `[...document.querySelectorAll(".stage")].some((stage) => stage.checkVisibility())`), false)
		says(t, tb, "body", "HDDS-17458")
	}

	tb.open(failure)
	tb.wait(`html[data-site="linked"] #view`)
	eval[bool](tb, "self.isSamePage = true")
	performAll(tb, keyRight, keyRight, clickOn("#patch-om1"), clickOn("#patch-om2"), keyRight)
	tb.wait(`html[data-waiting="press"] #view[data-step="15"]`)
	says(t, tb, "#loading p", "Waiting for the engine")
	release()
	tb.hurries = false
	tb.wait(`html[data-live]:not([data-waiting]) #view[data-step="18"]`)
	tb.awaitsAddress(at(s.base, "v=om1.wait.om2.wait&k=18&p=report"))
	want(t, "whether the engine has taken over in the same page", eval[bool](tb, "self.isSamePage === true"), true)
	s.wantServerState(t, tb)
}

// testSharedLinks copies the link from each kind of written page, and opens it as a first visitor.
func (s *staticSite) testSharedLinks(t *testing.T) {
	s.withholdEngine(t)
	const state = `[document.querySelector("#view")?.dataset.digest, document.querySelector("h1").textContent, document.querySelector(".tab[open]")?.id].join()`
	sender := newTab(t, scriptOn)
	for name, path := range map[string]string{
		"chapter":    "/walk/is-back",
		"answer":     "/walk/is-back?answer=shown",
		"experiment": "/walk/fixes",
		"step":       "?k=15&p=report#tab=code",
		"ending":     "?v=om1.wait.om2.wait&e=i2.r2.s2.f2.e2&p=report",
		"Report":     "/about",
		"Check":      "/check",
	} {
		t.Run(name, func(t *testing.T) {
			from := sender.of(t)
			visitor := newTab(t, scriptOn)
			from.open(s.base + "/s/hdds-17458" + path)
			from.wait("html[data-copies]:not([data-waiting])")
			visitor.open(eval[string](from, `document.querySelector("#share input.copy[value]").value`))
			visitor.wait("html[data-copies]:not([data-waiting])")
			want(t, "the visitor's state", eval[string](visitor, state), eval[string](from, state))
		})
	}
}

// testWrittenPageBesideEngine loads a written page while the engine runs, and then takes a step that needs the engine.
func (s *staticSite) testWrittenPageBesideEngine(tb *tab) {
	openLive(tb, at(s.base, "k=15&p=report"))
	tb.click("#patch-om1")
	tb.wait(`html[data-site="linked"] #patch-om1[aria-checked=true]`)
}

// testEarlyFiles saves and copies a run while the engine does not arrive, and then goes to another step.
func (s *staticSite) testEarlyFiles(t *testing.T) {
	release := s.withholdEngine(t)
	folder := t.TempDir()
	tb := newTab(t, scriptOn)
	tb.open(at(s.base, "k=15&p=report"))
	tb.wait(`html[data-site="linked"][data-scripted][data-worker] #view`)
	tb.downloads(folder)
	tb.replaceClipboard()
	tb.click("[popovertarget=share]")
	tb.click("#save-page")
	tb.chooseFormat("jira")
	tb.click("#copy-format")
	tb.click("#save")
	tb.click("#save")
	want(t, "address", tb.location(), at(s.base, "k=15&p=report"))
	tb.press(kb.Escape)
	tb.press(kb.Home)
	tb.wait(`html[data-waiting="share"] #view[data-step="0"]`)
	says(t, tb, "#loading p", "Your file is on its way")
	release()
	tb.wait("html[data-live]:not([data-waiting]) body[data-copied]")
	named := func(pattern string) []string {
		names, _ := filepath.Glob(filepath.Join(folder, "hdds-17458-report-"+pattern))
		return names
	}
	tb.awaits("both files", func() bool { return len(named("*.html")) > 0 && len(named("*.jira.txt")) > 0 })
	want(t, "number of files", len(named("*")), 2)
	text := fileText(t, named("*.jira.txt")[0])
	want(t, "whether the file has the step of the click", strings.Contains(text, "k=15"), true)
	story, link, _ := strings.Cut(tb.attr("body", "data-copied"), "Step through this run")
	matchesFile := story != "" && strings.HasPrefix(text, story) && strings.Contains(link, "k=15")
	want(t, "whether the copy has the file's story and step", matchesFile, true)
}

// neverStarts goes before worker.js. The engine of a worker that is started with the cache "slow" never answers.
const neverStarts = `{
	const instantiate = WebAssembly.instantiateStreaming;
	WebAssembly.instantiateStreaming = async (...args) => ((await caches.has("slow")) ? new Promise(() => {}) : instantiate(...args));
}
`

// testSecondVisit checks that pages are painted while a cached engine is still starting.
func (s *staticSite) testSecondVisit(t *testing.T) {
	worker := neverStarts + fileText(t, s.dir+"/worker.js")
	s.interceptWith(t, func(w http.ResponseWriter, r *http.Request) bool {
		if !strings.HasSuffix(r.URL.Path, "/worker.js") {
			return false
		}
		w.Header().Set("Content-Type", "text/javascript")
		_, _ = w.Write([]byte(worker))
		return true
	})
	tb := newReader(t, s.base+"/s/hdds-17458/walk/is-back")
	awaitScript(tb, "the cache", `return !!(await caches.open("slow"))`)
	tb.stopWorker()
	tb.open(at(s.base, "k=15&p=report"))
	tb.wait(`html[data-site="linked"] #view[data-step="15"]`)
	tb.open(at(s.base, "e=a1.a2"))
	says(t, tb, "main h1", "HDDS-17458")
}

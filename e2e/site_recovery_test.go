//go:build browser

package e2e_test

import (
	"fmt"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
)

// awaitScript waits until the body of an async function returns true.
func awaitScript(tb *tab, what, body string) {
	tb.t.Helper()
	eval[bool](tb, `(async () => {`+body+`})().then((result) => { self.scriptResult = result; }), delete self.scriptResult`)
	tb.awaits(what, func() bool { return eval[bool](tb, `self.scriptResult === true`) })
}

// testCutDownload cuts one part of the engine, first with an error and then without one.
func (s *staticSite) testCutDownload(t *testing.T) {
	cut := s.parts[len(s.parts)/2]
	content, err := os.ReadFile(cut)
	if err != nil {
		t.Fatal(err)
	}
	tb := newTab(t, scriptOn)
	tb.allowConsole("Failed to load resource")
	tb.allowConsole("ERR_CONTENT_LENGTH_MISMATCH")
	tb.before(timersAtOnce("attemptIsDue"))
	s.downloads.Store(0)
	for try, length := range []int{len(content), len(content) / 2} {
		s.interceptWith(t, func(w http.ResponseWriter, r *http.Request) bool {
			if path.Base(r.URL.Path) != filepath.Base(cut) {
				return false
			}
			w.Header().Set("Content-Length", fmt.Sprint(length))
			_, _ = w.Write(content[:len(content)/2])
			return true
		})
		if before := s.downloads.Load(); try == 0 {
			tb.open(at(s.base, "e=a1.a2"))
		} else {
			tb.click("#loading button")
			tb.awaits("another download", func() bool { return s.downloads.Load() > before })
		}
		tb.wait("#loading.failed")
		awaitScript(tb, "a cache without the cut part", `return !(await caches.match("`+s.base+"/static/"+filepath.Base(cut)+`"))`)
	}
	says(t, tb, "main h1", "HDDS-17458")
	want(t, "whether there is progress", eval[bool](tb, `document.querySelector("progress").value > 0`), true)
	s.intercept.Store(nil)
	tb.click("#loading button")
	tb.wait("html[data-live]")
	want(t, "downloads, of which only the cut part is repeated", int(s.downloads.Load()), len(s.parts)+2*siteAttempts)
}

// testFailedAssets has the host fail requests for one script or style sheet. The engine plays no part.
func (s *staticSite) testFailedAssets(t *testing.T) {
	refuse := func(w http.ResponseWriter) { w.WriteHeader(http.StatusServiceUnavailable) }
	shorten := func(w http.ResponseWriter) { w.Header().Set("Content-Type", "text/css") }
	const isWhole = `document.querySelector("html[data-scripted][data-themes][data-worker] #view") !== null &&
		[...document.querySelectorAll("link[rel=stylesheet]")].every((link) => link.sheet?.cssRules.length > 0)`
	for _, c := range []struct {
		name, file string
		fail       func(http.ResponseWriter)
		failures   int32
		hasWorker  bool
		isTold     bool
	}{
		{name: "style sheet", file: "stage.*.css", fail: refuse, failures: 1},
		{name: "script of the site", file: "site.*.js", fail: refuse, failures: 1},
		{name: "cut without an error", file: "stage.*.css", fail: shorten, failures: 1, hasWorker: true},
		{name: "every time", file: "stage.*.css", fail: refuse, failures: 100, isTold: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			var left atomic.Int32
			left.Store(c.failures)
			s.interceptWith(t, func(w http.ResponseWriter, r *http.Request) bool {
				if strings.Contains(r.URL.Path, "/engine.") {
					<-r.Context().Done()
					return true
				}
				if matches, _ := path.Match(c.file, path.Base(r.URL.Path)); !matches || !takeOne(&left) {
					return false
				}
				c.fail(w)
				return true
			})
			tb := newTab(t, scriptOn)
			tb.allowConsole("status of 503")
			tb.allowConsole("Refused to")
			if c.hasWorker {
				tb.open(s.base + "/help/")
				tb.wait("html[data-worker]")
			}
			tb.open(s.base + "/s/hdds-17458/walk/is-back")
			if c.isTold {
				tb.wait("#incomplete")
				return
			}
			tb.wait("html[data-scripted][data-worker]")
			tb.awaits("a page with all its files", func() bool { return eval[bool](tb, isWhole) })
			want(t, "failures left", left.Load(), 0)
			want(t, "whether there is a notice", tb.exists("#incomplete"), false)
		})
	}
}

func (s *staticSite) testDamagedCache(t *testing.T, tb *tab) {
	before := s.downloads.Load()
	awaitScript(tb, "a flipped bit", `
		const cache = await caches.open("viz `+s.base+`/ downloads"), url = "`+s.base+"/static/"+filepath.Base(s.parts[0])+`";
		const content = new Uint8Array(await (await cache.match(url)).arrayBuffer());
		content[100] ^= 1;
		await cache.put(url, new Response(content));
		return true;`)
	tb.stopWorker()
	openLive(tb, at(s.base, "e=a1.a2"))
	want(t, "downloads after the damage", s.downloads.Load()-before, 1)
}

// brokenWorker acts as that of release 0.4 did with a cut engine in its cache.
const brokenWorker = `
const home = new URL(".", location.href).href;
addEventListener("install", (event) => event.waitUntil(caches.open("viz " + home + " build old")
	.then((cache) => cache.put(home + "static/engine.old.bin", new Response("cut")))));
addEventListener("fetch", (event) => event.respondWith(new Response("This page cannot be shown: CompileError", { status: 503 })));`

func (s *staticSite) testBrokenRelease(t *testing.T) {
	s.interceptWith(t, func(w http.ResponseWriter, r *http.Request) bool {
		w.Header().Set("Content-Type", "text/javascript")
		fmt.Fprint(w, brokenWorker)
		return true
	})
	tb := newTab(t, scriptOn)
	tb.allowConsole("Failed to load resource")
	tb.open(s.base + "/worker.js")
	awaitScript(tb, "the old worker", `await navigator.serviceWorker.register("worker.js"); return !!(await navigator.serviceWorker.ready);`)
	s.intercept.Store(nil)
	openLive(tb, at(s.base, "e=a1"))
	awaitScript(tb, "the end of the old cache", `return !(await caches.match("`+s.base+`/static/engine.old.bin"))`)
}

// testPublishingTwice opens a new trace with the old worker, and holds the new one up meanwhile.
func (s *staticSite) testPublishingTwice(t *testing.T, tb *tab) {
	second := s.publish(t, traces+"forms/continue.out")
	held := make(chan struct{})
	release := sync.OnceFunc(func() { close(held) })
	defer release()
	s.interceptWith(t, func(_ http.ResponseWriter, r *http.Request) bool {
		if strings.HasSuffix(r.URL.Path, "/404.html") { // only an installation asks for it
			<-held
		}
		return false
	})
	tb.before(`timers.held.add("updateIsLate")`)
	tb.open(second + "-2?k=1")
	awaitText(tb, "#loading p", "updated")
	release()
	tb.wait(`html[data-live] #view[data-step="1"]`)
	openLive(tb, s.trace+"?k=2")
	want(t, "step of the trace of the first run", tb.attr("#view", "data-step"), "2")
}

// testOffline opens a published trace that the reader has seen, in a new worker.
func (s *staticSite) testOffline(t *testing.T, tb *tab) {
	s.interceptWith(t, func(http.ResponseWriter, *http.Request) bool { panic(http.ErrAbortHandler) })
	tb.allowConsole("fetching the script")
	tb.stopWorker()
	openLive(tb, s.trace+"?k=1")
	want(t, "step of the published trace", tb.attr("#view", "data-step"), "1")
}

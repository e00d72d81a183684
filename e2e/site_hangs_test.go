//go:build browser

package e2e_test

import (
	"fmt"
	"net/http"
	"path"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
)

// siteAttempts is how often static/js/site/site.js tries a download or a reload before it asks the reader.
const siteAttempts = 3

// timersAtOnce returns a script that makes the timers with a function of that name fire without delay.
func timersAtOnce(name string) string {
	return fmt.Sprintf(`{ const set = setTimeout; setTimeout = (f, ms, ...args) => set(f, f.name === %q ? 0 : ms, ...args); }`, name)
}

// faultyWorker goes before worker.js. It asks the host whether a reload is to hang, and whether the
// engine is to exit instead of answering a request.
const faultyWorker = `{
	const ask = (fault, url) => fetch("/fault/" + fault + "?" + url).then((answer) => answer.status === 200);
	const listen = addEventListener;
	self.addEventListener = (type, listener) => listen(type, (event) => {
		if (type === "fetch" && event.request.isReloadNavigation) {
			const respond = event.respondWith.bind(event);
			event.respondWith = (answer) => respond(ask("hang", event.request.url).then((hangs) => (hangs ? new Promise(() => {}) : answer)));
		}
		listener(event);
	});
	queueMicrotask(() => {
		const run = Go.prototype.run;
		Go.prototype.run = function (instance) {
			return new Promise((exit) => {
				const started = engineStarted;
				self.engineStarted = (serve) => started(async (exchange) => ((await ask("exit", exchange.url)) ? exit() : serve(exchange)));
				run.call(this, instance).then(exit);
			});
		};
	});
}
`

// hostTimesReloads lets the host say when a reload is late. A test cannot fire that timer, because
// Chromium evaluates no script during a navigation.
const hostTimesReloads = `{
	const set = setTimeout;
	setTimeout = (f, ...rest) => (f.name === "reloadIsLate" ? void fetch("/fault/late").then(f, () => {}) : set(f, ...rest));
}`

// faults says what goes wrong next for a reader with faultyWorker. Each counter goes down to zero.
type faults struct {
	hangs, exits, failedDownloads atomic.Int32
	stallsUpdates                 atomic.Bool
	hanging, late                 chan struct{}
}

func takeOne(counter *atomic.Int32) bool { return counter.Load() > 0 && counter.Add(-1) >= 0 }

// intercept returns the host's part of the faults.
func (f *faults) intercept(worker string) func(http.ResponseWriter, *http.Request) bool {
	return func(w http.ResponseWriter, r *http.Request) bool {
		switch name := path.Base(r.URL.Path); {
		case name == "worker.js" && f.stallsUpdates.Load():
			<-r.Context().Done()
		case name == "worker.js":
			w.Header().Set("Content-Type", "text/javascript")
			fmt.Fprint(w, faultyWorker, worker)
		case strings.HasPrefix(name, "file-") && path.Ext(name) == ".bin" && takeOne(&f.failedDownloads):
			w.WriteHeader(http.StatusServiceUnavailable)
		case name == "hang" && takeOne(&f.hangs):
			f.hanging <- struct{}{}
		case name == "exit" && strings.Contains(r.URL.RawQuery, "e=a1.a2") && takeOne(&f.exits):
		case name == "hang" || name == "exit":
			w.WriteHeader(http.StatusNoContent)
		case name == "late":
			select {
			case <-f.late:
			case <-r.Context().Done():
			}
		default:
			return false
		}
		return true
	}
}

// testHangs provokes the faults that report no error, or that pass by themselves.
func (s *staticSite) testHangs(t *testing.T) {
	f := &faults{hanging: make(chan struct{}, siteAttempts), late: make(chan struct{}, siteAttempts)}
	s.interceptWith(t, f.intercept(fileText(t, filepath.Join(s.dir, "worker.js"))))
	reader := newReader(t, s.base+"/s/hdds-17458/walk/is-back")
	reader.allowConsole("status of 503")
	reader.before(hostTimesReloads)
	reader.before(timersAtOnce("attemptIsDue"))
	unseen := func(n int) string { return s.base + "/s/" + s.released[n].ID }
	// hang opens a link whose first reloads hang. Meanwhile it calls during, and lets each become late.
	hang := func(tb *tab, link string, reloads int32, during func()) {
		f.hangs.Store(reloads)
		eval[string](tb, "location.href = "+quote(link))
		for range reloads {
			tb.awaits("a reload that hangs", func() bool { return len(f.hanging) > 0 })
			<-f.hanging
			during()
			f.late <- struct{}{}
		}
	}
	t.Run("stopped worker", func(t *testing.T) {
		tb := reader.of(t)
		hang(tb, unseen(0), 1, tb.stopWorker)
		tb.wait("html[data-live] #view")
		want(t, "address", tb.location(), unseen(0))
	})
	t.Run("every reload hangs", func(t *testing.T) {
		tb := reader.of(t)
		hang(tb, unseen(1), siteAttempts, func() {})
		tb.click("#loading.failed button")
		tb.wait("html[data-live] #view")
	})
	t.Run("failed download", func(t *testing.T) {
		f.failedDownloads.Store(siteAttempts - 1)
		openLive(reader.of(t), unseen(2))
		want(t, "failures left", f.failedDownloads.Load(), 0)
	})
	t.Run("engine exits", func(t *testing.T) {
		tb := reader.of(t)
		f.exits.Store(1)
		openLive(tb, at(s.base, "e=a1.a2"))
		want(t, "exits left after opening a page", f.exits.Load(), 0)
		f.exits.Store(1)
		tb.click("#go-back")
		tb.wait(`html[data-live] #view[data-step="1"]`)
		want(t, "exits left after a step", f.exits.Load(), 0)
	})
	t.Run("stalled update check", func(t *testing.T) {
		f.stallsUpdates.Store(true)
		openLive(reader.of(t), unseen(3))
	})
}

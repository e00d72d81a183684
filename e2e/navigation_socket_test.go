//go:build browser

package e2e_test

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"interleave/scenarios"
	"interleave/web"
)

// before has every page that the tab loads run a script first.
func (tb *tab) before(source string) {
	tb.t.Helper()
	tb.step("a script of each page", func(ctx context.Context) error {
		_, err := chromedp.Call(ctx, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: source})
		return err
	})
}

// forward presses the key of the next step in the page.
const forward = `document.body.dispatchEvent(new KeyboardEvent("keydown", {key: "ArrowRight", bubbles: true, cancelable: true}))`

// presses goes so many steps forward at once, before the page can do anything else.
func (tb *tab) presses(n int) {
	tb.t.Helper()
	eval[int](tb, fmt.Sprintf(`(() => { for (let n = 0; n < %d; n++) %s; return 0; })()`, n, forward))
}

// later moves the clock of the page on, so that the next press is none of the last run.
func (tb *tab) later() {
	tb.t.Helper()
	eval[int](tb, `(performance.now = ((now) => () => now.call(performance) + 1000)(performance.now), 0)`)
}

// awaitsAddress waits until the tab is at an address: it may lag behind the page.
func (tb *tab) awaitsAddress(address string) {
	tb.t.Helper()
	tb.awaits("address "+address, func() bool { return tb.location() == address })
}

// gated is a site whose sockets are opened while open is set; whole counts pages that
// are no fragments.
type gated struct {
	base string
	open atomic.Bool
	gate chan struct{} // closed: sockets wait for nothing
}

func startGated(t *testing.T) *gated {
	t.Helper()
	site := web.New(web.Config{Scenarios: scenarios.All(), Log: slog.New(slog.DiscardHandler)})
	g := &gated{gate: make(chan struct{})}
	g.open.Store(true)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/ws" {
			if !g.open.Load() {
				http.Error(w, "not now", http.StatusServiceUnavailable)
				return
			}
			<-g.gate
		}
		site.ServeHTTP(w, r)
	}))
	g.base = server.URL
	t.Cleanup(func() {
		if err := site.Shutdown(context.Background()); err != nil {
			t.Error(err)
		}
		server.CloseClientConnections()
		server.Close()
	})
	return g
}

// Key presses take their steps even before the socket is open, or when it cannot be opened.
func TestPressesBeforeTheSocket(t *testing.T) {
	t.Parallel()
	g := startGated(t)
	tb := newTab(t, scriptOn)
	tb.allowConsole("WebSocket")
	tb.allowConsole("503")
	tb.before(keepNoSteps)
	tb.hurries = true
	tb.open(at(g.base, "k=0&p=report"))
	eval[int](tb, `(window.mine = 1, 0)`)
	tb.presses(5)
	close(g.gate)
	tb.wait(`#view[data-step="5"]`)
	tb.awaitsAddress(at(g.base, "k=5&p=report"))

	g.open.Store(false)
	tb.open(at(g.base, "k=0&p=report"))
	tb.presses(5)
	tb.wait(`#view[data-step="5"]`)
	tb.awaitsAddress(at(g.base, "k=5&p=report"))

	g.open.Store(true)
	tb.before(`document.addEventListener("readystatechange", () => ` + forward + `, {once: true})`) // no module is there yet
	tb.open(at(g.base, "k=0&p=report"))
	tb.wait(`#view[data-step="1"]`)
}

// The entries of an open menu do not move when the socket opens. Presenting works without a socket.
func TestMenuBeforeTheSocket(t *testing.T) {
	t.Parallel()
	g := startGated(t)
	tb := newTab(t, scriptOn)
	tb.allowConsole("WebSocket")
	tb.allowConsole("503")
	g.open.Store(false)
	close(g.gate)
	tb.open(at(g.base, "k=0&p=report"))
	tb.click(more)
	const places = `[...document.querySelectorAll("#more .item")].map((e) => e.offsetTop).join()`
	before := eval[string](tb, places)
	g.open.Store(true)
	tb.wait("html[data-live]")
	want(t, "where the entries are", eval[string](tb, places), before)

	g.open.Store(false)
	tb.reload()
	tb.click(more)
	tb.click("#present")
	tb.press(kb.PageDown)
	tb.wait(`html[data-present] #view[data-step="1"]`)
}

// If the socket does not answer a key press in time, the page says so and asks again over HTTP. A key that is
// pressed meanwhile counts too.
func TestNoAnswer(t *testing.T) {
	t.Parallel()
	var hold atomic.Bool
	released := make(chan struct{})
	site := startSite(t, func() {
		if hold.CompareAndSwap(true, false) {
			<-released
		}
	})
	t.Cleanup(func() { close(released) })
	tb := newTab(t, scriptOn)
	openLive(tb, at(site.base, "k=3&p=report"))
	eval[int](tb, `(window.mine = 1, 0)`)
	tb.expireSteps()
	hold.Store(true)
	tb.hurries = true
	tb.press(kb.ArrowRight)
	tb.awaits("the server to take the request", func() bool { return !hold.Load() })
	said := eval[string](tb, `timers.fire("answerIsLate"), `+forward+`, document.getElementById("status").textContent`)
	want(t, "what is said", said, "The server is slow to answer. This page waits.")
	tb.wait(`#view[data-step="5"]`)
	want(t, "whether the page was loaded", eval[bool](tb, `window.mine === undefined`), false)
	want(t, "what is said then", tb.text("#status"), "")
	tb.awaitsAddress(at(site.base, "k=5&p=report"))
}

// TestSafariSteps has the script read the form in which Safari gets its steps.
func TestSafariSteps(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.step("posing as Safari", func(ctx context.Context) error {
		agent := emulation.SetUserAgentOverrideParams{UserAgent: "Mozilla/5.0 AppleWebKit/605.1.15 Version/16.5 Safari/605.1.15"}
		_, err := chromedp.Call(ctx, emulation.SetUserAgentOverride, agent)
		return err
	})
	tb.before(`{ const p = WebSocket.prototype, send = p.send; p.send = function (m) { self.used = this; send.call(this, m); } }`)
	openLive(tb, at(common(t), "k=3&p=report"))
	tb.expireSteps()
	tb.press(kb.ArrowRight)
	tb.shows("4")
	want(t, "the extensions of the socket", eval[string](tb, "used.extensions"), "")
}

// builds are two servers of different builds behind one address.
type builds struct {
	base         string
	pages, ws    atomic.Int32 // which one answers
	one, another *web.Site
}

func startBuilds(t *testing.T) *builds {
	t.Helper()
	site := func(build string) *web.Site {
		s := web.New(web.Config{Scenarios: scenarios.All(), Build: build, Log: slog.New(slog.DiscardHandler)})
		t.Cleanup(func() { _ = s.Shutdown(context.Background()) })
		return s
	}
	b := &builds{one: site("one"), another: site("another")}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		which := b.pages.Load()
		if r.URL.Path == "/ws" {
			which = b.ws.Load()
		}
		[]*web.Site{b.one, b.another}[which].ServeHTTP(w, r)
	}))
	t.Cleanup(func() {
		server.CloseClientConnections()
		server.Close()
	})
	b.base = server.URL
	return b
}

// When another build replaces the server, the page reloads once at the same address. If its pages and its
// socket come from different builds, the page only says so, and still steps.
func TestAnotherBuild(t *testing.T) {
	t.Parallel()
	b := startBuilds(t)
	tb := newTab(t, scriptOn)
	tb.allowConsole("WebSocket")
	openLive(tb, at(b.base, "k=3&p=report"))
	b.pages.Store(1)
	b.ws.Store(1)
	if err := b.one.Shutdown(context.Background()); err != nil {
		t.Error(err)
	}
	tb.wait(`html[data-build="another"]`)
	want(t, "the address", tb.location(), at(b.base, "k=3&p=report"))

	b = startBuilds(t)
	b.ws.Store(1)
	tb = newTab(t, scriptOn)
	tb.open(at(b.base, "k=3&p=report"))
	awaitText(tb, "#status", "The server that answers is of another build than this page")
	tb.expireSteps()
	tb.press(kb.ArrowRight)
	tb.wait(`#view[data-step="4"]`)
	want(t, "the build of the page", eval[string](tb, `document.documentElement.dataset.build`), "one")

	b = startBuilds(t)
	tb = newTab(t, scriptOn)
	tb.before("delete self.DecompressionStream") // such a browser opens no socket
	tb.open(at(b.base, "k=3&p=report"))
	b.pages.Store(1)
	tb.press(kb.ArrowRight)
	tb.wait(`html[data-build="one"] #view[data-step="4"]`) // that step was kept, but none of another build is
	tb.press(kb.ArrowRight)
	tb.wait(`html[data-build="another"] #view[data-step="5"]`)
}

// Key presses in quick succession make one history entry, so Back returns to where they began. A later press
// makes a new entry.
func TestRunOfPresses(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	openLive(tb, at(base, "k=2&p=report"))
	entries := eval[int](tb, `history.length`)
	eval[int](tb, `(performance.now = ((at) => () => at)(performance.now()), 0)`) // at once, however slow the machine is
	for range 8 {
		tb.press(kb.ArrowRight)
	}
	tb.wait(`#view[data-step="10"]`)
	tb.awaitsAddress(at(base, "k=10&p=report"))
	want(t, "new entries", eval[int](tb, `history.length`)-entries, 1)
	tb.later()
	tb.press(kb.ArrowRight)
	tb.wait(`#view[data-step="11"]`)
	want(t, "new entries", eval[int](tb, `history.length`)-entries, 2)
	tb.back()
	tb.wait(`#view[data-step="10"]`)
	tb.back()
	tb.wait(`#view[data-step="2"]`)
}

// A browser may refuse new history entries, with an exception or silently. The address still catches up with
// the page, so a reload loses no step.
func TestHistoryRefused(t *testing.T) {
	t.Parallel()
	for name, refuse := range map[string]string{
		"throws":  `const no = () => { throw new DOMException("too many", "SecurityError") }`,
		"ignores": `const no = () => {}`,
	} {
		t.Run(name, func(t *testing.T) {
			base := common(t)
			tb := newTab(t, scriptOn)
			tb.before(refuse + `; history.pushState = history.replaceState = no`)
			openLive(tb, at(base, "k=0&p=report"))
			tb.presses(12)
			tb.awaitsAddress(at(base, "k=12&p=report"))
			tb.wait(`#view[data-step="12"]`)
			tb.wait("html[data-live]")
			tb.click("#on-a2")
			tb.wait(`#view[data-step="13"]`)
			tb.awaitsAddress(at(base, "k=13&p=report"))
			tb.reload()
			tb.wait(`#view[data-step="13"]`)
		})
	}
}

// At either end of a run, Back or Next keeps the focus, is marked as disabled and does nothing.
func TestEndsOfARun(t *testing.T) {
	t.Parallel()
	base := common(t)
	for query, c := range map[string]struct{ control, end string }{"e=a1.a2&k=2": {"go-back", "0"}, "k=25&p=report": {"go-forward", "27"}} {
		tb := newTab(t, scriptOn)
		openLive(tb, at(base, query))
		eval[int](tb, fmt.Sprintf(`(document.getElementById(%q).focus(), 0)`, c.control))
		for range 2 {
			tb.press(kb.Enter)
		}
		tb.wait(fmt.Sprintf(`#view[data-step=%q]`, c.end))
		for range 3 {
			tb.press(kb.Enter)
		}
		want(t, "the step at the end", tb.attr("#view", "data-step"), c.end)
		want(t, "where the keyboard is", eval[string](tb, `document.activeElement.id`), c.control)
		want(t, "what it is told", tb.attr("#"+c.control, "aria-disabled"), "true")
	}
}

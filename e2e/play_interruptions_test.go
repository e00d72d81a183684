//go:build browser

package e2e_test

import (
	"context"
	"errors"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

// newViewer returns a tab that allows motion, and runs a script before each page.
func newViewer(t *testing.T, script string) *tab {
	t.Helper()
	tb := newTab(t, scriptOn)
	tb.motion(true)
	tb.before(script)
	return tb
}

// awaitStop waits until Play has come to its end at a step.
func awaitStop(tb *tab, step string) {
	tb.t.Helper()
	tb.wait(`html:not([data-watch=soon]) #view[data-step="` + step + `"] #play[aria-pressed=false]`)
}

// playSequel clicks a button such as "Now with the patch", and waits until it has played to its end.
func playSequel(tb *tab, button string) {
	tb.t.Helper()
	end := tb.attr(button, "data-plays-to")
	before := tb.attr("#view", "data-digest")
	tb.click(button)
	tb.wait(`#view:not([data-digest="` + before + `"])`)
	awaitStop(tb, end)
}

// headlineHTML is a script for all that Play holds or replaces above the diagram, except the link that only
// a script shows.
const headlineHTML = `[...document.querySelectorAll(".verdict :is(h1, #verdict, .btn), .ending a")].map((e) => e.innerHTML + e.getAttribute("href")).join("\n")`

// TestPlayOutlastsTheConnection plays a report to its failure and to its patched end, in one page.
func TestPlayOutlastsTheConnection(t *testing.T) {
	t.Parallel()
	const prelude = `const p = WebSocket.prototype, send = p.send, get = fetch, beLate = () => setTimeout(() => timers.fire("answerIsLate"));`
	for name, fault := range map[string]string{
		"one socket is lost":   `p.send = function () { p.send = send; this.close(); }`,
		"every socket is lost": `p.send = function () { this.close(); }`,
		"one answer is late":   `p.send = () => { p.send = send; beLate(); }`,
		"no socket answers":    `p.send = beLate`,
		"a request fails too": `p.send = function () { this.close(); };
			fetch = (url, options) => options.headers?.["X-Fragment"] ? (fetch = get, Promise.reject(new TypeError())) : get(url, options)`,
	} {
		t.Run(name, func(t *testing.T) {
			tb := newViewer(t, timersAtOnce("next"))
			tb.before(keepNoSteps)
			openLive(tb, at(common(t), "k=0&p=report"))
			eval[bool](tb, "{"+prelude+fault+"}; self.isSamePage = true")
			tb.click("#play")
			awaitStop(tb, "15")
			playSequel(tb, "#with-patch")
			want(t, "whether the page is the same", eval[bool](tb, "self.isSamePage === true"), true)
			want(t, "the notice", tb.text("#status"), "")
			played := eval[string](tb, headlineHTML)
			awaitAddressOfState(t, tb, common(t))
			tb.reload()
			want(t, "the headline at the end", played, eval[string](tb, headlineHTML))
		})
	}
}

// TestPlayWithoutSockets makes a visitor's first two clicks behind a proxy that refuses sockets.
func TestPlayWithoutSockets(t *testing.T) {
	t.Parallel()
	g := startGated(t)
	tb := newViewer(t, recordPlay)
	g.open.Store(false)
	tb.allowConsole("WebSocket")
	tb.open(g.base + "/")
	tb.click("#hdds-17458 a[href$='#watch']")
	awaitStop(tb, "15")
	want(t, "the first step shown", eval[int](tb, "played[0]?.step ?? -1"), 0)
	want(t, "whether Play is there", visible(tb, "#play"), true)
	playSequel(tb, "#with-patch")
	tb.wait("html:not([data-live]) #view:not([data-pending]) .verdict.ok")
}

// TestPlayOutlastsAPageLoad replaces the server by another build while a run or a chapter plays.
func TestPlayOutlastsAPageLoad(t *testing.T) {
	t.Parallel()
	upgradeDuring := func(t *testing.T, path string, start func(*tab)) *tab {
		b := startBuilds(t)
		tb := newViewer(t, holdSteps)
		tb.allowConsole("WebSocket")
		openLive(tb, b.base+path)
		start(tb)
		b.pages.Store(1)
		b.ws.Store(1)
		if err := b.one.Shutdown(t.Context()); err != nil {
			t.Fatal(err)
		}
		tb.wait(`html[data-build="another"][data-live]`)
		want(t, "the fragment of an address that may be shared", eval[string](tb, "location.hash"), "")
		return tb
	}
	t.Run("run", func(t *testing.T) {
		tb := upgradeDuring(t, "/s/hdds-17458?k=9&p=report#watch", func(tb *tab) {
			tb.wait(`#view[data-step="0"]`)
			tb.selectOption("pace", "250")
		})
		want(t, "the speed", eval[string](tb, `document.getElementById("pace").value`), "250")
		releaseSteps(tb)
		awaitStop(tb, "9")
	})
	t.Run("chapter", func(t *testing.T) {
		tb := upgradeDuring(t, "/s/hdds-17458/walk/summary?k=0", func(tb *tab) { tb.click("#replay") })
		tb.wait(`#view:not([data-step="0"], [data-step="1"])`)
	})
}

// releaseSteps lets a page with holdSteps play on, without any rest.
func releaseSteps(tb *tab) {
	tb.t.Helper()
	eval[bool](tb, timersAtOnce("next")+`timers.held.delete("next")`)
	tb.nextStep()
}

// TestLinksFollowPlay switches to the patch while a routine step passes.
func TestLinksFollowPlay(t *testing.T) {
	t.Parallel()
	tb := newViewer(t, holdSteps)
	openLive(tb, common(t)+"/s/hdds-16832?k=32&p=report")
	tb.click("#play")
	tb.wait(`html[data-passing] #view:not([data-step="32"])`)
	step := tb.attr("#view", "data-step")
	tb.click("#ending-second")
	tb.wait("#ending-second[aria-current]")
	want(t, "the step with the patch", tb.attr("#view", "data-step"), step)
}

// TestBrowserKeysDuringPlay checks that the browser's own keys pause, and are not cancelled.
func TestBrowserKeysDuringPlay(t *testing.T) {
	t.Parallel()
	tb := newViewer(t, holdSteps)
	openLive(tb, at(common(t), "k=0&p=report"))
	for _, key := range []string{`key: "F5"`, `key: "f", ctrlKey: true`, `key: "ArrowLeft", altKey: true`} {
		tb.click("#play")
		press := `document.body.dispatchEvent(new KeyboardEvent("keydown", {bubbles: true, cancelable: true, ` + key + `}))`
		want(t, "whether the browser gets "+key, eval[bool](tb, press), true)
		tb.wait("#play[aria-pressed=false]")
	}
}

// doubleClick clicks twice at the same point. The page has answered the first click before the second.
func (tb *tab) doubleClick(selector string) {
	tb.t.Helper()
	tb.step("double click "+selector, func(ctx context.Context) error {
		at, err := tb.aim(ctx, selector)
		for count := int64(1); count <= 2 && err == nil; count++ {
			e := input.DispatchMouseEventParams{Type: chromedp.MousePressed, X: at.X, Y: at.Y, Button: input.MouseButtonLeft, ClickCount: count}
			_, pressErr := chromedp.Call(ctx, input.DispatchMouseEvent, e)
			e.Type = chromedp.MouseReleased
			_, releaseErr := chromedp.Call(ctx, input.DispatchMouseEvent, e)
			err = errors.Join(pressErr, releaseErr, tb.awaitIdle(ctx))
		}
		return err
	})
}

func TestDoubleClickPlaysThePatch(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newViewer(t, holdSteps)
	for _, address := range []string{at(base, "k=15&p=report"), fileURL(t, saved(t, base, "hdds-17458", "html", "")) + "#15"} {
		openAnew(tb, address)
		tb.doubleClick("#with-patch")
		want(t, "whether a step is due at "+address, eval[bool](tb, "nextStep()"), true)
	}
}

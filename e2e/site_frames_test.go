//go:build browser

package e2e_test

import (
	"context"
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// reportsToParent makes a framed page tell what it is, which a parent of another origin cannot see.
// The parent keeps that in its attribute data-frame.
const reportsToParent = `
if (top === self) addEventListener("message", ({ data }) => { document.documentElement.dataset.frame = data; });
else addEventListener("DOMContentLoaded", () => {
	const root = document.documentElement;
	const kind = () => {
		if (!root.dataset.site) return document.querySelector(".stage") ? "embedded" : "other";
		if (root.dataset.engine || "live" in root.dataset) return "live";
		if (!document.querySelector("#loading.failed a[href]:not([hidden])")) return "loading";
		return document.querySelector(".stage")?.checkVisibility() ? "read-only" : "notice";
	};
	const report = () => parent.postMessage(kind(), "*");
	new MutationObserver(report).observe(root, { attributes: true, subtree: true });
	report();
});`

// hasRefusedFrame reports whether the browser shows an error in the place of the page's frame.
func hasRefusedFrame(tb *tab) (isRefused bool) {
	tb.t.Helper()
	tb.step("read the frames", func(ctx context.Context) error {
		frames, err := chromedp.Call(ctx, page.GetFrameTree, cdp.Empty{})
		if err == nil && len(frames.FrameTree.ChildFrames) == 1 {
			isRefused = frames.FrameTree.ChildFrames[0].Frame.UnreachableURL != ""
		}
		return err
	})
	return isRefused
}

// testFrames shows the site in a frame of another origin: without a worker, with one, and with the engine.
func (s *staticSite) testFrames(t *testing.T) {
	other := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(w, `<!doctype html><title>Wiki</title><link rel="icon" href="data:,"><iframe width="1200" height="800" src="%s"></iframe>`, html.EscapeString(r.FormValue("src")))
	}))
	t.Cleanup(other.Close)
	chapter := s.base + "/s/hdds-17458/walk/is-back"
	linked := at(s.base, "k=15&p=report")
	unlinked := at(s.base, "e=a1.a2")
	embed := s.base + "/s/hdds-17458/embed?k=15&p=report"
	newVisitor := func() *tab {
		tb := newTab(t, scriptOn)
		if err := tb.watch.allow(s.base); err != nil { // the tab opens only the other server
			t.Fatal(err)
		}
		tb.before(reportsToParent)
		return tb
	}
	frame := func(tb *tab, link string) { tb.open(other.URL + "/?src=" + url.QueryEscape(link)) }
	wantShown := func(tb *tab, link, kind string) {
		t.Helper()
		frame(tb, link)
		tb.wait(`html[data-frame="` + kind + `"]`)
	}
	wantRefused := func(tb *tab, link string) {
		t.Helper()
		frame(tb, link)
		tb.awaits("the refusal of "+link, func() bool { return hasRefusedFrame(tb) })
	}

	tb := newVisitor()
	before := s.downloads.Load()
	wantShown(tb, chapter, "read-only")
	wantShown(tb, linked, "notice")
	want(t, "downloads of the engine for framed pages", s.downloads.Load()-before, 0)

	release := s.withholdEngine(t)
	tb.open(linked)
	tb.wait(`html[data-site="linked"] #view`)
	tb.allowConsole("frame-ancestors")
	tb.allowConsole("ERR_BLOCKED_BY_RESPONSE")
	wantRefused(tb, linked)
	wantShown(tb, unlinked, "notice")

	release()
	openLive(tb, unlinked)
	wantRefused(tb, unlinked)
	wantShown(tb, chapter, "read-only")
	wantShown(tb, embed, "embedded")

	wantShown(newVisitor(), embed, "embedded")
}

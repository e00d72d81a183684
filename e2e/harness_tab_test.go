//go:build browser

package e2e_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/css"
	"github.com/chromedp/cdproto/dom"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// stepTimeout ends a step that hangs. It is far above what a step takes on a busy machine.
const stepTimeout = 90 * time.Second

// tab is a tab of a browser, alone in a browser context of its own: it shares
// no cookies, no storage, no cache and no address with another tab, unless that is its sibling.
// Its methods fail the test; they must be called from its goroutine.
type tab struct {
	t       testing.TB
	scripts scripting
	ctx     context.Context
	watch   *watcher
	timeout time.Duration // of each step
	allowed []string
	hurries bool   // it does not wait until its page is idle
	paints  bool   // it is from newPaintingTab
	window  [2]int // the size that was set last
}

// newTab opens an empty tab, 1280 by 900, that closes when the test ends. Its browser
// loads a page again when somebody comes back to it. It paints only for a benchmark, or if VIZ_SHOTS asks for pictures.
func newTab(t testing.TB, s scripting) *tab {
	t.Helper()
	_, isBenchmark := t.(*testing.B)
	if isBenchmark || os.Getenv("VIZ_SHOTS") != "" {
		return tabOf(t, s, paintingShells[s])
	}
	return tabOf(t, s, shells[s])
}

// newPaintingTab is newTab with scripts, for tests that look at pixels.
func newPaintingTab(t testing.TB) *tab {
	t.Helper()
	tb := tabOf(t, scriptOn, paintingShells[scriptOn])
	tb.paints = true
	return tb
}

// newWindow is newTab for tests that copy, or leave a page and come back: with scripts, the
// page may be as it was left, as in the browsers that people have.
func newWindow(t testing.TB, s scripting) *tab {
	t.Helper()
	if s == scriptOff {
		return newTab(t, s)
	}
	return tabOf(t, s, whole)
}

func tabOf(t testing.TB, s scripting, b *browser) *tab {
	t.Helper()
	return openTab(b.context(t), t, s, chromedp.WithNewBrowserContext())
}

// newSibling opens an empty tab that shares the cookies and the local storage of tb.
func (tb *tab) newSibling() *tab {
	tb.t.Helper()
	return openTab(tb.ctx, tb.t, tb.scripts)
}

func openTab(parent context.Context, t testing.TB, s scripting, options ...chromedp.ContextOption) *tab {
	t.Helper()
	tb := &tab{t: t, scripts: s, watch: newWatcher(), timeout: stepTimeout}
	ctx, cancel := chromedp.NewContext(parent, append(options, chromedp.WithListener(tb.watch.event))...)
	tb.ctx = ctx
	t.Cleanup(func() {
		t.Helper()
		tb.report()
		cancel()
	})
	// A tab lives as long as the context of its first command, so that has no
	// deadline of its own.
	late := time.AfterFunc(startTimeout, cancel)
	defer late.Stop()
	if err := chromedp.Do(ctx); err != nil {
		t.Fatalf("opening a tab: %v", err)
	}
	tb.watch.mu.Lock()
	tb.watch.frame = cdp.FrameID(chromedp.FromContext(ctx).Target.TargetID)
	tb.watch.mu.Unlock()
	tb.step("setting up the tab", func(ctx context.Context) error {
		// Without it only one tab of the browser has the keyboard.
		_, err := chromedp.Call(ctx, emulation.SetFocusEmulationEnabled, emulation.SetFocusEmulationEnabledParams{Enabled: true})
		return err
	})
	tb.stopMirroring()
	tb.becomeVisitor()
	tb.before(heldTimers)
	tb.size(1280, 900)
	return tb
}

// stopMirroring keeps the browser from sending chromedp the nodes and style sheets of each page. The harness asks by
// script, so none of chromedp's actions on selectors work.
func (tb *tab) stopMirroring() {
	tb.t.Helper()
	tb.step("switching off the inspector", func(ctx context.Context) error {
		if _, err := chromedp.Call(ctx, css.Disable, cdp.Empty{}); err != nil {
			return err
		}
		_, err := chromedp.Call(ctx, dom.Disable, cdp.Empty{})
		return err
	})
}

// visitors counts the tabs of all tests.
var visitors atomic.Uint32

// becomeVisitor gives the tab an address of its own, from the range for documentation. The servers
// of start believe the header, so no tab takes the search slot of another, or its rate limits.
func (tb *tab) becomeVisitor() {
	tb.t.Helper()
	headers := network.Headers{"X-Forwarded-For": fmt.Sprintf("2001:db8:%x::1", visitors.Add(1))}
	tb.step("choosing an address", func(ctx context.Context) error {
		_, err := chromedp.Call(ctx, network.SetExtraHTTPHeaders, network.SetExtraHTTPHeadersParams{Headers: headers})
		return err
	})
}

// allowConsole makes messages that contain the text no failure: what the page
// writes to the console as an error, and requests that fail.
func (tb *tab) allowConsole(substr string) { tb.allowed = append(tb.allowed, substr) }

// open goes to an address and waits until the page has loaded. The server of
// that address is from then on one that pages may load from.
func (tb *tab) open(address string) {
	tb.t.Helper()
	tb.step("open "+address, func(ctx context.Context) error {
		if err := tb.watch.allow(address); err != nil {
			return err
		}
		before, _ := tb.watch.at()
		r, err := chromedp.Call(ctx, page.Navigate, page.NavigateParams{URL: address})
		switch {
		case err != nil:
			return err
		case r.ErrorText != "":
			return errors.New(r.ErrorText)
		case r.LoaderID == "": // within the document
			return nil
		}
		return tb.arrive(ctx, before)
	})
}

// arrive waits until the page that follows a navigation has loaded and is idle.
func (tb *tab) arrive(ctx context.Context, before navigation) error {
	if err := tb.watch.waitNew(ctx, before); err != nil {
		return err
	}
	return tb.awaitIdle(ctx)
}

// reload loads the page again and waits until it has loaded.
func (tb *tab) reload() {
	tb.t.Helper()
	tb.step("reload", func(ctx context.Context) error {
		before, _ := tb.watch.at()
		if _, err := chromedp.Call(ctx, page.Reload, page.ReloadParams{}); err != nil {
			return err
		}
		return tb.arrive(ctx, before)
	})
}

// back presses the back button and waits until the page before is there. If a
// script made that history entry, the script may still be working on it.
func (tb *tab) back() {
	tb.t.Helper()
	tb.step("back", func(ctx context.Context) error {
		history, err := chromedp.Call(ctx, page.GetNavigationHistory, cdp.Empty{})
		if err != nil {
			return err
		}
		if history.CurrentIndex == 0 {
			return errors.New("there is no page before")
		}
		before, _ := tb.watch.at()
		index := history.CurrentIndex - 1
		_, err = chromedp.Call(ctx, page.NavigateToHistoryEntry,
			page.NavigateToHistoryEntryParams{EntryID: history.Entries[index].ID})
		if err != nil {
			return err
		}
		// The page may move for other reasons too, so the index decides. It has
		// no event and is known a little before or after the move.
		return until(ctx, func() (string, error) {
			now, _ := tb.watch.at()
			if now.moves == before.moves || !now.loaded {
				return "the page has not come", nil
			}
			history, err := chromedp.Call(ctx, page.GetNavigationHistory, cdp.Empty{})
			if err == nil && history.CurrentIndex != index {
				return "the history did not go back", nil
			}
			return "", err
		})
	})
}

// size sets the size of the window's content, in CSS pixels.
func (tb *tab) size(width, height int) {
	tb.t.Helper()
	tb.window = [2]int{width, height}
	tb.step("size", func(ctx context.Context) error {
		_, err := chromedp.Call(ctx, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{
			Width: int64(width), Height: int64(height), DeviceScaleFactor: 1})
		return err
	})
}

// atEachSize calls check at each size. It begins with the size that the window has, if that is one of them, because
// the page has already been laid out for it.
func (tb *tab) atEachSize(sizes [][2]int, check func(size [2]int)) {
	tb.t.Helper()
	first := max(0, slices.Index(sizes, tb.window))
	for _, size := range slices.Concat(sizes[first:], sizes[:first]) {
		tb.size(size[0], size[1])
		check(size)
	}
}

// dark makes the page see a user who prefers dark colours, or light ones.
func (tb *tab) dark(on bool) {
	tb.t.Helper()
	tb.see("", "prefers-color-scheme", map[bool]string{true: "dark", false: "light"}[on])
}

// motion makes the page see a user who wants things to move, or not.
func (tb *tab) motion(on bool) {
	tb.t.Helper()
	tb.see("", "prefers-reduced-motion", map[bool]string{true: "no-preference", false: "reduce"}[on])
}

// see makes the page see a kind of medium, "print" or "" for the tab's own, and a
// preference of its user.
func (tb *tab) see(media, preference, value string) {
	tb.t.Helper()
	tb.step("see "+media+" "+value, func(ctx context.Context) error {
		_, err := chromedp.Call(ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
			Media: media, Features: []*emulation.MediaFeature{{Name: preference, Value: value}}})
		return err
	})
}

// step runs one step under its own deadline, so that a failure names it.
func (tb *tab) step(what string, do func(context.Context) error) {
	tb.t.Helper()
	ctx, cancel := context.WithTimeoutCause(tb.ctx, tb.timeout, fmt.Errorf("not done within %v", tb.timeout))
	defer cancel()
	if err := do(ctx); err != nil {
		if errors.Is(err, context.DeadlineExceeded) {
			err = context.Cause(ctx)
		}
		now, _ := tb.watch.at()
		if now.loading && now.loaded {
			err = fmt.Errorf("a navigation is pending: %w", err)
		}
		tb.t.Fatalf("%s, at %s: %v", what, now.url, err)
	}
}

// until calls a function again and again until it has no reason to wait. The pauses grow, which
// leaves the processors to what is awaited.
func until(ctx context.Context, f func() (reason string, err error)) error {
	const firstPause, longestPause = 5 * time.Millisecond, 200 * time.Millisecond
	last := ""
	for pause := firstPause; ; pause = min(pause*5/4, longestPause) {
		reason, err := f()
		switch {
		case err != nil && ctx.Err() != nil && last != "":
			// What there was to wait for tells more than how far the last look got.
			return fmt.Errorf("%s: %w", last, context.Cause(ctx))
		case err != nil || reason == "":
			return err
		}
		last = reason
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return fmt.Errorf("%s: %w", reason, context.Cause(ctx))
		}
	}
}

// script evaluates a script in the page and returns its value. This works in a
// browser that runs no scripts of pages, as long as the script waits for
// nothing: timers and animation frames never come there.
func script[T any](ctx context.Context, source string) (value T, err error) {
	err = until(ctx, func() (string, error) {
		value, err = chromedp.Run(ctx, chromedp.Evaluate[T](source, chromedp.EvalAwaitPromise))
		// A page that is being left answers with an error of the protocol; the
		// next page answers better.
		if protocol, ok := errors.AsType[*cdproto.Error](err); ok {
			return protocol.Message, nil
		}
		return "", err
	})
	return value, err
}

// quote is a text as a script writes it.
func quote(text string) string {
	b, err := json.Marshal(text)
	if err != nil {
		panic(err) // no string is without a JSON form
	}
	return string(b)
}

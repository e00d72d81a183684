//go:build browser

package e2e_test

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"interleave/engine"
	"interleave/scenarios"
	"interleave/web"
)

// liveSite is the site in this process: its sockets are counted.
type liveSite struct {
	base    string
	sockets atomic.Int64
}

// slow is a machine that takes its time to word an event, which every page of a state asks
// for, whatever else the server has kept of the run, and nothing beside the page does.
type slow struct {
	engine.Machine
	delay func()
}

func (m slow) Words(s engine.State, event int) engine.Words {
	m.delay()
	return m.Machine.Words(s, event)
}

// startSite has each page of a state take as long as delay says, or a multiple of it.
func startSite(t *testing.T, delay func()) *liveSite {
	t.Helper()
	all := scenarios.All()
	for _, s := range all {
		build := s.Build
		s.Build = func(u engine.Setup) engine.Machine {
			return slow{build(u), delay}
		}
	}
	site := web.New(web.Config{Scenarios: all, Log: slog.New(slog.DiscardHandler)})
	l := &liveSite{}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/ws" {
			l.sockets.Add(1)
			defer l.sockets.Add(-1)
		}
		site.ServeHTTP(w, r)
	}))
	l.base = server.URL
	t.Cleanup(func() {
		if err := site.Shutdown(context.Background()); err != nil {
			t.Error(err)
		}
		server.Close()
	})
	return l
}

func at(base, query string) string { return base + "/s/hdds-17458?" + query }

// openLive opens a step page and waits for its socket.
func openLive(tb *tab, address string) {
	tb.t.Helper()
	tb.open(address)
	tb.wait("html[data-live]")
}

// TestKeyboard goes from the start page to the violation with the keyboard
// alone, looks at the keys, and switches them off.
func TestKeyboard(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	tb.open(base + "/")
	for range 20 { // Tab until the first scenario's button has the focus
		tb.press(kb.Tab)
		if eval[bool](tb, `document.activeElement.matches("#hdds-17458 a")`) {
			break
		}
	}
	tb.press(kb.Enter)
	tb.wait(`html[data-live] #view[data-step="15"]`)
	loads := eval[int](tb, `performance.timeOrigin | 0`)
	for _, c := range []struct {
		key, step string
	}{
		{kb.ArrowLeft, "14"},
		{kb.ArrowLeft, "13"},
		{kb.ArrowRight, "14"},
		{kb.Home, "0"},
		{kb.End, "27"},
		{"v", "15"},
		{kb.Home, "0"},
		{"1", "1"},
		{"1", "2"},
	} {
		tb.press(c.key)
		tb.wait(fmt.Sprintf(`#view[data-step="%s"]`, c.step))
	}
	tb.awaitsAddress(at(base, "k=2&p=report"))
	tb.press("?")
	tb.wait("#keys:popover-open")
	tb.click("#keys-on")
	tb.press(kb.Escape)
	tb.press(kb.ArrowRight)
	tb.press("v")
	want(t, "the step after keys that are off", tb.attr("#view", "data-step"), "2")
	tb.reload()
	tb.wait("html[data-live]")
	want(t, "whether the keys stay off", eval[bool](tb, `document.getElementById("keys-on").checked`), false)
	if eval[int](tb, `performance.timeOrigin | 0`) == loads {
		t.Error("the reload did not reload")
	}
}

// What the reader has opened, chosen, scrolled and focused survives twenty steps. The slider, the title, the
// announcement and the link to share follow the step.
func TestWhatSurvives(t *testing.T) {
	t.Parallel()
	site := startSite(t, func() {})
	tb := newTab(t, scriptOn)
	tb.size(1280, 720)
	openLive(tb, at(site.base, "k=0&p=report"))
	eval[int](tb, `(document.getElementById("still").open = true, document.getElementById("still-panel").scrollTop = 90,
		document.querySelector("[name='set.log']").value = "two",
		document.querySelector("[name='set.log']").dispatchEvent(new Event("change", {bubbles: true})),
		document.getElementById("go-forward").focus(), 0)`)
	for n := 1; n <= 20; n++ {
		tb.press(kb.ArrowRight)
		tb.wait(fmt.Sprintf(`#view[data-step="%d"]`, n))
	}
	for what, source := range map[string]string{
		"the opened rows are open":       `document.getElementById("still").open`,
		"the table has kept its place":   `document.getElementById("still-panel").scrollTop > 40`,
		"the chosen log is still chosen": `document.querySelector("[name='set.log']").value === "two"`,
		"the focus is still on forward":  `document.activeElement.id === "go-forward"`,
		"the slider has followed":        `document.getElementById("slider").value === "20"`,
		"the title has followed":         `document.title.includes("step 20 of 27")`,
		"the step was announced":         `document.getElementById("say").textContent.startsWith("Step 20 of 27.")`,
		"the link to share has followed": `document.querySelector("#share .copy[value]").value.includes("k=20&p=report")`,
	} {
		if !eval[bool](tb, source) {
			t.Errorf("after twenty steps, %s is false, want true: %s", source, what)
		}
	}
	tb.click("#patch-om1")
	tb.wait("#patch-om1[aria-checked=true]")
	eval[int](tb, `(s => (s.value = 3, s.dispatchEvent(new Event("input", {bubbles: true})), 0))(document.getElementById("slider"))`)
	tb.wait(`#view[data-step="3"]`)
	tb.click(`[data-key="om1/answer/1"]`)
	tb.click("#last-change")
	tb.wait(`#view[data-step="1"]`)
}

// When an event has the focus, the diagram previews what the event would change.
func TestPreview(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	openLive(tb, at(base, "k=14&p=report"))
	tb.unfold("still")
	eval[int](tb, `(document.getElementById("on-a2").focus(), 0)`)
	want(t, "whether the diagram shows what would change", tb.exists(`.soon[data-cell="om2/answer/4"]`), true)
	want(t, "om2's next answer", tb.text(`[data-key="om2/answer/4"] .ghost`), "next: CONTAINS_SNAPSHOT")
	eval[int](tb, `(document.getElementById("on-s1").focus(), 0)`)
	want(t, "whether the first preview is gone", tb.exists(`[data-key="om2/answer/4"] .ghost`), false)
	tb.click("#on-a2")
	tb.wait(`#view[data-step="15"]`)
	says(t, tb, `[data-key="om2/answer/4"]`, "CONTAINS_SNAPSHOT")
}

// Back and Forward move through the steps. Forward, a reload and a second tab all show the same state.
func TestHistory(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newWindow(t, scriptOn)
	openLive(tb, base+"/s/hdds-17458")
	for n := 1; n <= 3; n++ {
		tb.later()
		tb.click(".stage .event-slot>.event")
		tb.wait(fmt.Sprintf(`#view[data-step="%d"]`, n))
	}
	digest := tb.attr("#view", "data-digest")
	tb.back()
	tb.wait(`#view[data-step="2"]`)
	tb.back()
	tb.wait(`#view[data-step="1"]`)
	eval[int](tb, `(history.go(2), 0)`)
	tb.wait(`#view[data-step="3"]`)
	want(t, "the digest after forward", tb.attr("#view", "data-digest"), digest)
	tb.reload()
	tb.wait("html[data-live]")
	want(t, "the digest after a reload", tb.attr("#view", "data-digest"), digest)
	other := newTab(t, scriptOn)
	openLive(other, tb.location())
	want(t, "the digest in another tab", other.attr("#view", "data-digest"), digest)
}

// After a tab has visited several pages and gone back to some, only one socket is open.
func TestOneSocket(t *testing.T) {
	t.Parallel()
	site := startSite(t, func() {})
	tb := newWindow(t, scriptOn)
	for n := range 7 {
		openLive(tb, at(site.base, fmt.Sprintf("k=%d&p=report", n)))
		if n%3 == 0 {
			tb.open(site.base + "/help")
			tb.back()
			tb.wait("html[data-live]")
		}
	}
	tb.step("counting sockets", func(ctx context.Context) error {
		return until(ctx, func() (string, error) {
			if n := site.sockets.Load(); n != 1 {
				return fmt.Sprintf("%d sockets are open", n), nil
			}
			return "", nil
		})
	})
}

// mortal is a server that a test kills, and starts again at its address with what is on
// the disk. It must be there before any tab: what a page still asks for at its end must
// find a server.
func mortal(t *testing.T) (base string, stop, again func()) {
	t.Helper()
	return mortalWith(t, "--data", t.TempDir())
}

func mortalWith(t *testing.T, storage ...string) (base string, stop, again func()) {
	t.Helper()
	bin, err := vizBinary()
	if err != nil {
		t.Fatal(err)
	}
	var running *exec.Cmd
	t.Cleanup(func() { kill(running) })
	serve := func(addr string) (base string) {
		running = exec.Command(bin, append([]string{"serve", "--addr", addr, "--trusted-proxy", "127.0.0.1"}, storage...)...)
		return startKilled(t, running)
	}
	base = serve("127.0.0.1:0")
	return base, func() { kill(running) }, func() { serve(strings.TrimPrefix(base, "http://")) }
}

// startKilled starts a viz that its test kills.
func startKilled(t *testing.T, cmd *exec.Cmd) (base string) {
	t.Helper()
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	defer time.AfterFunc(startTimeout, func() { out.Close() }).Stop()
	line := make([]byte, 200)
	n, err := out.Read(line)
	if err != nil {
		t.Fatalf("%s printed no address: %v", cmd, err)
	}
	return strings.TrimSuffix(printedAddress.FindString(string(line[:n])), "/")
}

// kill ends a process that may not have been started, or may have ended.
func kill(cmd *exec.Cmd) {
	if cmd != nil && cmd.Process != nil && cmd.ProcessState == nil {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	}
}

// If the browser blocks the scripts, a click on an event still takes the step.
func TestScriptBlocked(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	tb.allowConsole("ERR_BLOCKED_BY_CLIENT")
	tb.allowConsole("/static/app.")
	tb.allowConsole("/static/theme.")
	tb.step("blocking scripts", func(ctx context.Context) error {
		if _, err := chromedp.Call(ctx, network.Enable, network.EnableParams{}); err != nil {
			return err
		}
		_, err := chromedp.Call(ctx, network.SetBlockedURLs, network.SetBlockedURLsParams{
			URLPatterns: []*network.BlockPattern{{URLPattern: "*://*:*/static/*.js", Block: true}}})
		return err
	})
	tb.open(at(base, "k=14&p=report"))
	want(t, "whether the page is live", tb.exists("html[data-live]"), false)
	tb.click("#on-a2")
	want(t, "the address", tb.location(), at(base, "k=15&p=report"))
	want(t, "whether controls of the module are shown", eval[bool](tb, `!!document.getElementById("slider").offsetWidth`), false)
}

// Keys, events and the slider still work in a run of 1000 events. A fast drag of the slider skips the steps
// that it passes.
func TestLongRunLive(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	events := strings.TrimSuffix(strings.Repeat("p1.u1.", 500), ".")
	openLive(tb, at(base, "v=pause.on&e="+events+"&k=998"))
	tb.press(kb.ArrowRight)
	tb.wait(`#view[data-step="999"]`)
	tb.press(kb.ArrowRight)
	tb.wait(`#view[data-step="1000"]`)
	tb.click("#on-a1")
	tb.wait(`#view[data-step="1001"]`)
	tb.awaitsAddress(at(base, "v=pause.on&e="+events+".a1"))
	tb.press(kb.Home)
	tb.wait(`#view[data-step="0"]`)
	shown := eval[int](tb, `(() => { // a hand draws the slider along the whole run at once
		window.shown = 0;
		new MutationObserver(() => window.shown++).observe(document.getElementById("view"), {attributes: true, attributeFilter: ["data-step"]});
		const s = document.getElementById("slider");
		for (s.value = 0; +s.value < 1000; ) { s.value = +s.value + 1; s.dispatchEvent(new Event("input", {bubbles: true})); }
		return window.shown;
	})()`)
	tb.wait(`#view[data-step="1000"]`)
	shown += eval[int](tb, "window.shown")
	if shown > 10 {
		t.Errorf("%d steps were asked for on the way: the slider is to leave out what is passed", shown)
	}
}

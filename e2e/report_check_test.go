//go:build browser

package e2e_test

import (
	"context"
	"fmt"
	"log/slog"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"interleave/engine"
	"interleave/engine/statespace"
	"interleave/scenarios"
	"interleave/web"
)

// TestCheck follows a stored counterexample from the table of properties to its start, and steps it to the
// violation: with a script and without.
func TestCheck(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		base := common(t)
		tb := newTab(t, s)
		tb.open(base + "/s/hdds-17458?k=15&p=report")
		tb.click(`.sections a[href*="/check?back="]`)
		tb.wait("#rollout")
		tb.click("#details summary")
		says(t, tb, "#answer", "This case: patched")
		tb.click("#versions summary")
		says(t, tb, `.patch tr.here`, "Patched", "holds in 7,396 states", "can happen in 12 steps")
		tb.screenshot("check-" + map[scripting]string{scriptOn: "on", scriptOff: "off"}[s])
		if s == scriptOn {
			axe(t, tb)
		}
		tb.click(".answers td.x a") // the unpatched version, beside the patch
		tb.wait(`#view[data-step="0"]`)
		for n := 1; n <= 15; n++ {
			tb.click(`#go-forward`)
			tb.wait(fmt.Sprintf(`#view[data-step="%d"]`, n))
		}
		tb.wait(".verdict.bad")
		tb.open(base + "/s/hdds-17458/check")
		tb.click("#rollout tr:nth-child(3) td:last-child a")
		tb.wait(`#view[data-step="14"] .verdict.bad`)
	})
}

// A card leads to the table of failures, where a ✓ lists its searches and a ✕ plays its counterexample. The grid of all
// fixes is one click away, and works in the same way. On a phone only the grid scrolls sideways.
func TestGrid(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := newTab(t, s)
		for _, c := range []struct {
			table string
			width int
		}{{"#failure-table", 1280}, {"#failure-table", 390}, {"#grid-table", 1280}, {"#grid-table", 390}} {
			tb.size(c.width, 844)
			tb.open(common(t) + "/")
			tb.click("#hdds-16810 .to-check a")
			if c.table == "#grid-table" {
				tb.click("#grid > summary")
			}
			tb.click(c.table + " button")
			says(t, tb, "#failures .menu:popover-open", "Patched", "Default settings", "1,351 states")
			if s == scriptOn {
				axe(t, tb)
			}
			tb.press(kb.Escape)
			want(t, fmt.Sprint("the width of the page with ", c), eval[int](tb, "document.documentElement.scrollWidth"), c.width)
			tb.click(c.table + " .filled.x a")
			tb.wait(".verdict.bad")
		}
	})
}

// awaitText waits until an element says something: on the page as it changes,
// or on a page that loads itself again.
func awaitText(tb *tab, selector, part string) {
	tb.t.Helper()
	long := *tb
	long.timeout *= 2 // for a search of many setups
	long.step(fmt.Sprintf("wait until %s says %q", selector, part), func(ctx context.Context) error {
		return until(ctx, func() (string, error) {
			texts, err := script[[]string](ctx, "Array.from(document.querySelectorAll("+quote(selector)+"), "+readText+")")
			if err != nil || len(texts) > 0 && strings.Contains(strings.Join(strings.Fields(texts[0]), " "), part) {
				return "", err
			}
			return fmt.Sprintf("it says %q", texts), nil
		})
	})
}

// startScenarios serves scenarios in this process.
func startScenarios(t *testing.T, all []*engine.Scenario) (base string) {
	t.Helper()
	site := web.New(web.Config{Scenarios: all, Log: slog.New(slog.DiscardHandler)})
	server := httptest.NewServer(site)
	t.Cleanup(func() {
		if err := site.Shutdown(t.Context()); err != nil {
			t.Log(err) // the context of a test ends before its cleanups
		}
		server.Close()
	})
	return server.URL
}

// TestCancel cancels searches that would take long: what one has found so far is shown
// as that, unless all of it was known before.
func TestCancel(t *testing.T) {
	t.Parallel()
	gate := make(chan struct{})
	var once sync.Once
	open := func() { once.Do(func() { close(gate) }) }
	all := scenarios.All()
	all[0].VerdictsAreCurrent = true // as in viz; otherwise the page would wait for searches of the ticket's run
	build := all[0].Build
	all[0].Build = func(u engine.Setup) engine.Machine { return slowMachine{build(u), gate} }
	site := startScenarios(t, all)
	t.Cleanup(open)
	tb := newTab(t, scriptOn)
	const declared, own = "/s/hdds-17458/check", "/s/hdds-17458/check?v=om1.skip-marker.om2.wait"
	for _, at := range []string{own, declared} {
		search := "#answer button"
		tb.open(site + at)
		tb.wait("html[data-live]")
		if at == declared {
			search = "#versions header button"
			tb.click("#versions summary")
		}
		tb.click(search)
		awaitText(tb, "#answer", "Cancel")
		tb.click("#answer button")
	}
	open()
	tb.open(site + declared + "#answer")
	awaitText(tb, "#answer", "All 7,396 states were checked.")
	tb.open(site + own)
	awaitText(tb, "#answer", "There is no answer yet. The search was stopped")
}

// slowMachine begins its search when the gate opens.
type slowMachine struct {
	engine.Machine
	gate chan struct{}
}

func (m slowMachine) Space(s engine.State, l statespace.Limits) statespace.Space {
	<-m.gate
	return m.Machine.Space(s, l)
}

// TestShorten shortens a run without a script, or learns that none is shorter.
func TestShorten(t *testing.T) {
	t.Parallel()
	base := startSearching(t)
	off := newTab(t, scriptOff)
	off.open(base + "/s/hdds-17458?k=15&p=report")
	off.unfold("code")
	off.click("#code a[href*=shorten]")
	says(t, off, "main", "There is no shorter counterexample")
	off.open(base + "/s/hdds-17458?e=a1.a1.a2.s2.a1.s1.f1.f1.f1.e1.e1.e1.a1.a2.a2.a2")
	off.unfold("code")
	off.click("#code a[href*=shorten]")
	want(t, "the shortened schedule", off.attr("#view", "data-length"), "15")
}

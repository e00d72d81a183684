//go:build browser

package e2e_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"interleave/engine"
	"interleave/scenarios"
)

// sheets are what papers leave for text, in CSS pixels: their size less the
// margins of the style sheet. Letter is wider than A4.
var sheets = []struct {
	name          string
	width, height int
}{{"A4", 703, 1024}, {"A4 across", 1032, 695}}

// TestPrintSearching prints a check page while it searches.
func TestPrintSearching(t *testing.T) {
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
	tb.open(site + "/s/hdds-17458/check?v=om1.skip-marker.om2.wait")
	tb.wait("html[data-live]")
	tb.click("#answer button")
	awaitText(tb, "#answer", "is being checked.")
	tb.onPaper("searching")
	says(t, tb, "#answer", "is being checked.")
}

// onPaper checks the page on each sheet, and leaves the tab as it was.
func (tb *tab) onPaper(name string) {
	tb.t.Helper()
	defer tb.size(1280, 900)
	defer tb.see("", "prefers-color-scheme", "light")
	for _, s := range sheets {
		tb.size(s.width, s.height)
		tb.see("print", "prefers-color-scheme", "dark")
		for _, wrong := range eval[[]string](tb, unprinted) {
			tb.t.Errorf("%s on %s: %s", tb.location(), s.name, wrong)
		}
	}
	tb.pdf(name)
}

// pdf writes the page as it is printed to NAME.pdf in the folder that VIZ_SHOTS
// names. Without VIZ_SHOTS it does nothing.
func (tb *tab) pdf(name string) {
	tb.t.Helper()
	dir := os.Getenv("VIZ_SHOTS")
	if dir == "" {
		return
	}
	tb.step("pdf "+name, func(ctx context.Context) error {
		yes := true
		pdf, err := chromedp.Call(ctx, page.PrintToPDF, page.PrintToPDFParams{PreferCSSPageSize: &yes, PaperWidth: 8.27, PaperHeight: 11.69})
		if err != nil {
			return err
		}
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return err
		}
		return os.WriteFile(filepath.Join(dir, strings.ReplaceAll(fmt.Sprintf("print-%s.pdf", name), " ", "-")), pdf.Data, 0o644)
	})
}

// unprinted says what of a page is not on its paper, or does not belong there.
const unprinted = `(() => {
	const wrong = new Set(), wide = document.documentElement.clientWidth, smallest = 6.5 * 4 / 3;
	const shown = e => e.checkVisibility({visibilityProperty: true, opacityProperty: true}) && !e.closest(".sr, svg, noscript");
	const name = e => e.tagName.toLowerCase() + (e.id && "#" + e.id) + [...e.classList].map(c => "." + c).join("") +
		" \"" + e.textContent.trim().slice(0, 40) + "\"";
	for (const e of document.body.querySelectorAll("*")) {
		const style = getComputedStyle(e);
		if (!shown(e)) continue;
		if (/fixed|sticky/.test(style.position)) wrong.add("stays in view: " + name(e));
		if (e.matches("input, select, textarea, [popover]:not(#legend), .btn:not([popovertarget=setup], .choice)")) wrong.add("a control: " + name(e));
		if (e.matches("details:not([open])")) for (const c of e.children) {
			if (!c.matches("summary, .other-orders") && !(shown(c) && c.offsetHeight)) wrong.add("folded: " + name(e));
		}
		if (style.overflowX !== "visible" || style.overflowY !== "visible") {
			const overflows = e.scrollWidth > e.clientWidth + 1 && e.clientWidth || e.scrollHeight > e.clientHeight + 1 && e.clientHeight;
			if (overflows) wrong.add("cuts what is in it: " + name(e));
		}
		for (const n of e.childNodes) {
			if (n.nodeType !== Node.TEXT_NODE || !n.data.trim()) continue;
			if (parseFloat(style.fontSize) < smallest) wrong.add("too small: " + name(e));
			const range = document.createRange();
			range.selectNodeContents(n);
			const cell = e.closest(".slot, td, th")?.getBoundingClientRect();
			for (const r of range.getClientRects()) {
				if (r.left < -1 || r.right > wide + 1) wrong.add("beside the sheet: " + name(e));
				else if (cell && (r.left < cell.left - 1.5 || r.right > cell.right + 1.5)) wrong.add("beside its cell: " + name(e));
			}
		}
	}
	for (const e of document.querySelectorAll(".mx .slot, .mx thead th, .board tbody td, .ledger thead th, .patch td, .verdict, .top h1 .ttl, .tale, .choice, .says, .verdict .counter .quietlink, .passed .quietlink"))
		if (!e.closest("[popover], .phone, .solutions:not([open])") && !(shown(e) && e.getClientRects().length))
			wrong.add("not there: " + name(e));
	const [r, g, b] = getComputedStyle(document.body).color.match(/\d+/g);
	if (+r + +g + +b > 200) wrong.add("light text");
	const scroll = document.documentElement.scrollWidth;
	if (scroll > wide) wrong.add("the page is " + (scroll - wide) + " pixels too wide");
	return [...wrong].slice(0, 12);
})()`

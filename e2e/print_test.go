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

// TestPrint: whatever a page shows is on its paper, whoever prints it, with dark
// colours on the screen or light ones.
func TestPrint(t *testing.T) {
	needsLong(t)
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOff)
	tb.allowConsole("400")
	tb.allowConsole("404")
	told, _ := makeShort(tb, base+"/s/hdds-17458?k=15&p=report&e="+strings.TrimSuffix(strings.Repeat("a1.s1.f1.e1.", 20), "."), strings.Repeat("wide", 25), strings.Repeat("n", 900))
	paths := []struct{ name, path string }{
		{"home", "/"},
		{"help", "/help"},
		{"check", "/s/hdds-17458/check"},
		{"why", "/s/hdds-17458/why?k=15&p=report"},
		{"shorten", "/s/hdds-17458/shorten?k=15&p=report"},
		{"short", told},
		{"made", told + "/made"},
		{"nowhere", "/" + strings.Repeat("nowhere", 40)},
		{"unknown", "/s/hdds-17458?e=a1.zz9.a2"},
		{"start", "/s/hdds-17458"},
		{"broken", "/s/hdds-17458?k=15&p=report"},
		{"brackets", "/s/hdds-16810?k=12&p=report"},
		{"three", "/s/hdds-17458?v=om1.wait.om3-ids.db.oms.3.log.loop.entry5.other-bucket.pause.on.reader.on.crash.on.leader-change.on.install.on&e=a1.a2.a3.s1.f1.cx2"},
		{"long", "/s/hdds-17458?e=" + strings.TrimSuffix(strings.Repeat("a1.s1.f1.e1.", 60), ".") + "&k=100"},
		{"branches", "/s/hdds-17458?e=a1.a1.a1.s1.f1.a2&k=3&b=3.a2.a2.5.e1"},
		{"two", "/s/hdds-17458?k=15&w=patched&p=report"},
		{"two with matrices", "/s/hdds-16810?k=12&w=patched&p=report"},
		{"two of three", "/s/hdds-16832?k=52&w=a.add-always&p=report"},
		{"differences", "/s/hdds-17458?k=15&w=patched&p=report&x=diff"},
		{"diagram", "/s/hdds-17579?k=23&p=report&x=diagram"},
		{"about", "/s/hdds-17458/about"},
		{"about another", "/s/hdds-16804/about"},
		{"handout", "/s/hdds-17458/walk"},
		{"handout of another", "/s/hdds-16810/walk"},
		{"chapter", "/s/hdds-17458/walk/is-back"},
		{"question", "/s/hdds-17458/walk/after-wait"},
		{"revealed", "/s/hdds-17458/walk/after-wait?answer=shown"},
	}
	for _, s := range scenarios.All() {
		paths = append(paths, struct{ name, path string }{s.ID, "/s/" + s.ID + "?p=report"})
	}
	for _, p := range paths {
		t.Run(p.name, func(t *testing.T) {
			tb := tb.of(t)
			tb.open(base + p.path)
			if p.name == "broken" {
				tb.click("[popovertarget=share]") // and left open
			}
			tb.onPaper(p.name)
			if p.name != "nowhere" && p.name != "made" {
				path, _, _ := strings.Cut(strings.TrimSuffix(tb.location(), "/"), "?")
				if foot := tb.text(".paper"); !strings.HasPrefix(foot, strings.TrimSuffix(path, "/why")) {
					t.Errorf("the address at the foot is %s", foot)
				}
			}
		})
	}
	t.Run("searched", func(t *testing.T) {
		tb := tb.of(t)
		awaitMatrix(tb, base)
		tb.onPaper("searched")
	})
}

// TestPrintSearching prints a check page while it searches.
func TestPrintSearching(t *testing.T) {
	t.Parallel()
	gate := make(chan struct{})
	var once sync.Once
	open := func() { once.Do(func() { close(gate) }) }
	all := scenarios.All()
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

// of is the tab in a test within the test that has opened it.
func (tb *tab) of(t testing.TB) *tab {
	c := *tb
	c.t = t
	return &c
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
	const name = e => e.tagName.toLowerCase() + (e.id && "#" + e.id) + [...e.classList].map(c => "." + c).join("") + " \"" + e.textContent.trim().slice(0, 40) + "\"";
	for (const e of document.body.querySelectorAll("*")) {
		const style = getComputedStyle(e);
		if (!shown(e)) continue;
		if (/fixed|sticky/.test(style.position)) wrong.add("stays in view: " + name(e));
		if (e.matches("input, select, textarea, [popover]:not(#legend), .btn:not([popovertarget=setup])")) wrong.add("a control: " + name(e));
		if (e.matches("details:not([open])")) for (const c of e.children) if (!c.matches("summary, .other-orders") && !(shown(c) && c.offsetHeight)) wrong.add("folded: " + name(e));
		if (style.overflowX !== "visible" || style.overflowY !== "visible")
			if (e.scrollWidth > e.clientWidth + 1 && e.clientWidth || e.scrollHeight > e.clientHeight + 1 && e.clientHeight) wrong.add("cuts what is in it: " + name(e));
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
		if (!e.closest("[popover], .phone") && !(shown(e) && e.getClientRects().length)) wrong.add("not there: " + name(e));
	const [r, g, b] = getComputedStyle(document.body).color.match(/\d+/g);
	if (+r + +g + +b > 200) wrong.add("light text");
	const scroll = document.documentElement.scrollWidth;
	if (scroll > wide) wrong.add("the page is " + (scroll - wide) + " pixels too wide");
	return [...wrong].slice(0, 12);
})()`

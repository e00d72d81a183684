//go:build browser

package e2e_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// every page that there is, as it looks at several places.
var everyPage = []struct{ name, path string }{
	{"home", "/"},
	{"start", "/s/hdds-17458"},
	{"broken", "/s/hdds-17458?k=15&p=report"},
	{"three", "/s/hdds-17458?v=om1.wait.om3-ids.db.oms.3.log.loop.entry5.other-bucket.pause.on.reader.on.crash.on.leader-change.on.install.on&e=a1.a2.a3.s1.f1.cx2"},
	{"missed", "/s/hdds-17458?e=f1.a1.cx1.a1&k=1"},
	{"long", "/s/hdds-17458?e=" + strings.TrimSuffix(strings.Repeat("a1.s1.f1.e1.", 60), ".") + "&k=100"},
	{"brackets", "/s/hdds-16810?k=12&p=report"},
	{"branches, and a name that is followed", "/s/hdds-17458?e=a1.a1.a1.s1.f1.a2&k=3&b=3.a2.a2.5.e1&x=key.s1"},
	{"pair", "/s/hdds-16810?k=12&w=patched&p=report"},
	{"wide", "/s/hdds-16804?p=report"},
	{"check", "/s/hdds-17458/check"},
	{"about", "/s/hdds-17458/about"},
	{"chapter", "/s/hdds-17458/walk/purge"},
	{"experiment", "/s/hdds-17458/walk/fixes?answer=trustearly"},
	{"handout", "/s/hdds-17458/walk"},
	{"lessons", "/lessons"},
	{"help", "/help"},
	{"import", "/import"},
	{"match", "/s/hdds-17458/match"},
	{"unknown", "/s/hdds-17458?e=a1.zz9.a2"},
	{"nowhere", "/nowhere"},
}

// These are pages of everyPage, one of each kind: kinds that differ on a phone, and kinds that have
// other colours.
var (
	onPhones = []string{"home", "broken", "pair", "check", "about", "chapter", "lessons"}
	atNight  = append(onPhones, "missed", "handout", "help", "import", "match", "nowhere")
)

// Every page fits each window size without scrolling sideways, and passes axe's accessibility checks. Some are
// also checked on a phone and in dark colours. A step page keeps its verdict, Back and Next in view.
func TestEveryPage(t *testing.T) {
	t.Parallel()
	base := common(t)
	for _, p := range everyPage {
		t.Run(p.name, func(t *testing.T) {
			t.Parallel()
			tb := newTab(t, scriptOn)
			tb.allowConsole("400")
			tb.allowConsole("404")
			tb.size(1440, 900)
			tb.open(base + p.path)
			steps := tb.exists("#view[data-step]")
			fits(t, tb, p.path, func(width int) {
				tb.screenshot(fmt.Sprintf("%s-%d-light", p.name, width))
				if steps && slices.Contains([]int{1440, 1280, 1000, 390}, width) {
					inView(t, tb)
					stays(t, tb)
				}
				if width == 1440 || width == 390 && slices.Contains(onPhones, p.name) {
					axe(t, tb)
				}
				if width == 1440 && slices.Contains(atNight, p.name) {
					tb.dark(true)
					tb.screenshot(p.name + "-dark")
					axe(t, tb, "color-contrast")
					tb.dark(false)
				}
			})
			spokenSigns(t, tb, p.path)
			touched(t, tb, p.path)
		})
	}
}

// inView checks what must never scroll away.
func inView(t *testing.T, tb *tab) {
	t.Helper()
	const selectors = `[":is(.verdict, #chapter)", "#go-back, #turn-previous", ":is(#go-forward, .tale .choice, #turn-next)"]`
	hidden := eval[string](tb, selectors+`.filter(s =>
		![...document.querySelectorAll(s)].some(e => {
			const r = e.getBoundingClientRect();
			return r.width > 0 && r.top >= 0 && r.bottom <= innerHeight && r.left >= 0 && r.right <= innerWidth;
		})).join("; ")`)
	if hidden != "" {
		t.Errorf("at %s these are out of view: %s", tb.location(), hidden)
	}
}

// stays checks that the way back and forward is in view wherever somebody has scrolled to.
func stays(t *testing.T, tb *tab) {
	t.Helper()
	gone := eval[bool](tb, `(() => {
		const all = [document.scrollingElement, ...document.querySelectorAll(".panes, .mid, .telling")];
		for (const e of all) e.scrollTop = e.scrollHeight;
		const seen = [...document.querySelectorAll(":is(.time, .turns) :is([aria-label='back one step'], #go-forward, #turn-next)")].some(e => {
			const r = e.getBoundingClientRect();
			return r.width > 0 && r.top >= 0 && r.bottom <= innerHeight;
		});
		for (const e of all) e.scrollTop = 0;
		return !seen;
	})()`)
	if gone {
		t.Errorf("at %s the controls scroll out of view", tb.location())
	}
}

// small are controls that are too small to be touched: those that stand by themselves,
// and not in a sentence. The diagram and the bar trade size for room, and axe holds them to 24 pixels.
const small = `[...document.querySelectorAll("a[href], button, select, input:not([type=hidden]), summary, label.tick")].filter((e) => {
	const r = e.getBoundingClientRect();
	return e.checkVisibility() && r.width > 0 && r.height < 43.5 && !e.closest(".sr, .skips, .stage, .bar.frame, .timeline, p, li li, dd, td, thead th, .verdict, .ending, .notices, caption, .lk, h1, h2, h3, .claims, .passed") && !e.matches(".term, input[type=checkbox], input[type=radio]");
})
	.map((e) => (e.className || e.tagName) + " " + e.textContent.trim().slice(0, 20) + " " + Math.round(e.getBoundingClientRect().height))
	.join("; ")`

// touched holds that on a phone a page that is open fits its width, that what is pressed
// is large enough to be touched, and that a step page says its step on the first screen
// and leads to the other pages.
func touched(t *testing.T, tb *tab, path string) {
	t.Helper()
	tb.touch()
	tb.size(390, 664)
	tb.screenshot("phone-" + strings.NewReplacer("/", "-", "?", "-").Replace(path)[:min(len(path), 40)])
	if found := eval[string](tb, tooWide); found != "" {
		t.Errorf("%.120s, touched: the page is too wide by %s", path, found)
	}
	if found := eval[string](tb, `document.getElementById("presets")?.showPopover(); `+small); found != "" {
		t.Errorf("%.120s: too small to be touched: %s", path, found)
	}
	if !tb.exists("#view[data-step]:not([data-chapter])") {
		return
	}
	eval[any](tb, `document.getElementById("presets").hidePopover()`)
	position := ".time .pos"
	if tb.exists("#pane-diagram:checked") {
		position = ".pane-tabs > span"
	}
	says(t, tb, position, "Step "+tb.attr("#view", "data-step"))
	if !eval[bool](tb, `(r => r.width > 0 && r.bottom <= innerHeight)(document.querySelector(`+quote(position)+`).getBoundingClientRect())`) {
		t.Errorf("%.120s: the step is not on the first screen", path)
	}
	tb.click(":is(.bar,.top) [popovertarget=more]")
	tb.wait("#more:popover-open")
	for _, lead := range []string{"/walk/", "/about", "/check"} {
		if !eval[bool](tb, fmt.Sprintf(`[...document.querySelectorAll("#more a")].some((a) => a.checkVisibility() && a.pathname.includes(%q))`, lead)) {
			t.Errorf("%.120s: no way to %s", path, lead)
		}
	}
}

// bare are signs that somebody who hears the page gets without a word.
const bare = `(() => {
	const out = new Set(), sign = /[✕▲✓‖▸○≠→−●◆□◂]|^[=+·?]$/;
	for (const w = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT); w.nextNode();) {
		const e = w.currentNode.parentElement, text = w.currentNode.textContent.trim();
		if (!sign.test(text) || !e.checkVisibility() || e.closest("[aria-hidden=true], [aria-label], .marks, kbd, code, pre, svg, .legend, .key, .together, script, .paper") ) continue;
		const isPartOfSentence = /[a-zA-Z]{3}.*[→−+=]|^[^✕▲✓‖▸○≠●◆□]*$/.test(text) && /[a-zA-Z]{3}/.test(text) && !/^[✕▲✓‖▸○≠●◆□]/.test(text);
		if (isPartOfSentence) continue;
		out.add(text.slice(0, 30) + " (in " + e.tagName + "." + e.className + ")");
	}
	return [...out].join("; ");
})()`

// spokenSigns holds that whatever a page that is open shows by a sign is said by a word.
func spokenSigns(t *testing.T, tb *tab, path string) {
	t.Helper()
	if found := eval[string](tb, bare); found != "" {
		t.Errorf("%.120s: signs without a word: %s", path, found)
	}
}

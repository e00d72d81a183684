//go:build browser

package e2e_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"interleave/e2e/sweep"
	"interleave/scenarios"
)

// covered lists the selectors that match nothing visible, and the elements that are cut off or covered.
func covered(tb *tab, selectors ...string) []string {
	var all []string
	for _, selector := range selectors {
		all = append(all, eval[[]string](tb, `(() => {
			const shown = [...document.querySelectorAll(`+quote(selector)+`)]
				.filter((e) => e.checkVisibility() && e.getBoundingClientRect().height > 1.5);
			return shown.length ? shown.filter((e) => {
				const r = e.getBoundingClientRect(), pane = e.closest(".step-rows, .beats, .tab>div, .ending, .verdict>div, .verdict, .mid, .telling, .turns, .time, .story-line, .side") ?? e;
				const corners = [[r.left + 3, r.top + 3], [r.right - 3, r.bottom - 3]];
				return !corners.every(([x, y]) => pane.contains(document.elementFromPoint(x, y)));
			}).map((e) => e.className + " " + e.textContent.trim().slice(0, 40)) : ["no " + `+quote(selector)+`];
		})()`)...)
	}
	return all
}

func wantInSight(t *testing.T, tb *tab, selectors ...string) {
	t.Helper()
	if hidden := covered(tb, selectors...); len(hidden) > 0 {
		t.Errorf("%s at %s: out of sight are %q", tb.location(), eval[string](tb, `innerWidth + "×" + innerHeight`), hidden)
	}
}

// scrolled lists those of a selector's boxes whose content is larger than they are.
func scrolled(tb *tab, selector string) string {
	return eval[string](tb, `[...document.querySelectorAll(`+quote(selector)+`)]
		.filter((e) => e.scrollHeight > e.clientHeight + 1 || e.scrollWidth > e.clientWidth + 1)
		.map((e) => e.tagName + "." + e.className).join()`)
}

// openFailure opens the report's run at its failure, where the menu of runs leads.
func openFailure(tb *tab, base, id string) {
	tb.open(base + "/s/" + id)
	tb.open(base + tb.attr("#presets a", "href"))
}

// TestWindowHoldsTheFailure checks on two laptops that each report shows its failure, the nodes with
// their buttons, the timeline, both outcomes and the why, without scrolling and without a script.
func TestWindowHoldsTheFailure(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	for _, s := range scenarios.All() {
		openFailure(tb, base, s.ID)
		for _, size := range [][2]int{{1366, 650}, {1280, 720}, {1440, 780}} {
			tb.size(size[0], size[1])
			wantInSight(t, tb, ".verdict h1", "#verdict", ".stage :is(.name, .event-slot>.event, .node-menu)", ".stage :is(.harm, .cause).badged",
				"#go-back", "#go-forward", ".time .lines", "#ending-first", "#ending-second", "[data-topic=cause]")
			want(t, "what scrolls in "+s.ID, scrolled(tb, "html, .mid, .verdict>div, .endings, .ending"), "")
		}
		tb.size(1440, 900)
		want(t, "what scrolls in a large window in "+s.ID, scrolled(tb, ".mid"), "")
	}
}

// TestWindowHoldsBothVersions checks that two runs fit a laptop's window, with the panel closed.
func TestWindowHoldsBothVersions(t *testing.T) { testWindowHoldsBothVersions(t, sweep.Sample) }

func testWindowHoldsBothVersions(t *testing.T, cases sweep.Portion) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	for _, s := range sweep.Cases(cases, scenarios.All()) {
		tb.size(1440, 780)
		openFailure(tb, base, s.ID)
		tb.click("#side-by-side")
		want(t, "whether the panel is open", visible(tb, "#side"), false)
		wantInSight(t, tb, ".pair h2", ".pair .stage", "#side-by-side", ".time .lines")
		want(t, "what scrolls in "+s.ID, scrolled(tb, "html, .verdict>div"), "")
		tb.size(1366, 650)
		wantInSight(t, tb, ".pair h2", ".pair :is(.column .place, .badged)")
	}
}

func panelWidth(tb *tab) int { return eval[int](tb, `document.getElementById("side").offsetWidth`) }

func TestPanelOfAFileWidens(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := openFile(t, s, "commit-shipped.out")
		tb.size(1366, 650)
		usual := panelWidth(tb)
		tb.click("[for=side-wide]")
		if wide := panelWidth(tb); wide < usual*3/2 {
			t.Errorf("the panel has grown from %d to only %d pixels", usual, wide)
		}
	})
}

// TestPanel closes the panel and changes its tab. With a script, a step keeps all that.
func TestPanel(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := newTab(t, s)
		tb.size(1366, 650)
		tb.open(at(common(t), "k=15&p=report"))
		settled(tb, s)
		tb.unfold("log")
		wantInSight(t, tb, ".logged .new")
		tb.click("[for=side-open]")
		want(t, "the width of the closed panel", panelWidth(tb), 0)
		if s == scriptOff {
			return
		}
		tb.click("#go-forward")
		tb.wait("#view[data-step='16'] #log[open]")
		want(t, "the width after a step", panelWidth(tb), 0)
		tb.click("#go-back")
		tb.click(".verdict a.opens")
		tb.wait("#why[open]>summary:focus")
		tb.click("#why>summary")
		wantInSight(t, tb, "[data-topic=cause]")
		tb.press("f")
		want(t, "the width while presenting", panelWidth(tb), 0)
	})
}

// TestPanelUnderTheDiagram checks a tablet, on which Back and Next stay while the rest scrolls.
func TestPanelUnderTheDiagram(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(820, 700)
	openLive(tb, at(common(t), "k=15&p=report"))
	const isUnderDiagram = `side.getBoundingClientRect().top >= board.getBoundingClientRect().bottom`
	want(t, "whether the panel is under the diagram", eval[bool](tb, isUnderDiagram), true)
	tb.click(".verdict a.opens")
	wantInSight(t, tb, "#verdict", "[data-topic=cause]", "#go-forward")
}

// showsCurrentRow reports whether the page is idle, and its list of steps has scrolled to the current one.
const showsCurrentRow = `(() => {
	const list = document.querySelector("[open] .step-rows"), box = list.getBoundingClientRect();
	const row = list.querySelector("[aria-current]")?.getBoundingClientRect();
	return !document.documentElement.dataset.busy && !!row && row.top >= box.top - 1 && row.bottom <= box.bottom + 1;
})()`

// TestCurrentStepInSight goes to both ends of two lists that are too long for the panel.
func TestCurrentStepInSight(t *testing.T) {
	t.Parallel()
	model := newTab(t, scriptOn)
	file := openFile(t, scriptOn, "commit-shipped.out")
	openLive(model, common(t)+"/s/hdds-16832?p=report")
	model.showAllSteps()
	for _, tb := range []*tab{model, file} {
		tb.size(1366, 500)
		if scrolled(tb, ".step-rows") == "" {
			t.Fatalf("the list at %s does not scroll", tb.location())
		}
		for _, keys := range []string{kb.Home + kb.ArrowRight + kb.ArrowRight, kb.End} {
			tb.press(keys)
			tb.awaits("the current row", func() bool { return eval[bool](tb, showsCurrentRow) })
		}
	}
}

// TestClassFollowsTheTab has a teacher change the tab before and after a student joins. The student
// may choose another one, and sees their vote in words.
func TestClassFollowsTheTab(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, at(common(t), "k=14&p=report"))
	student := newTab(t, scriptOn)
	teacher.unfold("log")
	openLive(student, classroom)
	student.wait("#log[open]")
	teacher.unfold("still")
	student.wait("#still[open] .board")
	student.unfold("log")
	teacher.click("#go-back")
	student.wait("#view[data-step='13'] #log[open]")

	teacher.click("#vote")
	awaitText(student, "#verdict", voteQuestion)
	student.click("#on-a2")
	if words := student.text("#my-vote"); !strings.HasPrefix(words, "om2 applies entry 3") {
		t.Errorf("the vote is called %q, want it to begin with %q", words, "om2 applies entry 3")
	}
	teacher.unfold("log")
	awaitText(teacher, "#present-now", "1 of 1 has voted")
	student.screenshot("own-vote")
}

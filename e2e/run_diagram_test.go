//go:build browser

package e2e_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"interleave/scenarios"
)

// onScreen reports whether an element of a selector can be seen whole, above the timeline.
func onScreen(tb *tab, selector string) bool {
	return eval[bool](tb, fmt.Sprintf(`[...document.querySelectorAll(%s)].some((e) => {
		const r = e.getBoundingClientRect();
		return r.width > 0 && r.top >= 0 && r.right <= innerWidth && r.bottom <= document.querySelector(".time").getBoundingClientRect().top;
	})`, quote(selector)))
}

// TestFailureOnAPhone checks that the verdict, the failure's mark and a way to go on share the screen at each failure.
func TestFailureOnAPhone(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	tb.size(390, 844)
	for _, s := range scenarios.All() {
		openFailure(tb, base, s.ID)
		for _, selector := range []string{".verdict.bad h1", "#verdict", ".stage .harm.badged"} {
			if !onScreen(tb, selector) {
				t.Errorf("%s: %s is not on the screen", tb.location(), selector)
			}
		}
	}
}

// TestCauseOnAPhone checks that the first screen has the cause of the five main failures, with its word, and who leads.
func TestCauseOnAPhone(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	tb.size(390, 844)
	for id, leader := range map[string]string{"17458": "om1", "17579": "om2", "16832": "om2", "16804": "", "16810": ""} {
		openFailure(tb, base, "hdds-"+id)
		wantInSight(t, tb, ".stage .harm.badged", ".stage .cause.badged")
		if !onScreen(tb, ".cause-tag > i") {
			t.Errorf("%s: the cause lacks its word", id)
		}
		if leader != "" {
			want(t, "who leads in "+id, tb.text(".standing b"), leader)
			wantInSight(t, tb, ".standing")
		}
	}
}

// TestCountersHaveTheirOwnLines checks that the counters of a log end at their entries.
func TestCountersHaveTheirOwnLines(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOff)
	tb.open(common(t) + "/s/hdds-17579?k=23&p=report")
	const ends = `(log => [...log.querySelectorAll(".reach svg")].map((line) =>
		[...log.querySelectorAll(".thing")]
			.findIndex((e) => Math.abs(e.getBoundingClientRect().right - line.getBoundingClientRect().right) < 8) + 1
	).join())(document.querySelector(".entries [data-node=om2]"))`
	for _, width := range []int{1366, 820, 390} {
		tb.size(width, 900)
		want(t, fmt.Sprint("the entries at which the counters end at ", width), eval[string](tb, ends), "4,1,1")
	}
}

// TestEntryFillsWithoutAHole checks that a changing entry of a log is painted over, and never clipped.
func TestEntryFillsWithoutAHole(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.motion(true)
	openLive(tb, at(common(t), "k=0&p=report"))
	eval[int](tb, `(window.animated = [], Element.prototype.animate = function (frames) { if (this.matches(".entries :not(.shelf *)")) animated.push(...Object.keys(frames)); return new Animation(); }, 0)`)
	tb.press(kb.ArrowRight)
	tb.wait("#view[data-step='1']")
	want(t, "what is animated in the log", eval[string](tb, `animated.join()`), "boxShadow")
}

// TestPatchSwitch flips the switch of one OM, and lets the run converge.
func TestPatchSwitch(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		base := common(t)
		tb := newTab(t, s)
		tb.size(1280, 720)
		tb.open(at(base, "k=15&p=report"))
		settled(tb, s)
		says(t, tb, "[data-node=om2] .cause", "delete marker")
		says(t, tb, "[data-node=om2] .harm", "CONTAINS_SNAPSHOT")
		tb.click("#patch-om2[role=switch][aria-checked=false]")
		tb.awaitsAddress(at(base, "v=om2.wait&k=15&p=report"))
		tb.wait("#patch-om2[aria-checked=true]")
		tb.wait("#mark-effect[data-step='15']")
		want(t, "whether anything is marked", tb.exists(".stage :is(.harm,.cause), .band .broken"), false)
		says(t, tb, "[data-node=om2] .patch.badged", "waits for 2 flushes", "unpatched: CONTAINS_SNAPSHOT")
		tb.click("#mark-converged")
		says(t, tb, ".verdict.ok", "converged")
		tb.wait("[data-column=rocksdb].again .sign")
		tb.click("#ending-second")
		tb.wait("#patch-om1[aria-checked=true]")
		tb.click("#ending-first")
		tb.wait("#patch-om2[aria-checked=false]")
		tb.wait(".band .broken")
	})
}

// TestEventsOnNodes chooses an event and a fault on a node, and keeps the keyboard on that node.
func TestEventsOnNodes(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		base := common(t)
		tb := newTab(t, s)
		tb.open(at(base, "v=crash.on"))
		settled(tb, s)
		tb.click("[data-node=om2] .event-slot>.event")
		tb.awaitsAddress(at(base, "v=crash.on&e=a2"))
		tb.click("#events-om1-button")
		tb.click("#events-om1 .fault[data-event=cx1]")
		want(t, "what om1 says", tb.text(".node[data-node=om1].down .condition"), "crashed")
		if s == scriptOn {
			want(t, "the node that has the keyboard", eval[string](tb, `document.activeElement.closest(".node")?.dataset.node ?? ""`), "om1")
		}
	})
}

// TestTermExplainsItself checks that a term shows its definition when it is tapped.
func TestTermExplainsItself(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	tb.open(at(base, "k=15&p=report"))
	const term = "[data-node=om2] .cause dfn"
	shown := func() string {
		return eval[string](tb, `getComputedStyle(document.querySelector(`+quote(term)+`), "::after").content`)
	}
	want(t, "what is shown at first", shown(), "none")
	tb.click(term)
	if means := tb.attr(term, "aria-description"); means == "" || !strings.Contains(shown(), means[:20]) {
		t.Errorf("the term means %q and shows %q, want a meaning that is shown", means, shown())
	}
}

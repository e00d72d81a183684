//go:build browser

package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// TestPresentedChapterIsLarge measures a narrow table, a wide one and cards on a small projector.
func TestPresentedChapterIsLarge(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(1280, 720)
	for i, chapter := range []string{"hdds-17458/walk/purge", "hdds-16810/walk/d2-repairs", "hdds-16804/walk/unnoticed"} {
		openLive(tb, common(t)+"/s/"+chapter)
		if i == 0 {
			tb.press("f")
		}
		for selector, least := range map[string]float64{".mid :is(.column-sections,.tier)": 16, ".says": 22, ".turn .btn": 22} {
			if size := eval[float64](tb, `parseFloat(getComputedStyle(document.querySelector("`+selector+`")).fontSize)`); size < least {
				t.Errorf("%s: %s has %.1f px, want at least %.0f", chapter, selector, size, least)
			}
		}
		wantInSight(t, tb, ".mid .stage", ".tale", ".turn", ".turns")
	}
	openLive(tb, common(t)+"/s/hdds-17458/walk/fixes?answer=trustearly")
	wantInSight(t, tb, ".mid .stage", ".trial")
}

// TestPresentKeepsItsArrangement checks that the text stays where it is, under one title.
func TestPresentKeepsItsArrangement(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(1280, 720)
	first := map[string]string{}
	wantUnmoved := func(selector string) {
		box := eval[string](tb, `JSON.stringify(document.querySelector(`+quote(selector)+`).getBoundingClientRect(), ["x", "y", "width"])`)
		if first[selector] == "" {
			first[selector] = box
		}
		want(t, selector+" in "+tb.location(), box, first[selector])
	}
	eachScreen(t, tb, "hdds-16810", func() {
		if !tb.exists("html[data-present]") {
			tb.press("f")
		}
		wantUnmoved(".telling")
		wantInSight(t, tb, ".happened", ".says", ".mid .stage")
		want(t, "the clip of the second title", eval[string](tb, `getComputedStyle(document.getElementById("chapter")).clipPath`), "inset(50%)")
		if tb.exists(".telling > .pseudocode") {
			tb.press(kb.PageDown)
			wantReadable(t, tb, ".pseudocode code")
			if tb.exists("#instruction") {
				wantReadable(t, tb, "#instruction")
			}
		}
	})
}

// TestPresentedSummary goes with a remote control through the slides of a summary, to the task and back.
func TestPresentedSummary(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(1366, 650)
	summary := common(t) + "/s/hdds-17579/walk/in-short"
	openLive(tb, summary)
	tb.press("f")
	for _, part := range []string{".says", "#elsewhere:not([open])", "#elsewhere[open] p"} {
		wantReadable(t, tb, part)
		tb.press(kb.PageDown)
	}
	tb.wait(".posed")
	tb.press(kb.PageUp)
	tb.awaitsAddress(summary)
}

// TestPageUpRetracesTheSlides goes back over a chapter that has code before and after its move.
func TestPageUpRetracesTheSlides(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	walkthrough := common(t) + "/s/etcd-13766/walk/"
	openLive(tb, walkthrough+"summary")
	tb.press("f")
	for _, chapter := range []string{"locked?answer=shown", "locked"} {
		for _, slide := range []string{"second", "first"} {
			tb.press(kb.PageUp)
			tb.awaitsAddress(walkthrough + chapter)
			tb.wait("html[data-slide=" + slide + "]")
		}
	}
}

// TestPresentedClass checks that leaving the join screen skips no chapter, and that strips cover no row.
func TestPresentedClass(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(1366, 650)
	tb.open(common(t) + "/teach")
	tb.click(`.teach button[value*="hdds-17579"]`)
	tb.wait("html[data-live]")
	first := tb.attr("#view", "data-chapter")
	for _, key := range []string{"f", "j", kb.PageDown} {
		tb.press(key)
	}
	tb.wait("html:not([data-busy]):not(:has(#invite:popover-open))")
	want(t, "the chapter after the join screen", tb.attr("#view", "data-chapter"), first)
	tb.click("#schedule")
	tb.click(`#chapters [href$="in-short"]`)
	tb.wait("#view[data-chapter=in-short]")
	tb.press("f")
	tb.click("#look")
	tb.click("#move-event")
	tb.wait(".has-strips")
	tb.press("f")
	tb.wait(".has-strips")
	wantInSight(t, tb, ".stage .thing", "#vote", "#unpresent")
}

// wantReadable checks that a part of a chapter is in sight, and large enough for a projector.
func wantReadable(t *testing.T, tb *tab, selector string) {
	t.Helper()
	const least = 17 // pixels
	wantInSight(t, tb, selector)
	if size := eval[float64](tb, `parseFloat(getComputedStyle(document.querySelector(`+quote(selector)+`)).fontSize)`); size < least {
		t.Errorf("%s: %s has %.1f px, want at least %d", tb.location(), selector, size, least)
	}
}

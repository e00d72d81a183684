//go:build browser

package e2e_test

import "testing"

// TestPresentedChapterIsLarge measures a narrow table, a wide one and cards on a small projector.
func TestPresentedChapterIsLarge(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(1280, 720)
	for i, chapter := range []string{"hdds-17458/walk/note", "hdds-17458/walk/om2-asked", "hdds-16804/walk/old-order"} {
		openLive(tb, common(t)+"/s/"+chapter)
		if i == 0 {
			tb.press("f")
		}
		for selector, least := range map[string]float64{".mid :is(.bands,.tier)": 16, ".says": 22, ".turn .btn": 22} {
			if size := eval[float64](tb, `parseFloat(getComputedStyle(document.querySelector("`+selector+`")).fontSize)`); size < least {
				t.Errorf("%s: %s has %.1f px, want at least %.0f", chapter, selector, size, least)
			}
		}
		wantInSight(t, tb, ".mid .stage", ".tale", ".turn", ".turns")
	}
	openLive(tb, common(t)+"/s/hdds-17458/walk/tidies-up") // its text speaks of the timeline
	wantInSight(t, tb, ".story-line")
}

// TestPresentKeepsItsArrangement checks that the text and the log stay where they are, under one title.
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
	eachScreen(t, tb, "hdds-17458", func() {
		if !tb.exists("html[data-present]") {
			tb.press("f")
		}
		wantUnmoved(".telling")
		wantInSight(t, tb, ".chapter-title", ".says", ".mid .stage")
		want(t, "the clip of the second title", eval[string](tb, `getComputedStyle(document.getElementById("chapter")).clipPath`), "inset(50%)")
		if tb.exists(".mid:not(.opening) > .stage") {
			wantInSight(t, tb, "[data-column=raft-log] .caption")
			if !tb.exists(".strip") { // one setup adds a client above the table
				wantUnmoved("[data-column=raft-log] .caption")
			}
		}
	})
}

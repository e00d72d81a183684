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

//go:build browser

package e2e_test

import (
	"fmt"
	"testing"
)

func TestUnfoldingLasts(t *testing.T) {
	t.Parallel()
	const isShown = `document.querySelector(".column.folded").offsetWidth > 0`
	tb := newTab(t, scriptOn)
	tb.size(1920, 950)
	openLive(tb, common(t)+"/s/hdds-16810?k=11&p=report")
	want(t, "whether a folded column is shown at first", eval[bool](tb, isShown), false)
	tb.click(".more-places > label")
	tb.click("#go-forward")
	awaitText(tb, ".time .pos", "12")
	want(t, "whether it is shown a step after unfolding", eval[bool](tb, isShown), true)
}

func TestLowWindowShrinksTheTimeline(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOff)
	tb.open(common(t) + "/s/hdds-16810?k=12&p=report")
	for _, c := range []struct{ width, height, most int }{{1093, 520, 60}, {1366, 560, 60}, {683, 650, 120}} {
		tb.size(c.width, c.height)
		wantInSight(t, tb, "#go-forward", ".time .band")
		if got := eval[int](tb, `document.querySelector(".time").offsetHeight`); got > c.most {
			t.Errorf("%+v: the timeline takes %d pixels, want at most %d", c, got, c.most)
		}
	}
	tb.size(1366, 650)
	wantInSight(t, tb, ".time .timeline-lane")
}

func TestIdentifiersAreNotTranslated(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOff)
	tb.open(common(t) + "/s/hdds-17458?k=15&p=report")
	for selector, translates := range map[string]bool{
		".stage .heads": false,
		".lane-titles":  false,
		".board td":     false,
		".logged li":    false,
		"code":          false,
		"#go-forward":   true,
	} {
		got := eval[bool](tb, fmt.Sprintf(`document.querySelector(%q).translate`, selector))
		want(t, "whether a browser translates "+selector, got, translates)
	}
}

func TestWatchIsOnTheFirstScreen(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOff)
	tb.open(common(t) + "/")
	for _, size := range [][2]int{{1366, 650}, {1440, 780}, {820, 1180}, {390, 844}} {
		tb.size(size[0], size[1])
		wantInSight(t, tb, ".hello .watch")
	}
}

func TestPartitionedLeaderHasSeparateBadges(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOff)
	tb.size(1440, 780)
	tb.open(common(t) + "/s/hdds-16832?v=cut.on&e=st1.bs2.r1-2.r1-2.c1.l2.cf1.cf2.cf2.bs3.r1-2.r1-3.r1-3.r1-3.c1.l2.l3.cf1.cf2.cf3.cf3.cf3.el2.r2-1.r2-3.c2.l1.l3.cf2.cf1.cf3.ct1.w2.w2.w2.w2.w2.r2-3.r2-3.r2-3.ct2")
	const gap = `document.querySelector(".cut-off .leads").getBoundingClientRect().top -
		document.querySelector(".condition:has(+ .leads)").getBoundingClientRect().bottom`
	if got := eval[float64](tb, gap); got < 2 {
		t.Errorf("the badges are %.1f pixels apart, want at least 2", got)
	}
}

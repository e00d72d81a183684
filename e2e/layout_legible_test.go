//go:build browser

package e2e_test

import (
	"fmt"
	"strings"
	"testing"
)

// lineMeasures declares functions that measure what is drawn, for the element that a selector finds.
const lineMeasures = `
	const style = (selector) => getComputedStyle(document.querySelector(selector));
	const red = (selector) => Number(style(selector).backgroundColor.match(/\d+/)[0]);
	const border = (selector) => parseFloat(style(selector).borderLeftWidth);
	// A mask cuts a dashed line out of the border, so the narrower of the two is seen.
	const maskedBorder = (selector) => {
		const stroke = style(selector).maskImage.match(/stroke-width='([\d.]+)'/)[1];
		return Math.min(border(selector), Number(stroke));
	};
	// An edge is the difference between the spreads of two shadows.
	const shadowEdge = (selector) => {
		const spreads = [...style(selector).boxShadow.matchAll(/([\d.]+)px(?:,|$)/g)];
		return spreads[1][1] - spreads[0][1];
	};
`

// A picture of Present that is shrunk to a quarter keeps only what is several pixels wide, or plainly darker.
func TestPresentReachesTheBackRow(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(1920, 1080)
	for i, c := range []struct {
		what    string
		link    string
		measure string
		least   float64
	}{
		{
			what:    "the edge of the highlight, in pixels",
			link:    "hdds-17458/walk/timing",
			measure: `shadowEdge(".place.front")`,
			least:   3,
		},
		{
			what:    "the fence of a partition, in pixels",
			link:    "hdds-16832?k=32&p=report",
			measure: `maskedBorder(".cut-off > .frame")`,
			least:   3,
		},
		{
			what:    "the line of a lost call, in pixels",
			link:    "hdds-16810?k=3&p=b",
			measure: `border(".wire.lost")`,
			least:   3,
		},
		{
			what:    "how much darker a crashed node is, of 255",
			link:    "hdds-16832/walk/nobody-can-write",
			measure: `red(".boxes .node:not(.halted)") - red(".halted > .frame")`,
			least:   25,
		},
	} {
		tb.open(common(t) + "/s/" + c.link)
		if i == 0 {
			tb.press("f") // the tab remembers it
		}
		tb.wait("html[data-present]")
		got := eval[float64](tb, "(() => {"+lineMeasures+"return "+c.measure+"})()")
		if got < c.least {
			t.Errorf("%s is %v at %s, want at least %v", c.what, got, c.link, c.least)
		}
	}
}

func TestCompareShowsBothRunningTasks(t *testing.T) {
	t.Parallel()
	const shownFailures = `[...document.querySelectorAll("[data-place=running] .harm")].filter((e) => e.checkVisibility()).length`
	tb := newTab(t, scriptOff)
	tb.open(common(t) + "/s/hdds-16804?w=requeue-two&p=term-in-key")
	tb.atEachSize([][2]int{{1440, 780}, {1366, 650}, {1280, 720}}, func(size [2]int) {
		want(t, fmt.Sprint("the tasks that run at once at ", size), eval[int](tb, shownFailures), 2)
	})
}

func TestPhoneKeepsTheWordsOfAStripWhole(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOff)
	tb.size(390, 844)
	tb.open(common(t) + "/s/hdds-16804/walk/timing?answer=oldwaiting")
	says(t, tb, ".outside", "LEADER")
	want(t, "the words that are cut", scrolled(tb, ".outside .thing > b"), "")
}

func TestPhonePointerQuotesOneValue(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(390, 560)
	openLive(tb, common(t)+cured17458)
	tb.wait("#offscreen")
	if got := tb.text("#offscreen"); !strings.HasSuffix(got, ": OK") {
		t.Errorf("the pointer says %q, want only the value OK", got)
	}
}

func TestCompareKeepsTheLabelsOfThreeCardsWhole(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOff)
	tb.open(common(t) + "/s/hdds-16804?v=datanodes.2&w=d1.requeue.d2.requeue.datanodes.2&p=lesson")
	// A text may be too long by less than a pixel, which scrollWidth rounds away.
	const cut = `[...document.querySelectorAll(".pair .tier :is(.caption, .thing > b, .thing > small)")].filter((e) => {
		const text = document.createRange();
		text.selectNodeContents(e);
		const room = e.getBoundingClientRect().width - 2 * parseFloat(getComputedStyle(e).paddingLeft);
		return e.checkVisibility() && text.getBoundingClientRect().width > room + 0.1;
	}).map((e) => e.innerText).join()`
	tb.atEachSize([][2]int{{1280, 800}, {1440, 780}, {1280, 720}}, func(size [2]int) {
		want(t, fmt.Sprint("the labels that are cut at ", size), eval[string](tb, cut), "")
		wantInSight(t, tb, ".pair .harm.badged")
	})
}

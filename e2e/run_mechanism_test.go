//go:build browser

package e2e_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// shownValues is the text of each cell, shelf, hint and remark in sight. It leaves out the tags and notes that only
// repeat a highlight.
const shownValues = `[...document.querySelectorAll(".stage .place")].map((place) => {
	const texts = [], walker = document.createTreeWalker(place, NodeFilter.SHOW_TEXT);
	while (walker.nextNode()) {
		const e = walker.currentNode.parentElement;
		if (e.checkVisibility() && !e.closest(".sr, .cause-tag, .edge, .averted")) texts.push(walker.currentNode.textContent);
	}
	return texts.join(" ");
}).join("\n")`

func TestEachStepChangesAVisibleValue(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(1440, 780)
	for _, run := range []string{"hdds-17458?k=0&p=report", "hdds-17458?k=0&p=patched", "hdds-16810?k=0&p=report"} {
		openLive(tb, common(t)+"/s/"+run)
		length := eval[int](tb, `+document.getElementById("view").dataset.drawn`)
		if length < 19 {
			t.Fatalf("%s has %d steps, want at least 19", run, length)
		}
		before := eval[string](tb, shownValues)
		for step := 1; step <= length; step++ {
			tb.click("#go-forward")
			now := eval[string](tb, shownValues)
			if now == before {
				t.Errorf("step %d of %s changes no visible value", step, run)
			}
			before = now
		}
	}
}

// The markup has each queue twice: on a shelf, and in the fold.
func TestEachWindowHasEachQueueOnce(t *testing.T) {
	t.Parallel()
	const replicas = 2
	const repeatedIDs = `["id", "data-id"].flatMap((name) => {
		const all = [...document.querySelectorAll("[" + name + "]")].map((e) => e.getAttribute(name));
		return all.filter((id, i) => all.indexOf(id) < i);
	}).join()`
	tb := newTab(t, scriptOff)
	tb.open(common(t) + "/s/hdds-17458?k=15&p=report")
	want(t, "the IDs that occur twice", eval[string](tb, repeatedIDs), "")
	countQueues := func() int {
		return eval[int](tb, `[...document.querySelectorAll("ul[aria-label='Double buffer']")].filter((e) => e.checkVisibility()).length`)
	}
	tb.size(390, 844)
	want(t, "the double buffers on a phone", countQueues(), 0)
	tb.click(".more-places label")
	tb.atEachSize([][2]int{{1440, 780}, {1366, 650}, {820, 1180}, {390, 844}}, func(size [2]int) {
		want(t, fmt.Sprint("the double buffers with an open fold at ", size), countQueues(), replicas)
	})
}

func TestOpenFoldTakesSpareHeightFirst(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	for size, fits := range map[[2]int]bool{{1440, 780}: true, {1366, 650}: false} {
		tb.size(size[0], size[1])
		tb.open(common(t) + "/s/hdds-16810?k=12&p=report")
		tb.click(".more-places label")
		want(t, fmt.Sprint("whether the open diagram fits at ", size), scrolled(tb, ".mid") == "", fits)
		wantInSight(t, tb, ".later .thing")
	}
}

func TestDuplicatePointsAtTheEqualTask(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOff)
	tb.open(common(t) + "/s/hdds-16804?k=55&p=report")
	ends := tb.texts(".thing:is(.trip-from, .trip-to) > b")
	isOtherContainer := func(text string) bool { return !strings.HasSuffix(text, "c11") }
	if len(ends) != 2 || slices.ContainsFunc(ends, isOtherContainer) {
		t.Errorf("the arrow joins %q, want the two commands for c11", ends)
	}
}

// recordSlides makes the page note each shelf onto which the purge slides. slides lists them.
const (
	recordSlides = `(window.slides = [], Element.prototype.animate = new Proxy(Element.prototype.animate, {apply(animate, e, args) {
		if (e.matches(".shelf .named") && args[0].translate) slides.push(e.closest("ul").getAttribute("aria-label"));
		return animate.apply(e, args);
	}}), "")`
	slides    = `slides.join(" → ")`
	purgesWay = "Double buffer → Flushing → To evict"
)

func TestPurgeSlidesFromShelfToShelf(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(1440, 780)
	tb.motion(true)
	openLive(tb, common(t)+"/s/hdds-17458?k=2&p=report")
	eval[string](tb, recordSlides)
	for range 5 {
		tb.click("#go-forward")
	}
	want(t, "the shelves onto which the purge slides", eval[string](tb, slides), purgesWay)
}

// A reader who turns motion off gets an arrow that stays.
func TestStillArrowFollowsPresent(t *testing.T) {
	t.Parallel()
	const startsAtItsCell = `((tail, cell) => Boolean(tail) && Math.abs(tail.x - cell.left - cell.width / 2) <= cell.width / 2)(
		document.querySelector(".trip-arrow .tail")?.getBoundingClientRect(), document.querySelector(".trip-from").getBoundingClientRect())`
	tb := newTab(t, scriptOn)
	tb.size(1920, 1080)
	tb.motion(false)
	openLive(tb, common(t)+"/s/hdds-17458?k=15&p=report")
	eval[bool](tb, `delete Element.prototype.requestFullscreen`) // as in a window that fills the screen already
	tb.awaits("the arrow", func() bool { return eval[bool](tb, startsAtItsCell) })
	tb.press("f")
	tb.wait("html[data-present]")
	tb.awaits("the arrow to start at its cell", func() bool { return eval[bool](tb, startsAtItsCell) })
}

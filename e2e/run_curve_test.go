//go:build browser

package e2e_test

import (
	"fmt"
	"slices"
	"testing"
)

// curveFaults lists the texts of a story's curve that leave its figure, or cover another text.
const curveFaults = `(() => {
	const figure = document.querySelector(".convergence").getBoundingClientRect();
	const texts = [...document.querySelectorAll(".convergence text")].map((e) => ({name: e.textContent, box: e.getBoundingClientRect()}));
	const leading = 3;
	const meet = (a, b) => a.left < b.right && b.left < a.right && a.top + leading < b.bottom && b.top + leading < a.bottom;
	const leaves = (a) => a.left < figure.left || a.right > figure.right || a.bottom > figure.bottom;
	return texts.filter((a) => leaves(a.box) || texts.some((b) => a !== b && meet(a.box, b.box))).map((a) => a.name).join("; ");
})()`

func TestCurveLeavesThePremiseAndThePatch(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOff)
	tb.open(common(t) + cured16832)
	for _, size := range [][2]int{{1920, 1080}, {1440, 780}, {1280, 720}, {1366, 650}} {
		tb.size(size[0], size[1])
		wantInSight(t, tb, ".purpose", ".convergence", `#why-panel [data-change="added"]`, `#why-panel [data-change="removed"]`)
		want(t, fmt.Sprint("the faulty texts of the curve at ", size), eval[string](tb, curveFaults), "")
		if size[1] >= 720 {
			want(t, fmt.Sprint("what scrolls at ", size), scrolled(tb, ".gist > .beats"), "")
		}
	}
}

func TestCurveGrowsInPlace(t *testing.T) {
	t.Parallel()
	const places = `[...document.querySelectorAll(".purpose, .convergence, .convergence .curve, .beats-head, .beats > li")]
		.filter((e) => e.checkVisibility()).map((e) => Math.round(e.getBoundingClientRect().top))`
	const length = `Math.round(document.querySelector(".convergence path.ink1")?.getBBox().width ?? 0)`
	tb := newTab(t, scriptOn)
	for _, size := range [][2]int{{1440, 780}, {1280, 720}} {
		tb.size(size[0], size[1])
		openLive(tb, common(t)+"/s/hdds-16832?v=a.add-always.b.add-always.c.add-always&k=6&p=report")
		first := eval[[]int](tb, places)
		var lengths []int
		for !tb.exists(".convergence .joined") {
			next := eval[string](tb, `document.getElementById("next-key-event").dataset.step`)
			tb.click("#next-key-event")
			tb.wait("#view[data-step='" + next + "']")
			if got := eval[[]int](tb, places); !slices.Equal(got, first) {
				t.Fatalf("at %v, step %s has the story's parts at %v, want %v", size, next, got, first)
			}
			lengths = append(lengths, eval[int](tb, length))
		}
		const leastLengths = 4
		if !slices.IsSorted(lengths) || len(slices.Compact(slices.Clone(lengths))) < leastLengths {
			t.Errorf("at %v the line has the lengths %v, want it to grow", size, lengths)
		}
	}
}

func TestShowMoreUnfoldsTheStory(t *testing.T) {
	t.Parallel()
	const hiddenRows = `[...document.querySelectorAll(".gist > .beats > li")].filter((e) => !e.checkVisibility()).length`
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := newTab(t, s)
		tb.open(common(t) + cured16832)
		settled(tb, s)
		for _, size := range [][2]int{{1440, 780}, {1280, 720}} {
			tb.size(size[0], size[1])
			label := eval[string](tb, `document.querySelector(".more-events").innerText.trim()`)
			want(t, fmt.Sprint("the switch at ", size), label, fmt.Sprintf("Show %d more", eval[int](tb, hiddenRows)))
		}
		eval[any](tb, `document.querySelector(".more-events > input").focus()`)
		tb.press(" ")
		want(t, "the hidden rows after Space", eval[int](tb, hiddenRows), 0)
		want(t, "the switch after Space", eval[string](tb, `document.querySelector(".more-events").innerText.trim()`), "Show fewer")
		if s == scriptOn {
			tb.click("#go-back")
			tb.wait("#view[data-step='62']")
			want(t, "the hidden rows after a step", eval[int](tb, hiddenRows), 0)
		}
	})
}

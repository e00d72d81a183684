//go:build browser

package e2e_test

import (
	"fmt"
	"image"
	"slices"
	"testing"
)

// TestFaultMovesNothing compares the step at which a fault begins with the one before, on Run and in Compare.
func TestFaultMovesNothing(t *testing.T) {
	t.Parallel()
	base := common(t)
	for _, c := range []struct{ name, link, sign string }{
		{"crash", "etcd-13766?k=10&p=report", ".node.halted"},
		{"crash that loses a message", "kafka-kip-101?k=7&p=report", ".wire.lost"},
		{"termination", "hdds-16092?k=16&p=report", ".node.halted"},
		{"partition", "hdds-16832?k=32&p=report", ".node.cut-off"},
		{"partition of a leader", "hdds-17579?v=cut.on&e=w1.ct1", ".node.cut-off"},
		{"pause", "hdds-17579?k=1&p=restart", ".pause-tag"},
		{"lost call", "hdds-16810?k=3&p=b", ".wire.lost"},
	} {
		t.Run(c.name, func(t *testing.T) {
			tb := newTab(t, scriptOff)
			tb.open(base + "/s/" + c.link)
			compared := tb.attr("#side-by-side", "href")
			wantStillAtFault(t, tb, base, c.sign)
			tb.open(base + compared)
			wantStillAtFault(t, tb, base, c.sign)
		})
	}
}

// wantStillAtFault goes one step back from a page with the sign of a fault, and compares the boxes of both pages.
func wantStillAtFault(t *testing.T, tb *tab, base, sign string) {
	t.Helper()
	const boxes = `[...document.querySelectorAll(".stage :is(.node, .place, .head > .name, .event-slot)")].map((e) => {
		const r = e.getBoundingClientRect();
		return [e.dataset.node || e.dataset.place || e.classList[0], ...[r.left, r.top, r.width, r.height].map(Math.round)].join(" ");
	})`
	measure := func() map[[2]int][]string {
		all := map[[2]int][]string{}
		tb.atEachSize(screens, func(size [2]int) { all[size] = eval[[]string](tb, boxes) })
		return all
	}
	link := tb.location()
	want(t, fmt.Sprint("whether ", link, " has ", sign), tb.exists(".stage "+sign), true)
	after := measure()
	tb.open(base + tb.attr("#go-back", "href"))
	want(t, fmt.Sprint("whether the step before has ", sign), tb.exists(".stage "+sign), false)
	for size, before := range measure() {
		moved := slices.DeleteFunc(after[size], func(box string) bool { return slices.Contains(before, box) })
		if len(moved) > 0 {
			t.Errorf("%s at %v has moved %d boxes, the first to %q", link, size, len(moved), moved[0])
		}
	}
}

// On a node that is down, a stored entry differs from the frame around it, and from an entry that is not there.
func TestDownNodeShowsItsDisk(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOff)
	tb.size(1440, 780)
	tb.open(common(t) + "/s/kafka-kip-101?k=7&p=report")
	style := func(selector, property string) string {
		return eval[string](tb, `getComputedStyle(document.querySelector(`+quote(selector)+`)).`+property)
	}
	const stored = ".halted .slots .thing:not(.absent)"
	for _, isDark := range []bool{false, true} {
		tb.dark(isDark)
		for _, other := range []string{".halted > .frame", ".halted .slots .absent"} {
			if fill := style(stored, "backgroundColor"); fill == style(other, "backgroundColor") {
				t.Errorf("a stored entry has the fill %s, and so has %s", fill, other)
			}
		}
		want(t, "the colour of its text", style(stored, "color"), style(".stage", "color"))
	}
}

// The band of queues neither keeps its colour on a crashed node, nor covers the outline of the node's box.
func TestCrashReachesTheShelves(t *testing.T) {
	t.Parallel()
	tb := newPaintingTab(t)
	tb.size(1440, 780)
	tb.open(common(t) + "/s/hdds-17458?p=report&v=crash.on&e=cx1")
	boxOf := func(selector string) image.Rectangle {
		edges := eval[[4]int](tb, `((r) => [r.left, r.top, r.right, r.bottom].map(Math.round))(
			document.querySelector(`+quote(selector)+`).getBoundingClientRect())`)
		return image.Rect(edges[0], edges[1], edges[2], edges[3])
	}
	box := boxOf(".node.halted.subject")
	band := boxOf(".halted .shelves")
	aboveCells := box.Min.Y + 6
	inBand := band.Max.Y - 6
	for _, isDark := range []bool{false, true} {
		tb.dark(isDark)
		picture := tb.pixels()
		for part, x := range map[string]int{"the frame": band.Min.X + 100, "the box's outline": box.Max.X - 1} {
			what := fmt.Sprintf("the colour of %s at the height of the queues (dark: %v)", part, isDark)
			want(t, what, picture.At(x, inBand), picture.At(x, aboveCells))
		}
	}
}

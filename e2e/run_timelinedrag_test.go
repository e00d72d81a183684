//go:build browser

package e2e_test

import (
	"context"
	"fmt"
	"maps"
	"math"
	"testing"
)

// timelinePlaces returns the x of both ends of the lanes, of the buttons beside them, and of each key event's dot.
// It leaves out the dot that is being moved.
func timelinePlaces(tb *tab) map[string]float64 {
	return eval[map[string]float64](tb, `(() => {
		const lanes = document.querySelector(".time .lines").getBoundingClientRect();
		const places = {"the lanes' start": lanes.left, "the lanes' end": lanes.right};
		for (const e of document.querySelectorAll("#go-back, #go-forward, #play, .time a.key-event")) {
			const {x, width} = e.getBoundingClientRect();
			if (width) places[e.matches(".key-event") ? e.title : e.id] = x + width / 2;
		}
		return places;
	})()`)
}

// wantSamePlaces fails the test if something that timelinePlaces has found before is now elsewhere.
func wantSamePlaces(t *testing.T, tb *tab, before map[string]float64) {
	t.Helper()
	shifts := timelinePlaces(tb)
	for name := range shifts {
		shifts[name] = math.Round(shifts[name] - before[name])
	}
	maps.DeleteFunc(shifts, func(name string, shift float64) bool {
		_, wasThere := before[name]
		return !wasThere || shift == 0
	})
	if len(shifts) > 0 {
		t.Errorf("%s at %s: shifted by pixels are %v", tb.location(), eval[string](tb, `innerWidth + "×" + innerHeight`), shifts)
	}
}

// TestDragHitsItsAim aims at a place that was measured before the drag, and holds the pointer until the strips are open.
func TestDragHitsItsAim(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	for _, drag := range []struct {
		name, run   string
		event, near int     // the steps of the dragged dot, and of the dot at which the reader aims
		offset      float64 // in pixels, from that dot
		moment      int
	}{
		{name: "a little to the right", run: "/s/hdds-17579?p=lesson", event: 13, near: 13, offset: 10, moment: 13},
		{name: "just before another event", run: divergence, event: 26, near: 15, offset: -10, moment: 26},
	} {
		for _, height := range []int{650, 720, 780} {
			tb.size(1280, height)
			openLive(tb, base+drag.run)
			from := tb.middleOf(fmt.Sprintf(`.key-event[data-step="%d"]`, drag.event))
			aim := tb.middleOf(fmt.Sprintf(`.key-event[data-step="%d"]`, drag.near))[0] + drag.offset
			before := timelinePlaces(tb)
			act := func(phase int, x float64) {
				tb.step("drag "+drag.name, func(ctx context.Context) error { return useMouse(ctx, phase, x, from[1]) })
			}
			act(pointerDown, from[0])
			act(pointerMoves, aim)
			tb.wait("#moved-event")
			act(pointerMoves, aim)
			act(pointerUp, aim)
			tb.step("wait for the drop", tb.awaitIdle)
			tb.awaitsAddress(fmt.Sprint(base, drag.run, "&i=", drag.moment))
			wantSamePlaces(t, tb, before)
		}
	}
}

// TestTimelineStandsStill visits the pages between which a held pointer can go, in each form of the timeline.
func TestTimelineStandsStill(t *testing.T) {
	t.Parallel()
	const ownRun = "17458?e=a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.a2.a2.a2.a2"
	withDots := [][2]int{{1920, 1080}, {1440, 780}, {1280, 720}, {1366, 650}, {820, 1180}, {390, 844}}
	bandOnly := [][2]int{{1280, 600}, {900, 650}}
	base := common(t)
	tb := newTab(t, scriptOn)
	for _, c := range []struct {
		pages []string
		sizes [][2]int
	}{
		{
			pages: []string{"17579?k=9&p=report", "17579?k=10&p=report", "17579?k=23&p=report&i=23", "17579?k=23&p=report&i=29.patched"},
			sizes: withDots,
		},
		{pages: []string{ownRun, ownRun + "&i=15"}, sizes: withDots},
		{pages: []string{"16832?k=0&p=pending-write", "16832?k=54&p=pending-write"}, sizes: bandOnly}, // Reorder appears
	} {
		first := map[[2]int]map[string]float64{}
		for i, page := range c.pages {
			openLive(tb, base+"/s/hdds-"+page)
			for _, size := range c.sizes {
				tb.size(size[0], size[1])
				if i == 0 {
					first[size] = timelinePlaces(tb)
					eval[string](tb, `document.getElementById("play").textContent = "Replay"`)
				}
				wantSamePlaces(t, tb, first[size])
			}
		}
	}
}

// A drag has one entry in the history, even if its drop swaps two events or is refused.
func TestDragHasOneEntryInTheHistory(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	tb.size(1280, 800)
	for _, drag := range []struct {
		name, run   string
		event, near int
		dropped     string
	}{
		{name: "a swap", run: "/s/hdds-16810?p=report", event: 9, near: 4, dropped: "/s/hdds-16810?k=4&p=report&i=9"},
		{name: "a refusal", run: divergence, event: 26, near: 14, dropped: "/s/hdds-17458?k=26&p=report&i=14"},
	} {
		openLive(tb, base+drag.run)
		from := tb.middleOf(fmt.Sprintf(`.key-event[data-step="%d"]`, drag.event))
		aim := tb.middleOf(fmt.Sprintf(`.key-event[data-step="%d"]`, drag.near))[0]
		act := func(phase int, x float64) {
			tb.step("drag to "+drag.name, func(ctx context.Context) error { return useMouse(ctx, phase, x, from[1]) })
		}
		act(pointerDown, from[0])
		act(pointerMoves, aim)
		tb.wait("#moved-event")
		act(pointerUp, aim)
		tb.awaitsAddress(base + drag.dropped)
		tb.back()
		want(t, "the address after "+drag.name+" and Back", tb.location(), base+drag.run)
	}
}

//go:build browser

package e2e_test

import (
	"fmt"
	"strings"
	"testing"

	"interleave/e2e/sweep"
	"interleave/scenarios"
)

// TestArrowBetweenItems measures both ends of the arrow from a block BCSID to the container BCSID
// that was copied from it, downwards and upwards.
func TestArrowBetweenItems(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	tb.size(1280, 720)
	const miss = `(() => {
		const parts = [".thing.cause.badged", ".thing.harm.badged", ".item-link.leaves", ".item-link.arrives"];
		const [start, end, tail, head] = parts.map((s) => document.querySelector(s).getBoundingClientRect());
		const [from, to] = tail.top < head.top ? [tail.top, head.bottom] : [tail.bottom, head.top];
		const gaps = [tail.left - start.right, from - (start.top + start.bottom) / 2, head.right - end.left, to - (end.top + end.bottom) / 2];
		return Math.max(...gaps.map(Math.abs));
	})()`
	for query, route := range map[string]string{"k=12&p=report": ".downward", "v=grain.round&e=rn3-1.rn2-3": ".upward"} {
		tb.open(base + "/s/hdds-16810?" + query)
		tb.wait(".item-link" + route)
		if pixels := eval[float64](tb, miss); pixels > 8 {
			t.Errorf("%s: the arrow misses an item by %.0f pixels, want at most 8", query, pixels)
		}
	}
}

// arrowFaults is a script that waits for the still arrows of a key event, and lists what is wrong with them.
// It measures for itself, so that it notices what the page's own survey overlooks.
const arrowFaults = `(async () => {
	dispatchEvent(new Event("resize"));
	while (!document.querySelector("#view .stage > .motion")) await new Promise(requestAnimationFrame);
	const stage = document.querySelector("#view .stage");
	const touch = ` + boxesTouch + `;
	const boxOf = (part) => part.getBoundingClientRect();
	const isSeen = (part) => part.checkVisibility({visibilityProperty: true}) && !part.closest(".sr, .sent, .menu");
	const floats = (part) => part.closest(".dock") && getComputedStyle(part.closest(".dock")).position === "sticky";
	const all = (selector) => [...stage.querySelectorAll(selector)].filter((part) => isSeen(part) && !floats(part));
	const ends = all(".trip-from, .trip-to");
	const isAtEnd = (part) => ends.some((end) => part.contains(end) || (end.contains(part) && !end.matches(".node")));
	const ink = all(".trip-arrow > i").map(boxOf);
	const isInked = (box) => ink.some((part) => touch(part, box, 1));
	const linesOf = (text) => {
		const range = new Range();
		range.selectNodeContents(text);
		return [...range.getClientRects()];
	};
	const wordsOf = (part) => [...part.childNodes].filter((child) => child instanceof Text && child.data.trim());

	const faults = [];
	const note = (kind, parts) => faults.push(...parts.map((part) => kind + " " + JSON.stringify(part.textContent.trim())));
	note("crosses the cell", all(".thing").filter((cell) => !isAtEnd(cell) && isInked(boxOf(cell))));
	note("crosses the words", all("*").flatMap(wordsOf).filter((text) => linesOf(text).some(isInked)));
	note("crosses the quote", all(".quote").filter((quote) => isInked(boxOf(quote))));
	note("crosses the button", all(".events :is(a, button), .head :is(a, button)").filter((button) => isInked(boxOf(button))));
	if (all(".item-link").map(boxOf).some((link) => ink.some((part) => touch(part, link, -4)))) faults.push("meets the cause's arrow");

	// A line that finds no free way passes behind words. Then one of its pieces has a loose end.
	for (const arrow of all(".trip-arrow")) {
		const lines = [...arrow.querySelectorAll(".level, .upright")];
		const chain = [arrow.querySelector(".tail"), ...lines, arrow.querySelector(".tip")].map(boxOf);
		if (chain.slice(1).some((box, i) => !touch(box, chain[i], -1))) faults.push("has a gap");
	}
	const knobs = all(".trip-arrow > :is(.tail, .tip)").map(boxOf);
	const endCells = ends.filter((end) => end.matches(".thing") && !end.closest(".strip"));
	if (ends.length === 2 && knobs.length > 0) {
		note("misses its end", endCells.filter((end) => !knobs.some((knob) => touch(knob, boxOf(end)))));
	}
	return faults.join("; ");
})()`

// keyEventLinks is a script that returns the addresses of the key events on the timeline.
const keyEventLinks = `[...new Set([...document.querySelectorAll("#schedule a.key-event")].map((link) => link.href))]`

// tripsOf returns the addresses of those key events of a run in which something travels between two ends.
// It takes only those whose page has a class, unless that is "".
func tripsOf(tb *tab, run, class string) []string {
	tb.t.Helper()
	tb.open(run)
	var trips []string
	for _, address := range eval[[]string](tb, keyEventLinks) {
		page := get(tb.t, address)
		hasTrip := strings.Contains(page, "trip-from") && strings.Contains(page, "trip-to")
		if hasTrip && strings.Contains(page, `class="`+class) {
			trips = append(trips, address)
		}
	}
	return trips
}

// The arrow of a key event touches its two ends and nothing else, in every report and window.
func TestArrowsCrossNothing(t *testing.T) { testArrowsCrossNothing(t, sweep.Sample) }

func testArrowsCrossNothing(t *testing.T, p sweep.Portion) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	tb.motion(false)
	var trips []string
	for _, s := range scenarios.All() {
		trips = append(trips, tripsOf(tb, base+"/s/"+s.ID+"?p=report", "")...)
	}
	// A patched run repeats most of those, but its green cell is new.
	for _, run := range []string{cured17458, cured17579, cured16810, cured16832, cured16804} {
		trips = append(trips, tripsOf(tb, base+run, "quote")...)
	}
	arrows := 0
	for _, address := range sweep.Cases(p, trips) {
		openLive(tb, address)
		tb.atEachSize(screens, func(size [2]int) {
			where := fmt.Sprint(strings.TrimPrefix(address, base), " at ", size)
			want(t, "the faults of the arrow of "+where, eval[string](tb, arrowFaults), "")
		})
		arrows += len(tb.texts(".trip-arrow"))
	}
	if arrows == 0 {
		t.Error("the key events have no arrows, want some to measure")
	}
}

// A message that leaves a row has only the arrow from that row's box. A phone has no such arrow, so it gets one from
// cell to cell. No line crosses a bracket.
func TestMessageFromARowHasOneArrow(t *testing.T) {
	t.Parallel()
	const countArrows = `[...document.querySelectorAll(".trip-arrow, .wire.leaves")].filter((e) => e.checkVisibility()).length`
	const crossesBracket = `(() => {
		const touch = ` + boxesTouch + `;
		const boxes = (selector) => [...document.querySelectorAll(selector)].map((e) => e.getBoundingClientRect());
		return boxes(".pin").some((bracket) => boxes(".trip-arrow > i").some((part) => touch(part, bracket, 1)));
	})()`
	tb := newTab(t, scriptOn)
	tb.motion(false)
	for _, link := range []string{
		"hdds-16810?k=14&p=b",      // a pull, above a remark
		"hdds-16810?k=3&p=report",  // a pull of a corrupt chunk, which is under a bracket
		"hdds-16810?k=11&p=report", // a pull just before the failure
		"hdds-17579?k=7&p=report",  // a reply to the client
	} {
		openLive(tb, common(t)+"/s/"+link)
		tb.atEachSize(screens, func(size [2]int) {
			where := fmt.Sprint(link, " at ", size)
			want(t, "the faults of the arrow of "+where, eval[string](tb, arrowFaults), "")
			want(t, "whether a line crosses a bracket in "+where, eval[bool](tb, crossesBracket), false)
			want(t, "the arrows of "+where, eval[int](tb, countArrows), 1)
		})
	}
}

// Where the diagram links a cause to its failure, a trip between the two gets no arrow of its own.
// A phone has no such link.
func TestLinkedCellsGetNoSecondArrow(t *testing.T) {
	t.Parallel()
	tb := frozenStep(newTab(t, scriptOn), "/s/hdds-16810?k=11&p=report", "")
	want(t, "what travels", eval[string](tb, `document.querySelector(".trip-token").textContent`), "4")
	want(t, "whether the diagram links the cells", tb.exists(".item-link"), true)
	want(t, "whether the token has an arrow too", tb.exists(".trip-arrow"), false)

	tb.size(390, 844)
	openStillArrow(tb, "/s/hdds-16810?k=12&p=report")
}

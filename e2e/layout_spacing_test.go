//go:build browser

package e2e_test

import (
	"fmt"
	"testing"
)

// textLines defines linesOf, which returns a rectangle for each visible piece of a line of text in an element.
const textLines = `const linesOf = (element) => {
	const lines = [];
	for (const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT); walker.nextNode();) {
		const parent = walker.currentNode.parentElement;
		if (parent.closest(".sr") || !parent.checkVisibility()) continue;
		const range = document.createRange();
		range.selectNodeContents(walker.currentNode);
		lines.push(...[...range.getClientRects()].filter((line) => line.width > 1));
	}
	return lines;
};`

// wantOnLaptops opens each link in four windows, and wants the script to list no fault. The script may call linesOf.
func wantOnLaptops(t *testing.T, script string, links ...string) {
	t.Helper()
	base := common(t)
	tb := newTab(t, scriptOff)
	for _, link := range links {
		tb.open(base + link)
		for _, size := range [][2]int{{1100, 650}, {1280, 720}, {1366, 650}, {1440, 780}} {
			tb.size(size[0], size[1])
			faults := eval[string](tb, "(() => {"+textLines+script+"})()")
			want(t, fmt.Sprint("the faults of ", link, " at ", size), faults, "")
		}
	}
}

// A headline or the line under it may wrap, but they keep clear of the bar and of the diagram.
func TestLongHeadlineHasRoom(t *testing.T) {
	t.Parallel()
	const crowded = `
		const box = document.querySelector(".verdict").getBoundingClientRect();
		const lines = linesOf(document.querySelector(".verdict > div"));
		const above = Math.min(...lines.map((line) => line.top)) - box.top;
		const below = box.bottom - Math.max(...lines.map((line) => line.bottom));
		return Math.min(above, below) >= 3 ? "" : above + " px above the text, and " + below + " px below";`
	wantOnLaptops(t, crowded,
		"/s/hdds-17458?p=report",
		"/s/hdds-17458?k=15&p=report",
		"/s/hdds-16832?k=52&p=report",
		"/s/hdds-16810?k=12&p=report",
		"/s/hdds-16810?p=limit",
		"/s/hdds-16092?p=control",
		"/s/hdds-16810/challenge/fewest",
		"/s/hdds-17579/challenge/ratis-waits",
	)
}

func TestWordsKeepClearOfTheirBorders(t *testing.T) {
	t.Parallel()
	const tight = `
		return [...document.querySelectorAll(".boxed .thing > b:not(.word), .tile > .state")].filter((words) => {
			const cell = words.closest(".thing").getBoundingClientRect();
			return linesOf(words).some((line) => Math.min(line.left - cell.left, cell.right - line.right) < 3);
		}).map((words) => words.textContent).join();`
	wantOnLaptops(t, tight, "/s/hdds-17458?p=report", "/s/hdds-17579?k=8&p=report", "/s/hdds-17458?p=control-loop")
}

// A long name fills its first line before it wraps, and the sign of the cause never has a line to itself.
func TestCellsWrapInTheRightPlace(t *testing.T) {
	t.Parallel()
	const badBreaks = `
		const faults = [];
		const [first, second] = linesOf(document.querySelector(".thing.harm.badged > b"));
		if (second.top > first.top) faults.push("NullPointerException wraps after Null");
		const tag = document.querySelector(".cause-tag.above");
		if (tag.offsetHeight > 1.5 * parseFloat(getComputedStyle(tag).fontSize)) faults.push("the tag of the cause wraps");
		return faults.join();`
	wantOnLaptops(t, badBreaks, "/s/hdds-16832?k=52&p=report")
}

func TestLabelAndHintAreSeparate(t *testing.T) {
	t.Parallel()
	const joined = `
		const hints = [...document.querySelectorAll(".labels > .label + .hint")];
		if (hints.length === 0) return "no label has a hint";
		return hints.filter((hint) => {
			const label = linesOf(hint.previousElementSibling).at(-1);
			const [note] = linesOf(hint);
			return note.top < label.bottom - 4 && note.left - label.right < 0.8 * parseFloat(getComputedStyle(hint).fontSize);
		}).map((hint) => hint.textContent).join();`
	wantOnLaptops(t, joined, "/s/hdds-16832?k=52&p=report")
}

func TestNumbersOfTilesLineUp(t *testing.T) {
	t.Parallel()
	const uneven = `
		const logs = [...document.querySelectorAll(".place:has(.tile)")];
		if (logs.length === 0) return "no log has tiles";
		return logs.filter((log) => {
			const tops = [...log.querySelectorAll(".tile > strong")].map((number) => number.getBoundingClientRect().top);
			return Math.max(...tops) - Math.min(...tops) > 1;
		}).map((log) => log.innerText).join();`
	wantOnLaptops(t, uneven, "/s/hdds-17579?k=8&p=report", "/s/hdds-17579?k=23&p=report", "/s/hdds-17458?p=report")
}

//go:build browser

package e2e_test

import (
	"fmt"
	"testing"
)

// overlappingTargets lists the pairs of controls that share some pixels. A control's target includes its positioned
// pseudo-elements, and the name above a key event's dot.
const overlappingTargets = `(() => {
	const pseudoBox = (control, pseudo) => {
		const style = getComputedStyle(control, pseudo);
		if (style.content === "none" || style.position !== "absolute") return [];
		const parent = getComputedStyle(control).position === "static" ? control.offsetParent : control;
		const {x, y} = parent.getBoundingClientRect();
		const [left, top, width, height] = [style.left, style.top, style.width, style.height].map(parseFloat);
		return [new DOMRect(x + parent.clientLeft + left, y + parent.clientTop + top, width, height)];
	};
	const targets = [...document.querySelectorAll("a[href], button, summary, select, input, label")]
		.filter((control) => control.checkVisibility({visibilityProperty: true}))
		.flatMap((control) => [
			...[control, ...control.querySelectorAll("text")].flatMap((e) => [...e.getClientRects()]),
			...pseudoBox(control, "::before"),
			...pseudoBox(control, "::after"),
		].map((box) => ({control, box})));
	const overlap = (a, b) => {
		if (a.control.contains(b.control) || b.control.contains(a.control)) return false;
		const left = Math.max(a.box.left, b.box.left), right = Math.min(a.box.right, b.box.right);
		const top = Math.max(a.box.top, b.box.top), bottom = Math.min(a.box.bottom, b.box.bottom);
		if (right - left < 1 || bottom - top < 1) return false;
		// The boxes do not tell whether a pane has clipped one of them.
		const stack = document.elementsFromPoint((left + right) / 2, (top + bottom) / 2);
		// A phone's diagram scrolls under the opaque dock, which takes every press there.
		const dock = stack.findIndex((e) => e.matches(".dock") && getComputedStyle(e).position === "sticky");
		const hit = dock < 0 ? stack : stack.slice(0, dock);
		return [a, b].every(({control}) => hit.some((e) => control.contains(e)));
	};
	const name = ({control}) => control.id || control.className + " " + control.textContent.trim();
	const pairs = targets.flatMap((a, i) => targets.slice(0, i).filter((b) => overlap(a, b)).map((b) => name(a) + " and " + name(b)));
	return [...new Set(pairs)].join("; ");
})()`

func TestTargetsDoNotOverlap(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	for _, page := range []string{
		"17458?k=15&p=report", "17579?k=13&p=lesson", "17579?k=23&p=report", "16832?k=52&p=report", "16804?k=55&p=report",
		"16810?k=12&p=report", "17458/challenge/try-it-yourself",
	} {
		openLive(tb, base+"/s/hdds-"+page)
		for _, size := range [][2]int{{1280, 720}, {1366, 650}, {1440, 780}, {820, 1180}, {390, 844}} {
			tb.size(size[0], size[1])
			want(t, fmt.Sprint("the targets that overlap in ", page, " at ", size), eval[string](tb, overlappingTargets), "")
		}
		if tb.exists("#show-events") { // a task always shows them
			tb.click("#show-events")
			want(t, "the targets that overlap among a phone's events in "+page, eval[string](tb, overlappingTargets), "")
		}
	}
}

//go:build browser

package e2e_test

import (
	"fmt"
	"testing"
)

// stageFaults lists what the stage cuts, shrinks, covers or cannot tell apart.
const stageFaults = `(() => {
	const out = [], all = (selector, root = document) => [...root.querySelectorAll(selector)].filter((e) => e.checkVisibility() && e.getBoundingClientRect().height > 1.5);
	const text = (e) => e.innerText.trim();
	for (const e of all(".stage :is(.thing>b, .thing>small, .role, .name, .other>span, .command):not(.sr)")) {
		if (e.scrollWidth > e.clientWidth + 1 || e.scrollHeight > e.clientHeight + 3) out.push("cut: " + text(e));
		if (parseFloat(getComputedStyle(e).fontSize) < 12) out.push("small: " + text(e));
	}
	for (const node of all(".stage .node")) {
		for (const e of all(".thing, .head>*, .event-slot, .events>.more", node)) if (e.getBoundingClientRect().right > node.getBoundingClientRect().right + 1) out.push("outside its node: " + text(e));
		for (const e of all(".command", node)) if (e.getClientRects().length > 1 || e.offsetWidth > e.closest(".event-slot").offsetWidth - 8) out.push("not whole: " + text(e));
		const labels = all(".event-slot>.event>.command", node).map(text);
		if (new Set(labels).size < labels.length) out.push("alike: " + labels);
	}
	for (const e of all(".stage .value .badged:is(.harm, .cause)")) if (getComputedStyle(e, "::after").position !== "static") out.push("a badge lies on " + text(e));
	const badges = all(".stage .edge").map((e) => e.getBoundingClientRect());
	for (const [selector, part] of [[".stage .place:not(.value) .thing.badged:not(.patch)", "::after"], [".stage .agrees>ul:last-of-type", "::before"]]) for (const e of all(selector)) {
		const s = getComputedStyle(e, part), r = e.getBoundingClientRect(), [width, height] = [s.width, s.height].map(parseFloat);
		badges.push(new DOMRect(r.right - parseFloat(s.right) - width, r.bottom - parseFloat(getComputedStyle(e).borderBottomWidth) - parseFloat(s.bottom) - height, width, height));
	}
	for (const e of all(".stage .caption>*")) {
		const r = e.getBoundingClientRect();
		if (badges.some((b) => r.left < b.right && b.left < r.right && r.top + 1 < b.bottom && b.top < r.bottom - 1)) out.push("a badge touches " + text(e));
	}
	for (const e of all(".verdict>div, .ending")) if (e.scrollHeight > e.clientHeight + 1) out.push("cut: " + text(e));
	if (board.scrollWidth > board.clientWidth) out.push("the stage scrolls sideways");
	return out.join("; ");
})()`

// TestStageFits measures states that have many nodes, long values and full queues in each window.
func TestStageFits(t *testing.T) {
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOff)
	for _, state := range []string{
		"17458?p=delete-volume", "17458?v=om1.cache-over-db-ids&k=15&p=report", "17458?k=15&w=patched&p=report",
		"17579?k=23&p=report", "17579?p=follower-read", "16832?k=52&p=report", "16804?k=55&p=report",
		"16810?k=0&p=closed", "16810?k=12&w=patched&p=report", "16092?p=rolling",
		"17458?p=naive", "17458?p=limit-paused", "17579?p=admission", "17579?p=limit", "16804?k=4&p=before-13086",
		"17458?k=15&p=patched", "16832?p=patched", "16804?k=67&p=patched", "16804?p=patched", "16810?p=patched",
	} {
		tb.open(base + "/s/hdds-" + state)
		for _, size := range [][2]int{{1920, 1080}, {1440, 900}, {1280, 720}, {1024, 768}, {820, 1180}, {390, 844}} {
			tb.size(size[0], size[1])
			if faults := eval[string](tb, stageFaults); faults != "" {
				t.Errorf("%s at %v: %s", state, size, faults)
			}
		}
		tb.size(720, 450) // 200% of a laptop
		if !eval[bool](tb, `(r => r.top >= 0 && r.bottom <= innerHeight)(document.getElementById("go-forward").getBoundingClientRect())`) {
			t.Errorf("%s: at 200%% Next is out of sight", state)
		}
	}
}

// TestNodesWrap counts the rows of nodes: a laptop has room for one, and a tablet has not.
func TestNodesWrap(t *testing.T) {
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOff)
	const rows = `new Set([...document.querySelectorAll(".tier>.node")].map((e) => e.offsetTop)).size`
	for _, report := range []string{"17579", "16832", "16810"} {
		tb.open(base + "/s/hdds-" + report + "?k=0&p=report")
		for width, wanted := range map[int]int{1280: 1, 820: 2, 390: 3} {
			tb.size(width, 900)
			want(t, fmt.Sprint("the rows of ", report, " at ", width), eval[int](tb, rows), wanted)
		}
	}
}

// TestLongQueue checks that a queue shows its ends, and counts exactly what it leaves out.
func TestLongQueue(t *testing.T) {
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOff)
	tb.open(base + "/s/hdds-16804?k=55&p=report")
	const queue = `[...document.querySelector("[data-place=dropped-as-a-duplicate]").querySelectorAll("li>b")].filter((e) => e.checkVisibility()).map((e) => e.textContent)`
	for _, width := range []int{1920, 1024, 820, 390} {
		tb.size(width, 900)
		shown, total := eval[[]string](tb, queue), 0
		for _, text := range shown {
			rest := 1
			_, _ = fmt.Sscanf(text, "%d more", &rest) // an item counts as one
			total += rest
		}
		if total != 11 || shown[len(shown)-1] != "c11" || width == 1920 && len(shown) < 8 || width == 390 && len(shown) > 4 {
			t.Errorf("at %d the queue of 11 shows %q", width, shown)
		}
	}
}

// TestNoticeMovesNothing checks that a notice about one request is in sight, and leaves the stage in its place.
func TestNoticeMovesNothing(t *testing.T) {
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOff)
	const top = `Math.round(document.querySelector(".stage").getBoundingClientRect().top)`
	const isInSight = `(r => r.height > 0 && r.top >= 0 && r.bottom <= board.getBoundingClientRect().bottom + 1)(document.querySelector(".notices").getBoundingClientRect())`
	tb.size(1280, 720)
	tb.open(base + "/s/hdds-17458?e=a2.a1")
	without := eval[int](tb, top)
	tb.open(base + "/s/hdds-17458?e=a2.a1&drawn=1.2")
	want(t, "the top of the stage under a notice", eval[int](tb, top), without)
	want(t, "whether the notice is in sight", eval[bool](tb, isInSight), true)
}

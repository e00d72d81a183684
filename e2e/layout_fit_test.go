//go:build browser

package e2e_test

import (
	"fmt"
	"strings"
	"testing"

	"interleave/e2e/sweep"
)

// diagramFaults lists the texts of a diagram that are cut, small, outside their box, on top of each other or
// crossed by a border, the entries of a log that do not stand under their numbers, and a failure that is out of sight.
const diagramFaults = `(() => {
	const out = [], texts = [], all = (selector, root = document) => [...root.querySelectorAll(selector)].filter((e) => e.checkVisibility());
	const clipped = new Map([[null, false]]);
	const isClipped = (e) => clipped.get(e) ?? clipped.set(e, getComputedStyle(e).clipPath !== "none" || isClipped(e.parentElement)).get(e);
	const exceeds = (r, box, slack) =>
		r.left < box.left - 1 || r.right > box.right + 1 || r.top < box.top - slack || r.bottom > box.bottom + slack;
	const meets = (a, b) => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 4 && b.top < a.bottom - 4;
	// A sticky dock floats over the rest.
	const layer = (e) => (dock => dock && getComputedStyle(dock).position === "sticky" ? dock : null)(e.closest(".dock"));
	// A quote may be left out of its box, since the tip has it.
	const isLeftOut = (quote) => quote &&
		!meets(quote.getBoundingClientRect(), quote.closest(".cure, .value > .averted").getBoundingClientRect());
	const outlines = all(".stage :is(.thing, .node, .event, .idle[data-tip], .message, .frame)").flatMap((e) => {
		const continues = (next) => next?.matches(".joins") && next.matches(".changed") === next.previousElementSibling.matches(".changed");
		if (continues(e)) return [];
		let last = e;
		while (continues(last.nextElementSibling)) last = last.nextElementSibling;
		return [{e, r: {...e.getBoundingClientRect().toJSON(), right: last.getBoundingClientRect().right}}];
	});
	// The tag of a pause straddles the edge of its node, so it has to be opaque and to lie on top.
	const hidesBorders = (tag) => {
		if (!tag) return false;
		const {backgroundColor, zIndex} = getComputedStyle(tag);
		return backgroundColor.startsWith("rgb(") && Number(zIndex) > 1;
	};
	for (const tag of all(".stage .cause-tag")) {
		if (exceeds(tag.getBoundingClientRect(), tag.closest(".thing").getBoundingClientRect(), 3)) out.push("the tag is outside its cell");
	}
	for (const stage of all(".stage")) for (const w = document.createTreeWalker(stage, NodeFilter.SHOW_TEXT); w.nextNode();) {
		const e = w.currentNode.parentElement, text = w.currentNode.textContent.trim(), range = document.createRange();
		if (!text) continue;
		const isHidden = !e.checkVisibility({visibilityProperty: true}) || isClipped(e) || isLeftOut(e.closest(".quote"));
		if (isHidden) continue;
		const isExempt = e.closest("title, .covered, .var, .across");
		if (isExempt) continue;
		if (parseFloat(getComputedStyle(e).fontSize) < 12) out.push("small: " + text);
		range.selectNodeContents(w.currentNode);
		const nodeOfLabel = e.closest(".event-label")?.closest(".node");
		const nearestBox = e.closest(".thing, .event, .idle, .heads > *, .caption, .sent, .places .hint, .value > .averted, .pause-tag, .node");
		const box = (e.closest(".word") ? stage : nodeOfLabel ?? nearestBox ?? stage).getBoundingClientRect();
		for (const r of Array.from(range.getClientRects(), (rect) => rect.toJSON())) { // plain numbers compare faster
			if (r.width < 1) continue;
			if (exceeds(r, box, 3)) out.push("outside its box: " + text);
			const liesOn = (other) => other.e !== e && meets(r, other.r) && layer(e) === layer(other.e);
			for (const other of texts) if (liesOn(other)) out.push(text + " lies on " + other.text);
			const crosses = (o) => meets(r, o.r) && exceeds(r, o.r, 3) && layer(e) === layer(o.e);
			if (!e.closest(".cover") && !hidesBorders(e.closest(".pause-tag")) && outlines.some(crosses)) out.push("a border crosses " + text);
			texts.push({e, r, text});
		}
	}
	for (const node of all(".stage .node")) {
		const sticksOut = (e) => e.offsetWidth && exceeds(e.getBoundingClientRect(), node.getBoundingClientRect(), 1);
		for (const e of all(".head > *, .switch, .ver, .event-slot, .node-menu", node)) {
			if (sticksOut(e)) out.push("outside its node: " + e.textContent);
		}
		const labels = all(".event-slot>.event>.command", node).map((e) => e.textContent);
		if (new Set(labels).size < labels.length) out.push("alike: " + labels);
	}
	const middleOf = (e) => (r => r.left + r.width / 2)(e.getBoundingClientRect());
	for (const log of all(".stage .entries .slots > ul")) {
		const heads = all(".heads:not(.slot-groups) > *", log.closest(".column")), entries = all(":scope > .thing", log);
		const drifts = (entry, i) => heads[i] && Math.abs(middleOf(entry) - middleOf(heads[i])) > 1.5;
		if (entries.some(drifts)) out.push("entries drift from their numbers in " + log.ariaLabel);
	}
	const failure = document.querySelector(".page .mid .harm.badged");
	const floor = failure && (all(".dock").find(layer) ?? document.querySelector(".time")).getBoundingClientRect().top;
	if (failure && (!failure.checkVisibility() || failure.getBoundingClientRect().bottom > floor + 1)) out.push("the failure is out of sight");
	for (const e of all(".verdict>div, .ending, .endings")) if (e.scrollHeight > e.clientHeight + 1) out.push("cut: " + e.innerText);
	for (const e of all(".mid")) if (e.scrollWidth > e.clientWidth) out.push("the stage scrolls sideways");
	return [...new Set(out)].join("; ");
})()`

// TestDiagramFaultsSeesABorder is the control of diagramFaults: it moves the heads of the slots onto their outlines, and
// takes the fill from the tag of a pause.
func TestDiagramFaultsSeesABorder(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOff)
	tb.size(1366, 650)
	for path, plant := range map[string]string{
		"/s/hdds-16810?k=12&p=report": `document.querySelector(".stage .heads:not(.slot-groups)").style.translate = "0 1em", `,
		"/s/hdds-17458?k=19&p=as-run": `document.querySelector(".stage .pause-tag").style.background = "none", `,
	} {
		tb.open(common(t) + path)
		want(t, "the faults of "+path+" before", eval[string](tb, diagramFaults), "")
		if faults := eval[string](tb, plant+diagramFaults); !strings.Contains(faults, "a border crosses") {
			t.Errorf("the faults of %s are %q, want a border through a word", path, faults)
		}
	}
}

// TestDiagramFits measures states that have many nodes, long values and full queues in each window.
func TestDiagramFits(t *testing.T) { testDiagramFits(t, sweep.Sample) }

func testDiagramFits(t *testing.T, p sweep.Portion) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	states := []string{
		"17458?p=delete-volume", "17458?v=om1.cache-over-db-ids&k=15&p=report", "17458?k=15&w=patched&p=report",
		"17579?k=23&p=report", "17579?p=follower-read", "16832?k=52&p=report", "16804?k=55&p=report",
		"16810?k=0&p=closed", "16810?k=12&w=patched&p=report", "16092?p=rolling",
		"17458?p=naive", "17458?p=limit-paused", "17579?p=admission", "17579?p=limit", "16804?k=4&p=before-13086",
		"17458?k=15&p=patched", "16832?p=patched", "16804?k=67&p=patched", "16804?p=patched", "16810?p=patched",
		"17458?v=oms.3.entry5.delete-volume&e=a1.a1.a1.s1.f1.f1.f1.e1.e1",
		"17458?v=om1.cache-over-db.om2.cache-over-db.install.on&e=a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.a2.a2.a2.s2",
		"16092?k=23&p=lost-blocks", "17458?k=13&p=report", "16810?v=layout.suite.spare.on.scm.on&k=12&p=report", "17579?k=8&p=minimal-no-backlog",
		"etcd-13766?p=limit", "16832?k=60&p=restart", "kafka-kip-101?p=kip-279", "16810?p=over-claim-adopt",
		"16810?k=11&p=report", "17579?k=27&p=patched", "16804?k=8&p=lesson",
	}
	for _, state := range sweep.Cases(p, states) {
		if state[0] == '1' {
			state = "hdds-" + state
		}
		tb.open(base + "/s/" + state)
		for _, size := range [][2]int{{1920, 950}, {1440, 780}, {1366, 650}, {1280, 720}, {1024, 768}, {820, 1180}, {390, 844}} {
			tb.size(size[0], size[1])
			if faults := eval[string](tb, diagramFaults); faults != "" {
				t.Errorf("%s at %v has layout faults, want none: %s", state, size, faults)
			}
		}
		tb.size(720, 450) // 200% of a laptop
		if !eval[bool](tb, `(r => r.top >= 0 && r.bottom <= innerHeight)(document.getElementById("go-forward").getBoundingClientRect())`) {
			t.Errorf("%s: at 200%% Next is out of sight", state)
		}
	}
}

// TestEqualPlacesLineUp checks that each slot stands under the same slot of the other replicas, in every window.
func TestEqualPlacesLineUp(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	const askew = `[...document.querySelectorAll(".column")].filter((column) => {
		const middlesOf = (place) => [...place.querySelectorAll(".thing")]
			.map((e) => e.getBoundingClientRect()).map((r) => r.left + r.width / 2);
		const middles = [...column.querySelectorAll(".place:not(.queue)")].map(middlesOf);
		return middles.some((row) => row.some((x, i) => Math.abs(x - middles[0][i]) > 4));
	}).map((column) => column.dataset.column).join()`
	for _, state := range []string{"17579?k=23", "16832?k=52", "16810?k=12"} {
		tb.open(base + "/s/hdds-" + state + "&p=report")
		tb.wait(".column")
		for _, width := range []int{1366, 820, 390} {
			tb.size(width, 900)
			want(t, fmt.Sprint("the columns that are askew in ", state, " at ", width), eval[string](tb, askew), "")
		}
	}
}

// TestLabelStaysAtItsPointer checks that a narrow window does not move a label to another entry of its log.
func TestLabelStaysAtItsPointer(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	const astray = `[...document.querySelectorAll(".labelled .place")]
	.flatMap((place) => [...place.querySelectorAll(".pin")].filter((pin, i, pins) => {
		const x = pin.getBoundingClientRect().right, label = place.querySelectorAll(".label > p")[i];
		if (pins.length !== 1) return false;
		return label.firstElementChild.getBoundingClientRect().left > x + 12 || label.lastElementChild.getBoundingClientRect().right < x - 12;
	}).map(() => place.querySelector(".labels").innerText)).join()`
	for _, state := range []string{"kafka-kip-101?k=10", "hdds-16092?k=9", "hdds-16832?k=52"} {
		tb.open(base + "/s/" + state + "&p=report")
		tb.wait(".labelled .pin")
		for _, width := range []int{1366, 820, 390} {
			tb.size(width, 900)
			want(t, fmt.Sprint("the labels that are astray in ", state, " at ", width), eval[string](tb, astray), "")
		}
	}
}

// TestLongQueue checks that a queue shows its ends, and counts exactly what it leaves out.
func TestLongQueue(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	tb.open(base + "/s/hdds-16804?k=55&p=report")
	const queue = `[...document.querySelector("[data-place=dropped-as-a-duplicate]").querySelectorAll("li>b")].filter((e) => e.checkVisibility()).map((e) => e.textContent)`
	for _, width := range []int{1920, 1024, 820, 390} {
		tb.size(width, 900)
		shown := eval[[]string](tb, queue)
		total := 0
		for _, text := range shown {
			rest := 1
			_, _ = fmt.Sscanf(text, "%d", &rest) // an item counts as one
			total += rest
		}
		if total != 11 {
			t.Errorf("at %d px the queue shows %q, which counts %d items, want 11", width, shown, total)
			continue
		}
		if last := shown[len(shown)-1]; last != "c11" {
			t.Errorf("at %d px the queue ends with %q, want c11", width, last)
		}
		showsTooFew := width == 1920 && len(shown) < 5
		if showsTooFew {
			t.Errorf("at %d px the queue shows %q, want at least 5 labels", width, shown)
		}
		showsTooMany := width == 820 && len(shown) > 4
		if showsTooMany {
			t.Errorf("at %d px the queue shows %q, want at most 4 labels", width, shown)
		}
	}
}

// TestNoticeMovesNothing checks that a notice about one request is in sight, and leaves the diagram in its place.
func TestNoticeMovesNothing(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	const top = `Math.round(document.querySelector(".stage").getBoundingClientRect().top)`
	const isInSight = `(r => r.height > 0 && r.top >= 0 && r.bottom <= innerHeight)(document.querySelector(".notices").getBoundingClientRect())`
	tb.size(1280, 720)
	tb.open(base + "/s/hdds-17458?e=a2.a1")
	without := eval[int](tb, top)
	tb.open(base + "/s/hdds-17458?e=a2.a1&drawn=1.2")
	want(t, "the top of the diagram under a notice", eval[int](tb, top), without)
	want(t, "whether the notice is in sight", eval[bool](tb, isInSight), true)
}

// TestTriedCellKeepsItsArrow checks that a cell of an experiment rests with its last message in sight.
func TestTriedCellKeepsItsArrow(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	tb.size(1280, 720)
	tb.open(base + "/s/hdds-16832/walk/stranded?answer=oldsecond")
	tb.wait(".trial[aria-current]")
	const isShown = `[".wire", ".received"].every((part) => document.querySelector(".stage " + part).checkVisibility({visibilityProperty: true}))`
	want(t, "whether the failed download has its arrow and its label", eval[bool](tb, isShown), true)
}

//go:build browser

package e2e_test

import (
	"slices"
	"strings"
	"testing"
)

// arrowEnds names the places in which the arrow of a trip begins and ends.
const arrowEnds = `(arrow => {
	for (const animation of arrow.getAnimations()) animation.cancel();
	const {left, right, top} = arrow.getBoundingClientRect(), xs = parseFloat(arrow.style.rotate) ? [right, left] : [left, right];
	return xs.map((x) => document.elementFromPoint(x, top).closest("[data-place]").dataset.place).join(" to ");
})(document.querySelector(".trip-arrow"))`

func TestEntryTravelsIntoTheCache(t *testing.T) {
	t.Parallel()
	const tokenWay = `new Promise((done) => {
		new MutationObserver((_, observer) => {
			const token = document.querySelector(".trip-token");
			if (!token) return;
			observer.disconnect();
			const [trip] = token.getAnimations();
			const placeAt = (time) => {
				trip.pause();
				trip.currentTime = time;
				const box = token.getBoundingClientRect();
				return document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2).closest("[data-place]").dataset.place;
			};
			done([token.textContent, placeAt(0), placeAt(trip.effect.getTiming().duration - 1)].join());
		}).observe(document.getElementById("view"), {childList: true, subtree: true});
		document.getElementById("go-forward").click();
	})`
	tb := newTab(t, scriptOn)
	tb.size(1440, 780)
	tb.motion(true)
	openLive(tb, at(common(t), "k=2&p=report"))
	want(t, "the token and its way", eval[string](tb, tokenWay), "delete marker,raft-log,table-cache")
}

func TestStillArrowWithReducedMotion(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(1440, 780)
	tb.motion(false)
	for query, ends := range map[string]string{
		"k=7&p=report":  "table-cache to rocksdb",
		"k=15&p=report": "deletebucket-returns to table-cache",
	} {
		openLive(tb, at(common(t), query))
		tb.wait(".trip-arrow")
		want(t, "the arrow at "+query, eval[string](tb, arrowEnds), ends)
		want(t, "whether a token travels", tb.exists(".trip-token"), false)
	}
}

// TestEvictionPointsAtNoNode takes the step at which om1 evicts an entry from its own cache, above that of om2.
func TestEvictionPointsAtNoNode(t *testing.T) {
	t.Parallel()
	const eviction = `new Promise((done) => {
		new MutationObserver((_, observer) => {
			const token = document.querySelector(".trip-token");
			if (!token) return;
			observer.disconnect();
			const [fading] = token.getAnimations();
			fading.pause();
			fading.currentTime = fading.effect.getTiming().duration - 1;
			const box = token.getBoundingClientRect(), place = document.querySelector(".vanishes").getBoundingClientRect();
			done([token.textContent, box.top >= place.top && box.bottom <= place.bottom, document.querySelectorAll(".trip-arrow").length].join());
		}).observe(document.getElementById("view"), {childList: true, subtree: true});
		document.getElementById("go-forward").click();
	})`
	tb := newTab(t, scriptOn)
	tb.size(1440, 780)
	tb.motion(true)
	openLive(tb, at(common(t), "k=9&p=report"))
	want(t, "the token, whether it stays in its place, and the arrows", eval[string](tb, eviction), "✕,true,0")
}

// TestHeadlineNeverLagsBehind plays the patch of HDDS-16832, which passes forty steps that the reader knows.
func TestHeadlineNeverLagsBehind(t *testing.T) {
	t.Parallel()
	const record = `(self.seen = {}, new MutationObserver(() => {
		seen[document.getElementById("view").dataset.step] = document.querySelector(".verdict h1").textContent;
	}).observe(document.getElementById("view"), {attributeFilter: ["data-step"]}), true)`
	tb := newViewer(t, recordPlay)
	openLive(tb, common(t)+"/s/hdds-16832?k=52&p=report")
	eval[bool](tb, record)
	tb.click("#with-patch")
	awaitStop(tb, "63")
	between := eval[[]string](tb, `Object.keys(seen).filter((step) => step > 7 && step < 50).map((step) => seen[step])`)
	want(t, "the headlines between the patch and the reconnection", strings.Join(slices.Compact(between), "|"), "The same steps as before…")
}

func TestOpeningPointsAtWhatItNames(t *testing.T) {
	t.Parallel()
	const record = `(self.named = [], new MutationObserver(() => {
		const word = document.querySelector(".prologue .is-named"), part = document.querySelector(".stage .is-named");
		const entry = word && word.textContent + "=" + (part.closest("[data-place]")?.dataset.place ?? part.dataset.node);
		if (entry && !named.includes(entry)) named.push(entry);
	}).observe(document.body, {subtree: true, attributeFilter: ["class"]}), true)`
	for name, c := range map[string]struct {
		width, height int
		named         string
	}{
		"the rule beside the panel": {1440, 780, "OMs=om1"},
		"the whole premise":         {1099, 500, "OM=om1 log=raft-log cache=table-cache RocksDB=rocksdb bucket=table-cache snapshot=table-cache"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			tb := newViewer(t, holdSteps)
			tb.size(c.width, c.height)
			openLive(tb, at(common(t), "k=0&p=report"))
			eval[bool](tb, record)
			tb.click("#play")
			tb.awaits("the last cue", func() bool { return eval[int](tb, "named.length") >= len(strings.Fields(c.named)) })
			tb.nextStep()
			tb.wait(`#view:not([data-step="0"])`)
			want(t, "what the opening points at", eval[string](tb, "named.join(' ')"), c.named)
			want(t, "whether something stays marked", tb.exists(".is-named"), false)
		})
	}
}

func TestKeySwitchesThePatch(t *testing.T) {
	t.Parallel()
	tb := newViewer(t, holdSteps)
	openLive(tb, at(common(t), "k=3&p=report"))
	tb.press("p")
	tb.wait("#ending-second[aria-current]")
	tb.press("p")
	tb.wait("#ending-first[aria-current]")
}

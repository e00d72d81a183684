//go:build browser

package e2e_test

import (
	"slices"
	"strings"
	"testing"
)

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
			tb.selectOption("pace", "250") // the cues come in real time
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

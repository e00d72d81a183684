//go:build browser

package e2e_test

import (
	"fmt"
	"strings"
	"testing"
)

// timing defines there and back: the milliseconds from a press of Forward, and from what
// Back in the browser tells the page, to the frame with the step. Each press has an entry in
// the history of its own.
const timing = `
window.clock = performance.now.bind(performance);
window.ahead = 0;
performance.now = () => clock() + ahead;
window.framed = async (from) => {
	const view = document.getElementById("view"), step = view.dataset.step;
	const begin = await from();
	while (view.dataset.step === step) await new Promise(r => new MutationObserver((_, o) => { o.disconnect(); r(); })
		.observe(view, {attributes: true, attributeFilter: ["data-step"]}));
	await new Promise(r => requestAnimationFrame(() => {
		const c = new MessageChannel();
		c.port1.onmessage = r;
		c.port2.postMessage(0);
	}));
	return clock() - begin;
};
window.there = () => framed(() => {
	ahead += 1000;
	const begin = clock();
	document.getElementById("go-forward").click();
	return begin;
});
window.back = () => framed(() => new Promise(r => {
	addEventListener("popstate", e => r(e.timeStamp), {once: true});
	history.back();
}));`

// stepper is a tab near the end of a run, with the times that its steps took.
type stepper struct {
	*tab
	there, back []float64
}

func openLong(t testing.TB, base string, length int) *stepper {
	t.Helper()
	tb := newTab(t, scriptOn)
	events := strings.TrimSuffix(strings.Repeat("p1.u1.", length/2), ".")
	openLive(tb, at(base, fmt.Sprintf("v=pause.on&e=%s&k=%d", events, length/2)))
	eval[int](tb, timing+"; 0")
	return &stepper{tab: tb}
}

// swing goes two steps forward and comes back: in every other state more can happen, so
// both ways lead to one of each kind.
func (s *stepper) swing() {
	s.t.Helper()
	for range 2 {
		s.there = append(s.there, awaitMillis(s.tab, "there()"))
	}
	for range 2 {
		s.back = append(s.back, awaitMillis(s.tab, "back()"))
	}
}

// TestLongRun checks that the page of 2,000 events stays small, and steps in both directions.
func TestLongRun(t *testing.T) {
	t.Parallel()
	long := openLong(t, common(t), 2000)
	if nodes := eval[int](long.tab, `document.querySelectorAll("*").length`); nodes > 5000 {
		t.Errorf("the page has %d elements, want at most 5000", nodes)
	}
	const loaded = `performance.getEntries().filter(e => "transferSize" in e && !e.name.includes("/ending")).reduce((sum, e) => sum + e.transferSize, 0)`
	if bytes := eval[int](long.tab, loaded); bytes < 20_000 || bytes > 185_000 {
		t.Errorf("the first page takes %d bytes, want 20,000 to 185,000", bytes)
	}
	long.swing()
	want(t, "the step after as many back as forward", long.attr("#view", "data-step"), "1000")
}

// BenchmarkLongRun gives the medians of Forward and Back, in milliseconds.
func BenchmarkLongRun(b *testing.B) {
	base := startViz(b)
	for _, length := range []int{10, 100, 1000, 2000} {
		b.Run(fmt.Sprint(length), func(b *testing.B) {
			s := openLong(b, base, length)
			s.swing()
			s.there = nil
			s.back = nil
			for b.Loop() {
				s.swing()
			}
			report(b, "forward", s.there)
			report(b, "back", s.back)
		})
	}
}

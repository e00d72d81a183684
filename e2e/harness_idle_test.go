//go:build browser

package e2e_test

import (
	"context"
	"testing"
)

// busyReason is a script for what the page still waits for; see static/js/base/busy.js. A page that has lost
// its server stays as it is. Without scripts, a page with pending searches loads itself again.
const busyReason = `(() => {
	const {busy = "", lost} = document.documentElement?.dataset ?? {};
	if (document.readyState !== "complete") return "its files";
	if (document.body?.offsetWidth && document.fonts.status === "loading") return "its font"; // a layout starts that download
	if (document.querySelector("meta[http-equiv=refresh]")) return "search";
	return lost === undefined || busy.includes("press") ? busy : "";
})()`

// whyBusy returns what the page still waits for, or "" if it is idle or the tab hurries.
func (tb *tab) whyBusy(ctx context.Context) (string, error) {
	if tb.hurries {
		return "", nil
	}
	reason, err := script[string](ctx, busyReason)
	if reason != "" {
		reason = "the page waits for: " + reason
	}
	return reason, err
}

func (tb *tab) awaitIdle(ctx context.Context) error {
	return until(ctx, func() (string, error) { return tb.whyBusy(ctx) })
}

// TestHarnessWaitsForReloads opens a Report page that is still searching, because its server is new. The page must
// not reload while a test measures it.
func TestHarnessWaitsForReloads(t *testing.T) {
	t.Parallel()
	base := startViz(t)
	tb := newTab(t, scriptOff)
	tb.open(base + "/s/hdds-17458/about")
	want(t, "whether the page will reload", tb.exists("meta[http-equiv=refresh]"), false)
}

// heldTimers runs before the scripts of each page. A timer whose function has a name in timers.held
// waits for timers.fire, so that no test depends on the speed of the machine. At first those are only
// the timers after which a page stops waiting for an answer or a search.
const heldTimers = `(() => {
	const set = setTimeout, clear = clearTimeout, due = new Map();
	let last = 0;
	window.timers = {
		held: new Set(["answerIsLate", "searchIsLate"]),
		fire(...names) {
			const found = [...due].filter(([, timer]) => names.includes(timer.f.name));
			for (const [id, {f, args}] of found) { due.delete(id); f(...args); }
			return found.length > 0;
		},
	};
	window.setTimeout = (f, ms, ...args) => timers.held.has(f.name) ? (due.set(--last, {f, args}), last) : set(f, ms, ...args);
	window.clearTimeout = (id) => due.delete(id) || clear(id);
})()`

// holdSteps is a script that makes each step of the player wait for nextStep.
const holdSteps = `(timers.held.add("next"), window.nextStep = () => timers.fire("next"), true)`

// nextStep lets a page with holdSteps take the step that is due.
func (tb *tab) nextStep() {
	tb.t.Helper()
	tb.wait("html")
	if !eval[bool](tb, "nextStep()") {
		tb.t.Fatalf("no step is due at %s", tb.location())
	}
}

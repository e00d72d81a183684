//go:build browser

package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"

	"interleave/e2e/sweep"
	"interleave/scenarios"
)

// TestEndingsAndPlay presses Play, an ending and "See the patch act". With less motion, Play goes from
// one key event to the next: to the failure, and with the patch to the end of that run.
func TestEndingsAndPlay(t *testing.T) { testEndingsAndPlay(t, sweep.Sample) }

func testEndingsAndPlay(t *testing.T, p sweep.Portion) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	playTo := func(selector string) {
		for range 16 {
			if tb.exists(selector) {
				return
			}
			before := tb.attr("#view", "data-step")
			tb.click("#play[aria-pressed=false]")
			tb.wait("#view:not([data-step='" + before + "'])")
		}
		t.Fatalf("%s: Play does not lead to %s", tb.location(), selector)
	}
	for _, s := range sweep.Cases(p, scenarios.All()) {
		openLive(tb, base+"/s/"+s.ID+"?k=0&p=report")
		tb.motion(false)
		playTo(".verdict.bad")
		failure := tb.attr("#view", "data-step")
		isEnd := failure == tb.attr("#view", "data-drawn")
		tb.click("#ending-second")
		tb.wait("#ending-second[aria-current]")
		if isEnd {
			failure = tb.attr("#view", "data-drawn")
		}
		want(t, "the step of "+s.ID+" with the patch", tb.attr("#view", "data-step"), failure)
		acts := tb.attr("#mark-effect", "data-step")
		ending := tb.attr("#ending-second", "data-outcome")
		switch {
		case ending != "well": // "Code" links only to a cure
			tb.click("#mark-effect")
		case acts != failure:
			tb.unfold("code")
			tb.click("#see-it-act")
		}
		tb.wait("#view[data-step='" + acts + "']")
		playTo("#go-forward.nowhere")
		want(t, "whether the end of "+s.ID+" is green", tb.exists(".verdict.ok"), ending == "well")
	}
}

// TestTail steps into the tail and back by key, alone and side by side.
func TestTail(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	for _, c := range []struct{ from, forward, back string }{
		{"v=om1.wait.om2.wait&p=report", "v=om1.wait.om2.wait&e=i2.r2&p=report", "v=om1.wait.om2.wait&e=i2.r2&k=28&p=report"},
		{"w=patched&p=report", "a=2&w=patched&p=report", "a=1&w=patched&p=report"},
	} {
		openLive(tb, at(base, c.from))
		tb.press(kb.ArrowRight + kb.ArrowRight)
		tb.awaitsAddress(at(base, c.forward))
		tb.press(kb.ArrowLeft)
		tb.awaitsAddress(at(base, c.back))
	}
}

// TestDecidedFollows checks that the result of the search reaches a step that came without it.
func TestDecidedFollows(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	openLive(tb, base+"/s/hdds-16804?v=containers.1.sends.2&e=s1-1-r.dp1.fo2.s1-1-r")
	tb.click("#on-dp1")
	tb.wait("#view[data-step='5']:not([data-pending]) .verdict.warn")
}

// TestShowMe plays the counterexample from a reader's own run, and then undoes it.
func TestShowMe(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	own := at(base, "e=a2.a2.a2.a2.a1.a1.a1.s1.f1.f1.f1.e1.e1")
	openLive(tb, own)
	tb.motion(true)
	tb.click("#view:not([data-pending]) #show-me")
	tb.wait("#view[data-step='15'] .verdict.bad")
	tb.click("#take-back:not([hidden])")
	tb.awaitsAddress(own)
	tb.wait("#take-back[hidden]")
}

// TestNextFollowsTheCounterexample steps through the announced counterexample by key, faster than a search could
// answer, and then leaves the same run alone.
func TestNextFollowsTheCounterexample(t *testing.T) {
	t.Parallel()
	const own = "e=a1.a1.a1.a1.a2.a2.a2.s2.f2.f2.f2.e2.e2"
	base := common(t)
	tb := newTab(t, scriptOn)
	openLive(tb, at(base, own))
	tb.wait("#view[data-way-ahead]:not([data-pending]) #on-e2.planned")
	tb.press(kb.ArrowRight + kb.ArrowRight)
	tb.awaitsAddress(at(base, own+".e2.a2"))
	tb.wait(".verdict.bad")

	openLive(tb, at(base, own))
	tb.motion(false)
	tb.click("#view[data-way-ahead]:not([data-pending]) #leave-alone")
	tb.wait("#ending-first[data-outlook=impossible]")
}

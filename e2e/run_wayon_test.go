//go:build browser

package e2e_test

import (
	"strings"
	"testing"
)

// After the leader's crash, Play stops at the halt. Next then holds the election that the page has announced, and
// the write that was on disk stays there.
func TestNextHoldsTheElection(t *testing.T) {
	t.Parallel()
	const halted = "/s/hdds-17579?v=before.1.after.0.om1.term-check.om2.term-check.crash.on&e=w1.r1-2.c1.h1.a1.el2.cx2&a=99&x=ending"
	const hasWrite = "[data-node=om1] [data-place=has-writes]"
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := newTab(t, s)
		tb.size(1280, 720)
		tb.open(common(t) + halted)
		settled(tb, s)
		awaitText(tb, ".verdict", "Next holds an election.")
		says(t, tb, "#ending-second", "waits for an election")
		says(t, tb, hasWrite, "on disk")
		if s == scriptOn {
			want(t, "the label of Play at the halt", tb.text("#play"), "Play")
		}
		tb.click("#go-forward")
		tb.wait("[data-node=om1] .role.leads")
		says(t, tb, ".passing", "2 were inserted")
		says(t, tb, hasWrite, "on disk")
	})
}

// Play stops where the cluster has halted. Pressed again, it holds the election and plays on. With reduced motion it
// takes only that step.
func TestPlayGoesOnWithTheElection(t *testing.T) {
	t.Parallel()
	tb := newViewer(t, timersAtOnce("next"))
	openLive(tb, common(t)+"/s/hdds-17579?v=om1.term-check.om2.term-check.crash.on&e=el2.cx2")
	settled(tb, scriptOn)
	tb.click("#play")
	tb.wait("#view[data-way-on] #play[aria-pressed=false]")
	want(t, "the label of Play at the halt", tb.text("#play"), "Play")
	want(t, "whether om1 leads at the halt", tb.exists("[data-node=om1] .role.leads"), false)

	tb.click("#play")
	tb.wait("[data-node=om1] .role.leads")
	awaitText(tb, ".verdict", "Next ends a fault: om2 restarts.")
	tb.wait("#play[aria-pressed=false]")

	tb.motion(false)
	tb.click("#play")
	awaitText(tb, ".verdict h1", "om2 restarts")
}

// A long run has forms in place of links, and its Next goes on too.
func TestNextHoldsTheElectionOfALongRun(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := newTab(t, s)
		tb.open(common(t) + "/s/hdds-17579?v=cut.on.crash.on&e=" + strings.Repeat("ct3.hl3.", 101) + "el2.cx2&a=99")
		settled(tb, s)
		awaitText(tb, ".verdict", "Next holds an election.")
		tb.click("#go-forward")
		tb.wait("[data-node=om1] .role.leads")
	})
}

func TestCrashedVoterRestartsFromBesideItsName(t *testing.T) {
	t.Parallel()
	const height = `document.querySelector(".boxes [data-node=om3]").offsetHeight`
	tb := newTab(t, scriptOn)
	tb.size(1280, 720)
	openLive(tb, common(t)+"/s/hdds-17579?v=terms.3&e=w1")
	before := eval[int](tb, height)
	tb.click("#events-om3-button")
	tb.click("#in-cx3")
	tb.wait(".head > .event-slot > #on-rs3")
	want(t, "the height of om3 after its crash", eval[int](tb, height), before)
	want(t, "the faults of the diagram", eval[string](tb, diagramFaults), "")
	tb.click("#on-rs3")
	tb.wait(`#view[data-step="3"]`)
}

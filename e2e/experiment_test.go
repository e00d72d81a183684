//go:build browser

package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// TestExperiment tries two cells. Only a script keeps the result of the first.
func TestExperiment(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := newTab(t, s)
		tb.size(1366, 650)
		tb.open(common(t) + "/s/hdds-17458/walk/timing")
		settled(tb, s)
		tb.click("#try-oldevicted")
		tb.wait("#try-oldevicted.ok")
		want(t, "whether the harmless cell marks a failure", tb.exists(".stage .harm"), false)
		tb.click("#try-oldflushed")
		tb.wait("#try-oldflushed.bad")
		wantInSight(t, tb, ".happened", ".stage .harm", ".stage .cause", ".trial", ".says")
		want(t, "whether the first result is kept", tb.exists("#try-oldevicted.ok"), s == scriptOn)
		tb.wait("#try-oldearly.untried")
	})
}

// TestExperimentOnAPhone checks that a cell, its headline and its failure are in sight together, and that the cell
// keeps the keyboard.
func TestExperimentOnAPhone(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(390, 844)
	openLive(tb, common(t)+"/s/hdds-17579/walk/timing")
	tb.click("#try-oldreached")
	tb.wait("#try-oldreached.bad")
	wantInSight(t, tb, ".trial", ".happened", ".stage .harm")
	tb.press(kb.Tab)
	tb.wait("#try-oldapplied:focus")
}

// TestSpeakerSeesTheSplit checks that only the speaker's notes have the votes before the answer.
func TestSpeakerSeesTheSplit(t *testing.T) {
	t.Parallel()
	teacher, room := startClass(t, common(t)+"/s/hdds-17458/walk/timing")
	student := newTab(t, scriptOn)
	openLive(student, room)
	eval[bool](teacher, `!!(new BroadcastChannel("viz-notes").onmessage = ({data}) => document.body.dataset.split = data.split ?? "")`)
	teacher.click("#try-oldearly")
	student.click("#choice-b")
	teacher.wait(`body[data-split="It fails: 0 · It does not fail: 1"]`)
	want(t, "whether the class sees a count", teacher.exists(".votes"), false)

	// Notes that open late ask for the split.
	eval[bool](teacher, `delete document.body.dataset.split, !new BroadcastChannel("viz-notes").postMessage({isNew: true})`)
	teacher.wait(`body[data-split="It fails: 0 · It does not fail: 1"]`)
}

// TestRemoteOpensTheVoteFirst presses Page Down on the projector, and then as the speaker's notes pass it on.
func TestRemoteOpensTheVoteFirst(t *testing.T) {
	t.Parallel()
	teacher, _ := startClass(t, common(t)+"/s/hdds-17458/walk/timing")
	teacher.press("f")
	teacher.press(kb.PageDown)
	teacher.wait("#view:has(#ask) #try-oldflushed.untried")
	eval[bool](teacher, `!new BroadcastChannel("viz-notes").postMessage({key: "PageDown"})`)
	teacher.wait("#try-oldflushed.bad")
}

func TestGridStaysUnderTheFinger(t *testing.T) {
	t.Parallel()
	const top = `Math.round(experiment.getBoundingClientRect().top)`
	tb := newTab(t, scriptOff)
	tb.size(820, 1180)
	tb.open(common(t) + "/s/hdds-16832/walk/stranded")
	before := eval[int](tb, top)
	tb.click("#try-oldpeer")
	tb.wait("#try-oldpeer.ok")
	want(t, "the top of the grid", eval[int](tb, top), before)
}

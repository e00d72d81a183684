//go:build browser

package e2e_test

import (
	"strings"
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
		tb.click("#mark-oldevicted")
		tb.wait("#mark-oldevicted[data-marked]")
		tb.click("#try-oldevicted")
		tb.wait("#try-oldevicted.ok")
		want(t, "what is said of the prediction", eval[string](tb, `getComputedStyle(document.getElementById("mark-oldevicted"), "::after").content`), `"wrong guess"`)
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
	tb.wait("#mark-oldapplied:focus")
}

// TestClassMarksTheCells checks that only the speaker's notes have the votes before the first answer, and that the
// teacher then sees the split of each cell.
func TestClassMarksTheCells(t *testing.T) {
	t.Parallel()
	const split = `body[data-split*="before the flush fails: 1"][data-split*="after the flush fails: 0"][data-split*="after the eviction fails: 1"]`
	teacher, room := startClass(t, common(t)+"/s/hdds-17458/walk/timing")
	student := newTab(t, scriptOn)
	openLive(student, room)
	eval[bool](teacher, `!!(new BroadcastChannel("viz-notes").onmessage = ({data}) => document.body.dataset.split = data.split ?? "")`)
	student.click("#mark-oldearly")
	student.click("#mark-oldevicted")
	teacher.wait(split)
	want(t, "whether the class sees a count", teacher.exists(".votes"), false)
	want(t, "the word \"fails\" without a count", eval[string](teacher, `getComputedStyle(document.querySelector(".predict")).visibility`), "hidden")

	// Notes that open late ask for the split.
	eval[bool](teacher, `delete document.body.dataset.split, !new BroadcastChannel("viz-notes").postMessage({isNew: true})`)
	teacher.wait(split)

	teacher.click("#try-oldevicted")
	teacher.wait("#try-oldevicted.ok")
	teacher.wait("#mark-oldearly .votes")
	want(t, "the split", strings.Join(teacher.texts(".predict .votes"), ", "), "1 of 1, 0 of 1, 1 of 1")
	student.wait("#mark-oldevicted[data-marked] + .ok")
}

// TestRemotePlaysBothOutcomes presses Page Down on the projector, and then as the speaker's notes pass it on.
func TestRemotePlaysBothOutcomes(t *testing.T) {
	t.Parallel()
	teacher, _ := startClass(t, common(t)+"/s/hdds-17458/walk/timing")
	teacher.press("f")
	teacher.press(kb.PageDown)
	teacher.wait("#try-oldflushed.bad")
	eval[bool](teacher, `!new BroadcastChannel("viz-notes").postMessage({key: "PageDown"})`)
	teacher.wait("#try-oldevicted.ok")
}

func TestListRemembersTheChapter(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	openLive(tb, common(t)+"/s/hdds-17579/walk/timing")
	tb.open(common(t) + "/lessons")
	tb.click(`.resume[href*="hdds-17579"]`)
	tb.wait(`#view[data-chapter="timing"]`)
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

// TestQuickMarksAllCount marks two cells and tries a third before the server has answered the first click.
func TestQuickMarksAllCount(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	openLive(tb, common(t)+"/s/hdds-17458/walk/timing")
	eval[bool](tb, `["mark-oldearly", "mark-oldflushed", "try-oldevicted"].map((id) => document.getElementById(id).click()).length > 0`)
	tb.wait("#try-oldevicted.ok")
	want(t, "the number of marks", len(tb.texts(".predict[data-marked]")), 2)
}

//go:build browser

package e2e_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// judgements returns what a grid says of the prediction for each cell.
func judgements(tb *tab) string {
	return eval[string](tb, `[...document.querySelectorAll(".trial-cell > .predict")].map((mark) => mark.matches("[data-tried]") ? mark.innerText : "").join(" | ")`)
}

// TestExperiment marks a cell and tries two. The second is the last point, which fills the grid in.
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
		want(t, "what is said of the prediction", judgements(tb), " |  | You expected it to fail")
		want(t, "whether the harmless cell marks a failure", tb.exists(".stage .harm"), false)
		tb.click("#try-oldflushed")
		tb.wait("#try-oldflushed.bad")
		wantInSight(t, tb, ".happened", ".stage .harm", ".stage .cause", ".trial", ".says")
		want(t, "what is said of all predictions", judgements(tb), "You expected it to pass | You expected it to pass | You expected it to fail")
	})
}

func TestMarksSurviveNextAndBack(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	openLive(tb, common(t)+"/s/hdds-16804/walk/timing")
	for _, control := range []string{"#mark-oldrunning", "#try-olddropped"} {
		tb.click(control)
	}
	tb.wait("#try-olddropped.ok")
	tb.click("#turn-next")
	tb.wait("#try-oldwaiting.bad")
	tb.click("#turn-next")
	tb.wait(`#view:not([data-chapter="timing"])`)
	tb.click("#turn-previous")
	tb.wait(`#view[data-chapter="timing"]`)
	tb.reload()
	want(t, "what is said of the predictions", judgements(tb), "You expected it to fail | You expected it to pass | As you expected")
}

// TestResultsOfAnOlderTab has the storage of a tab of release 0.13.
func TestResultsOfAnOlderTab(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.before(`sessionStorage.setItem("viz.tried.hdds-17458/timing", '{"try-oldearly":{"tone":"bad","mark":"✕","words":"keeps the bucket"}}')`)
	tb.open(common(t) + "/s/hdds-17458/walk/timing")
	tb.wait("#try-oldearly.bad")
}

// TestExperimentOnAPhone checks that a headline, its failure and the way on are in sight together, and that the
// cell keeps the keyboard.
func TestExperimentOnAPhone(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(390, 844)
	openLive(tb, common(t)+"/s/hdds-17579/walk/timing")
	tb.click("#try-oldreached")
	tb.wait("#try-oldreached.bad")
	wantInSight(t, tb, "#turn-next", ".happened", ".says", ".stage .harm")
	tb.press(kb.Tab)
	tb.wait("#mark-oldapplied:focus")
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

// TestBackInAnExperiment leaves a cell and sets a mark while cells play, and then uses the browser's Back.
func TestBackInAnExperiment(t *testing.T) {
	t.Parallel()
	tb := newViewer(t, holdSteps)
	openLive(tb, common(t)+"/s/hdds-17458/walk/timing")
	for _, cell := range []string{"#try-oldevicted", "#try-oldflushed"} {
		tb.click(cell)
		tb.wait("#view[data-way] " + cell + "[aria-current]")
	}
	tb.click("#mark-oldearly")
	tb.wait("#mark-oldearly[data-marked]")
	for _, current := range []string{"try-oldevicted", ""} {
		tb.back()
		settled(tb, scriptOn)
		want(t, "the cell after Back", eval[string](tb, `document.querySelector(".trial[aria-current]")?.id ?? ""`), current)
		want(t, "whether it is half played", tb.exists("#view[data-way]"), false)
		want(t, "whether the mark has stayed", tb.exists("#mark-oldearly[data-marked]"), true)
	}
}

// TestBackJudgesNoLateMark returns to a result that the reader saw before making any prediction.
func TestBackJudgesNoLateMark(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	openLive(tb, common(t)+"/s/hdds-17458/walk/timing?answer=oldevicted")
	tb.click("#try-oldearly")
	tb.wait("#try-oldearly.bad")
	tb.click("#mark-oldflushed")
	tb.wait("#mark-oldflushed[data-marked]")
	tb.back()
	tb.wait("#try-oldevicted[aria-current]")
	want(t, "whether the mark has stayed", tb.exists("#mark-oldflushed[data-marked]"), true)
	want(t, "whether a cell is judged", tb.exists("[data-judged]"), false)
}

// TestCellCanBeReadOnAPhone plays cells step by step. Only key events have words, and their changes are in sight.
func TestCellCanBeReadOnAPhone(t *testing.T) {
	t.Parallel()
	tb := newViewer(t, holdSteps)
	tb.size(390, 664)
	for chapter, cell := range map[string]string{"16804/walk/fixes": "#try-termsrunning", "17458/walk/fixes": "#try-waitearly"} {
		openLive(tb, common(t)+"/s/hdds-"+chapter)
		tb.click(cell)
		tb.wait("#view[data-way]")
		for rests := strings.Fields(tb.attr("#experiment", "data-rests")); ; {
			previous := tb.attr("#view", "data-step")
			tb.nextStep()
			tb.wait(`#view:not([data-step="` + previous + `"])`)
			if !tb.exists("#view[data-way]") {
				break
			}
			isRest := slices.Contains(rests, tb.attr("#view", "data-step"))
			want(t, "whether the step has words", !strings.HasSuffix(tb.texts("#trial-caption")[0], "…"), isRest)
			if isRest {
				wantInSight(t, tb, ".happened", ".stage .thing.changed", "#turn-next")
			}
		}
	}
}

// TestPhoneJudgesThePrediction marks a cell with Space, as one ticks a checkbox. Its run scrolls the grid away.
func TestPhoneJudgesThePrediction(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(390, 844)
	openLive(tb, common(t)+"/s/hdds-17458/walk/timing")
	eval[bool](tb, `!document.getElementById("mark-oldearly").focus()`)
	keystroke{key: " "}.perform(tb) // press would scroll, even though the page has taken the key
	tb.wait("#mark-oldearly[data-marked]")
	tb.click("#try-oldflushed")
	tb.wait("#try-oldflushed.bad")
	says(t, tb, "#to-grid", "You expected it to pass")
	wantInSight(t, tb, "#to-grid")
	tb.click("#to-grid a")
	settled(tb, scriptOn)
	wantInSight(t, tb, ".trial")
}

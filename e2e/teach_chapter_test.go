//go:build browser

package e2e_test

import (
	"os"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"interleave/engine"
	"interleave/scenarios/hdds17458"
)

// startWalkthrough serves the walkthrough for tests, and returns its address.
func startWalkthrough(t *testing.T) string {
	t.Helper()
	s := *hdds17458.Scenario()
	s.Stories = os.DirFS("../web/integration/testdata/lesson")
	return startScenarios(t, []*engine.Scenario{&s}) + "/s/hdds-17458/walk/"
}

// TestPlay checks that the steps to a chapter play before its text appears, in one entry of the history,
// and that a reader can replay them.
func TestPlay(t *testing.T) {
	t.Parallel()
	walkthrough := startWalkthrough(t)
	tb := newTab(t, scriptOn)
	tb.motion(true)
	openLive(tb, walkthrough+"deletes")
	eval[bool](tb, holdSteps)
	tb.press(kb.ArrowRight)
	tb.wait(`[data-plays] #view[data-step="12"]`)
	const showsResult = `document.querySelector(".says").innerText.includes("still has the delete marker")`
	want(t, "whether the text states the result on the way", eval[bool](tb, showsResult), false)
	want(t, "the first step has an address", tb.location(), walkthrough+"decides?k=12")
	want(t, "whether the question is asked on the way", tb.exists("#ask, .due"), false)

	tb.nextStep()
	tb.wait(`[data-plays] #view[data-step="13"]`)
	tb.nextStep()
	tb.wait(`#view[data-step="14"] #ask`)
	tb.awaitsAddress(walkthrough + "decides")
	want(t, "whether the text states the result at the end", eval[bool](tb, showsResult), true)

	tb.click("#replay")
	tb.wait(`[data-plays] #view[data-step="11"]`)
	tb.press("n")
	tb.wait(`html:not([data-plays]) #view[data-step="14"] #ask`)

	tb.click("#replay")
	tb.wait(`[data-plays] #view[data-step="11"]`)
	tb.click("[popovertarget=share]")
	want(t, "whether a step is due while a menu is open", eval[bool](tb, "nextStep()"), false)

	openLive(tb, walkthrough+"deletes")
	tb.motion(false)
	tb.press("n")
	tb.wait(`#view[data-chapter="decides"]`)
	want(t, "whether steps play with reduced motion", tb.exists("#view[data-way]"), false)
	tb.back()
	tb.wait(`#view[data-chapter="deletes"]`)
}

// TestMoves makes the deciding move and flips the patch switch, with a script and without.
func TestMoves(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		walkthrough := startWalkthrough(t)
		tb := newTab(t, s)
		tb.open(walkthrough + "decides?k=13")
		settled(tb, s)
		tb.click("#way-next")
		tb.click("#choice-5653")
		tb.wait(".choice[aria-current]")
		want(t, "whether a guess causes the failure", tb.exists(".stage .harm"), false)
		tb.click("[data-node=om2] #move")
		tb.wait("[data-node=om2] .harm")
		says(t, tb, "#outcome", "No.", "You said: OK")

		tb.click("#turn-next")
		tb.click("[data-node=om2] [role=switch][aria-checked=false]")
		tb.wait("[role=switch][aria-checked=true]")
		want(t, "whether the patched run causes the failure", tb.exists(".stage .harm"), false)
		says(t, tb, ".tale", "Now om2 waits")
		tb.click("[role=switch]")
		tb.wait("[data-node=om2] .harm")
		tb.awaitsAddress(walkthrough + "patch")
		if s == scriptOn {
			axe(t, tb)
		}
	})
}

// TestTakeOver leaves a chapter for the step page, and comes back with one key.
func TestTakeOver(t *testing.T) {
	t.Parallel()
	walkthrough := startWalkthrough(t)
	tb := newTab(t, scriptOn)
	openLive(tb, walkthrough+"deletes")
	want(t, "what is shared", tb.attr("#share input", "value"), walkthrough+"deletes?d=af6d")
	tb.click("#look")
	tb.wait(`#view[data-step="11"]:not([data-chapter])`)
	tb.press(kb.ArrowRight)
	tb.wait(`#view[data-step="12"]`)
	tb.reload()
	settled(tb, scriptOn)
	tb.press("w")
	tb.wait(`#view[data-chapter="deletes"]`)
	tb.click(".progress")
	tb.click("#chapters li:first-child a")
	tb.awaitsAddress(walkthrough + "harm")
}

// TestChaptersInSight checks on two laptops that the fullest chapters show what they point at.
func TestChaptersInSight(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	for _, chapter := range []string{
		"16810/walk/scm-believes?answer=shown", "16810/walk/hole-copied", "16810/walk/asks-first?answer=oldgap",
		"16810/walk/patch", "17458/walk/fixes?answer=trustearly", "16832/walk/om3-crashes", "16804/walk/fixes?answer=termsrunning",
	} {
		tb.open(base + "/s/hdds-" + chapter)
		tb.wait(".story-line :is(.key-event, .trial)")
		for _, size := range [][2]int{{1440, 780}, {1366, 650}} {
			tb.size(size[0], size[1])
			wantInSight(t, tb, ".stage :is(.name, .harm, .cause)", ".tale", ".story-line :is(.lines, .trial)", "#turn-next")
		}
	}
}

// TestWordsPoint points at a node and a place in the text, before and after the reader's turn.
func TestWordsPoint(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	openLive(tb, common(t)+"/s/hdds-17458/walk/timing")
	premise := tb.text(".says")
	tb.click(".says [data-names-node=om2]")
	tb.wait(".is-mentioned[data-node=om2]")
	want(t, "whether another node is marked", tb.exists(".is-mentioned:not([data-node=om2], [data-node=om2] *)"), false)

	tb.click("#try-oldearly")
	tb.wait("#premise")
	want(t, "the premise", tb.text("#premise"), premise)
	tb.click("#premise [data-names-cells]")
	tb.wait("[data-place=table-cache] .is-mentioned")
	tb.click("#chapter")
	tb.wait("#view:not(:has(.is-mentioned))")
}

// TestMoveOnAPhone makes the move with the button beside its text.
func TestMoveOnAPhone(t *testing.T) {
	t.Parallel()
	base := common(t)
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := newTab(t, s)
		tb.size(390, 844)
		tb.open(base + "/s/hdds-17458/walk/om1-flushes")
		settled(tb, s)
		wantInSight(t, tb, ".says", "#move-here")
		tb.click("#move-here")
		tb.wait("#outcome")
		wantInSight(t, tb, "#outcome")
	})
}

// The small word "current" of a leader stands on a strong fill in this chapter.
func TestStripOfAChapterHasContrast(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	openLive(tb, common(t)+"/s/hdds-16804/walk/timing")
	says(t, tb, ".stage .outside", "current")
	for _, isDark := range []bool{false, true} {
		tb.dark(isDark)
		axe(t, tb, "color-contrast")
	}
}

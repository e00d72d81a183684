//go:build browser

package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// A teacher leads a class from one bug of the lecture to the next with a remote, although Present is off. The server
// restarts twice while a student who has voted is away.
func TestLectureInAClass(t *testing.T) {
	t.Parallel()
	const vote = "#ask li:first-child .choice"
	base, stop, again := mortal(t)
	teacher, classroom := startClass(t, base+"/s/hdds-17579/walk/diverge/in-short")
	voter := joinClass(t, classroom)
	other := joinClass(t, classroom)
	for _, tb := range []*tab{teacher, voter, other} {
		tb.allowConsole("WebSocket")
		tb.allowConsole("net::ERR_") // a killed server leaves requests without an answer
	}
	restart := func() {
		stop()
		teacher.wait("html:not([data-live])")
		again()
		awaitText(teacher, "#present-now", "0 of 1 has voted")
	}

	teacher.press(kb.PageDown)
	voter.wait(`#view[data-chapter="missing-piece"] .new-bug`)
	want(t, "the marked entry of the teacher's menu", teacher.attr(`#course [aria-current=true]`, "href"), "/s/hdds-16810/walk/diverge/missing-piece")
	for _, slide := range []string{"#move", "#outcome", "#ask"} {
		teacher.press(kb.PageDown)
		teacher.wait(slide)
	}
	voter.click(vote)
	awaitText(teacher, "#present-now", "1 of 2 have voted")
	voter.open(base + "/help")
	other.open(base + "/help")
	awaitText(teacher, "#present-now", "1 of 1 has voted")
	openLive(other, classroom)
	awaitText(teacher, "#present-now", "1 of 2 have voted")

	restart()
	openLive(voter, classroom) // the question is still open, so the vote counts again
	awaitText(teacher, "#present-now", "1 of 2 have voted")
	voter.wait(vote + ".voted")

	voter.open(base + "/help")
	restart()
	teacher.press(kb.PageDown)
	other.wait("#outcome")
	openLive(voter, classroom)
	awaitText(voter, "#along", "Your vote was not counted")
}

// A class predicts what the patch does. Its votes outlast the teacher's first switch, which is not enough.
func TestClassPredictsThePatch(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, common(t)+"/s/hdds-16810/walk/diverge/patch")
	student := joinClass(t, classroom)
	student.click("#ask li:nth-child(2) .choice")
	awaitText(teacher, "#present-now", "1 of 1 has voted")

	teacher.click("#flip-d3")
	student.wait("#outcome.x")
	want(t, "whether one switch ends the vote", student.exists("#vote-result"), false)

	teacher.click("#flip-d2")
	student.wait("#vote-result")
	says(t, student, "#outcome", "Right.")
}

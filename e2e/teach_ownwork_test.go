//go:build browser

package e2e_test

import (
	"strings"
	"testing"
)

const (
	challengeList = "/s/hdds-17458/challenge"
	taskSolution  = "e1.e1.e1.a1.a2.a2.a2.a2"
	solvedTask    = challengeList + "/lesson?e=" + taskSolution
	versionChoice = `[value="adapt.switch.om2.wait"]`
)

// listedResult returns what the list of challenges says of one of them.
func listedResult(tb *tab, list, name string) string {
	tb.t.Helper()
	tb.open(list)
	return eval[string](tb, `document.querySelector('[data-kept$="/`+name+`"]').textContent`)
}

func chooseEvents(tb *tab, codes string) {
	tb.t.Helper()
	for code := range strings.SplitSeq(codes, ".") {
		tb.click("#on-" + code)
	}
}

func TestLinkedRunDoesNotScore(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	wantNoScore := func(name, after string) {
		t.Helper()
		tb.wait("[data-result]")
		want(t, "whether the page says that it does not score after "+after, tb.exists("#linked-run:not([hidden])"), true)
		want(t, "the result after "+after, listedResult(tb, base+challengeList, name), "")
	}

	openLive(tb, base+solvedTask)
	wantNoScore("lesson", "a solved link")

	openLive(tb, base+strings.TrimSuffix(solvedTask, ".a2"))
	tb.click("#on-a2")
	tb.wait("[data-result]")
	tb.reload()
	wantNoScore("lesson", "the last event of a link")

	openLive(tb, base+solvedTask+"&k=7")
	for range 8 {
		tb.click("#go-forward")
	}
	wantNoScore("lesson", "stepping through a link")

	openLive(tb, base+challengeList+"/two-waits?h=n")
	wantNoScore("two-waits", "a link that answers “Nobody can”")

	openLive(tb, base+challengeList+"/fewest?v=om2.wait")
	wantNoScore("fewest", "a link with other versions")
}

// A player reloads, undoes a step in both ways, and finishes in another tab.
func TestOwnRunScores(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	openLive(tb, base+solvedTask+"&k=7") // at its start, a link has chosen nothing
	chooseEvents(tb, "e1.e1")
	awaitAddressOfState(t, tb, base) // the address follows quick steps after a pause
	tb.reload()
	tb.wait("html[data-live]")
	chooseEvents(tb, "a2")
	tb.click("#go-back")
	chooseEvents(tb, "e1.a1")
	tb.click("#hint")
	tb.wait(".hints")
	tb.back()
	tb.wait(".hints")
	want(t, "whether the run is taken for a link's", tb.exists("#linked-run:not([hidden])"), false)

	other := tb.newSibling()
	openLive(other, base+challengeList+"/lesson?e=e1.e1.e1.a1")
	other.wait(".hints")
	chooseEvents(other, "a2.a2.a2")
	eval[bool](other, `!!(location.href = document.getElementById("on-a2").href)`) // as before the page's script has come
	other.wait("html[data-live] [data-result]")
	const best = "✓ solved, your best is 10"
	want(t, "the result", listedResult(other, base+challengeList, "lesson"), best)

	openLive(other, base+solvedTask)
	want(t, "the result after a link to the same events without the hint", listedResult(other, base+challengeList, "lesson"), best)

	openLive(other, base+challengeList+"/two-waits")
	other.click("#nobody")
	other.wait("[data-result]")
	want(t, "the result of “Nobody can”", listedResult(other, base+challengeList, "two-waits"), "✓ solved")
}

func TestChallengeOffersItsVersions(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := newTab(t, s)
		for _, size := range [][2]int{{390, 844}, {1280, 720}} {
			tb.size(size[0], size[1])
			tb.open(common(t) + challengeList + "/fewest")
			settled(tb, s)
			if !tb.exists("#version-om2") {
				t.Fatal("the challenge has no button for the version of om2")
			}
			wantInSight(t, tb, "#version-om1", "#version-om2")
			tb.click("#version-om2")
			tb.click(versionChoice)
			tb.wait("[data-result]")
			says(t, tb, "#version-om2", "wait for the flush")
		}
		if s == scriptOn {
			want(t, "the result", listedResult(tb, common(t)+challengeList, "fewest"), "✓ solved, your best is 1")
		}
	})
}

func TestAnswersOutlastTheTab(t *testing.T) {
	t.Parallel()
	const question = "/s/hdds-17458/walk/simple-fix"
	const answered = `#view[data-resume*="?"]`
	turnTo := func(tb *tab, chapter string) {
		t.Helper()
		tb.click("#schedule")
		tb.click(`#chapters li [href$="/` + chapter + `"]`)
		tb.wait(`#view[data-chapter="` + chapter + `"]`)
	}
	first := beginGrid(t)
	turnTo(first, "simple-fix")
	first.click("#ask li:first-child .choice")
	first.wait(answered)
	first.back() // to the open question, which does not take the answer back
	first.wait(`#view[data-resume$="/simple-fix"]`)
	turnTo(first, "is-back")

	second := first.newSibling()
	openLive(second, common(t)+bookmarkedChapter+"?answer=oldevicted") // somebody else's grid
	openLive(second, common(t)+"/s/hdds-17458/walk/is-back")
	turnTo(second, "timing")
	want(t, "whether another tab has the grid", second.exists(begunGrid), true)

	third := first.newSibling()
	openLive(third, common(t)+question)
	want(t, "whether the chapter's own address shows the answer", third.exists(answered), true)
	third.click("#schedule")
	third.click("#clear-answers")
	third.wait(`#view[data-chapter="is-back"]`)
	want(t, "whether anything is left to clear", third.exists("#clear-answers"), false)

	turnTo(second, "simple-fix")
	want(t, "whether Start again has left the answer to another tab", second.exists(answered), false)
	turnTo(second, "timing")
	want(t, "whether Start again has emptied the grid", second.exists("#try-oldearly.untried"), true)
}

func TestClassLeavesTheAnswersAlone(t *testing.T) {
	t.Parallel()
	const ownProgress = `JSON.stringify(Object.entries(localStorage).filter(([key]) => /^viz.(experiment|lesson)/.test(key)).sort())`
	student := beginGrid(t)
	before := eval[string](student, ownProgress)
	want(t, "whether the browser keeps the grid", strings.Contains(before, "viz.experiment"), true)
	teacher, classroom := startClass(t, common(t)+bookmarkedChapter)
	openLive(student, classroom)
	want(t, "whether the class has the student's grid", student.exists("#try-oldearly.untried"), true)
	student.click("#mark-oldearly")
	teacher.click("#try-oldflushed")
	student.wait("#try-oldflushed:not(.untried)")
	teacher.click("#clear-votes")
	student.wait("#try-oldflushed.untried")
	want(t, "the student's own progress", eval[string](student, ownProgress), before)
}

// Two students lose their connection and then choose the right answer, which the teacher reveals meanwhile.
// One of them had voted before.
func TestVoteIsJudgedAsCounted(t *testing.T) {
	t.Parallel()
	const wrong, right = "#ask li:nth-child(1) .choice", "#ask li:nth-child(3) .choice"
	teacher, classroom := startClass(t, common(t)+"/s/hdds-17458/walk/simple-fix")
	network := newLine(t, common(t))
	changer := joinClass(t, strings.Replace(classroom, common(t), network.base, 1))
	latecomer := joinClass(t, strings.Replace(classroom, common(t), network.base, 1))
	changer.click(wrong)
	awaitText(teacher, "#present-now", "1 of 2 have voted")
	network.lose()
	for _, tb := range []*tab{changer, latecomer} {
		tb.allowConsole("WebSocket")
		tb.click(right)
		tb.wait(right + ".voted")
	}
	teacher.click(right)
	teacher.wait("#tally")
	network.cut()

	changer.wait("#vote-result")
	want(t, "whether the counted vote is judged wrong", changer.exists("#outcome.wrong"), true)
	latecomer.wait("#vote-result")
	want(t, "whether a vote that was not counted is judged", latecomer.exists("#outcome:is(.o, .wrong)"), false)
	says(t, changer, "#along", "earlier vote counts")
}

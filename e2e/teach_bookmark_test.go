//go:build browser

package e2e_test

import "testing"

const (
	bookmarkedChapter = "/s/hdds-17458/walk/timing"
	walkthroughLink   = `.sections [href*="/walk/"]`
	continueLink      = `.resume[href*="hdds-17458"]`
	begunGrid         = "#experiment:has(#try-oldearly.bad):has(#mark-oldflushed[data-marked])"
)

// beginGrid returns a tab whose reader has marked one cell, and tried another.
func beginGrid(t *testing.T) *tab {
	t.Helper()
	tb := newTab(t, scriptOn)
	openLive(tb, common(t)+bookmarkedChapter)
	tb.click("#mark-oldflushed")
	tb.click("#try-oldearly")
	tb.wait(begunGrid)
	return tb
}

func TestBookmarkSurvivesTheTopBar(t *testing.T) {
	t.Parallel()
	tb := beginGrid(t)
	for _, section := range []string{":first-child", `[href*="/check"]`, `[href*="/about"]`, `[href*="/walk/"]`} {
		tb.click(".sections > " + section)
		tb.wait("html[data-scripted] .sections > " + section + "[aria-current]")
		tb.click(walkthroughLink)
		tb.wait("html[data-scripted] " + begunGrid)
	}
	tb.click(".brand")
	tb.wait("#primer.large")
	eval[bool](tb, "!sessionStorage.clear()") // as in a new tab
	tb.open(common(t) + "/lessons")
	tb.click(continueLink)
	tb.wait(begunGrid)
}

func TestLinkToAChapterWinsOverTheBookmark(t *testing.T) {
	t.Parallel()
	tb := beginGrid(t)
	openLive(tb, common(t)+"/s/hdds-17458?p=report&t=is-back")
	tb.click(walkthroughLink)
	tb.wait(`#view[data-chapter="is-back"]`)
}

func TestBookmarkKeepsTheWayBackToARun(t *testing.T) {
	t.Parallel()
	tb := beginGrid(t)
	openLive(tb, common(t)+"/s/hdds-17458?e=a1.a2")
	tb.click(walkthroughLink)
	tb.wait(begunGrid)
	tb.wait(`.sections [href$="e=a1.a2"]`)
}

// TestBookmarkOfAnOlderTab has the storage of release 0.14, whose bookmark lacks the grid.
func TestBookmarkOfAnOlderTab(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.before(`localStorage.setItem("viz.lesson./s/hdds-17458/walk/is-back", '{"link":"` + bookmarkedChapter + `","number":5}');
		sessionStorage.setItem("viz.experiment.` + bookmarkedChapter + `", "` + bookmarkedChapter + `?answer=oldearly&marks=oldflushed")`)
	tb.open(common(t) + "/lessons")
	tb.click(continueLink)
	tb.wait(begunGrid)
}

func TestStartAgainEmptiesTheGrids(t *testing.T) {
	t.Parallel()
	tb := beginGrid(t)
	openLive(tb, common(t)+"/s/hdds-17458/walk/summary")
	tb.click("#walk-again")
	tb.wait(`#view[data-chapter="is-back"]`)
	tb.click("#schedule")
	tb.click(`#chapters [href$="/timing"]`)
	tb.wait("#try-oldearly.untried")
}

func TestClassLeavesTheBookmarkAlone(t *testing.T) {
	t.Parallel()
	const bookmark = `localStorage.getItem("viz.lesson./s/hdds-17458/walk/is-back")`
	teacher, _ := startClass(t, common(t)+bookmarkedChapter)
	before := eval[string](teacher, bookmark)
	teacher.click("#schedule")
	teacher.click(`#chapters [href$="/is-back"]`)
	teacher.wait(`#view[data-chapter="is-back"]`)
	want(t, "the bookmark", eval[string](teacher, bookmark), before)
	teacher.click(".sections > :first-child")
	teacher.wait("#view:not([data-chapter])")
	teacher.click(walkthroughLink)
	teacher.wait(`#view[data-chapter="is-back"]`)
	want(t, "the bookmark after a visit to Run", eval[string](teacher, bookmark), before)
}

func TestClassKeepsItsChapter(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, common(t)+bookmarkedChapter)
	student := newTab(t, scriptOn)
	openLive(student, classroom)
	teacher.click("#try-oldearly")
	teacher.wait("#try-oldearly.bad")
	teacher.click(walkthroughLink)
	if got := teacher.attr("#view", "data-chapter"); got != "timing" {
		t.Fatalf("Walkthrough leads to the chapter %q, want the class's chapter timing", got)
	}

	student.wait(`.sections [href*="/walk/timing"]`)

	teacher.click(".sections > :first-child")
	student.wait("#view:not([data-chapter])")
	teacher.reload()
	teacher.wait("html[data-live]")
	teacher.click(walkthroughLink)
	teacher.wait(`#view[data-chapter="timing"] #try-oldearly.bad`)
	student.wait(`#view[data-chapter="timing"]`)
}

// A chapter keeps its answer while the reader is in another one, until the reader asks again.
func TestQuestionKeepsItsAnswer(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	openLive(tb, common(t)+"/s/hdds-16810/walk/d2-repairs")
	leaveAndReturn := func() {
		tb.click("#turn-previous")
		tb.wait(`#view[data-chapter="healthy"]`)
		tb.click("#schedule")
		tb.click(`#chapters [href$="/d2-repairs"]`)
		tb.wait(`#view[data-chapter="d2-repairs"]`)
	}
	tb.click("#ask li:first-child .choice")
	tb.wait("#outcome.wrong")
	leaveAndReturn()
	want(t, "whether the wrong answer is still there", tb.exists("#outcome.wrong"), true)
	tb.click("#answers summary")
	tb.click("#answers .small a")
	leaveAndReturn()
	want(t, "whether the question is open again", tb.exists("#ask"), true)
}

func TestLectureSurvivesTheTopBar(t *testing.T) {
	t.Parallel()
	const inLecture = `html[data-scripted] [data-in-lecture] ` + begunGrid
	tb := newTab(t, scriptOn)
	openLive(tb, common(t)+"/s/hdds-17458/walk/diverge/timing?marks=oldflushed&tried=oldearly")
	for _, section := range []string{":first-child", `[href*="/check"]`, `[href*="/about"]`} {
		tb.click(".sections > " + section)
		tb.wait("html[data-scripted] .sections > " + section + "[aria-current]")
		tb.click(walkthroughLink)
		tb.wait(inLecture)
	}
	openLive(tb, common(t)+"/s/hdds-17458?e=a1.a2") // as after a counterexample of Check
	tb.click(walkthroughLink)
	tb.wait(inLecture)
	tb.open(common(t) + "/lessons")
	tb.click(continueLink)
	tb.wait(inLecture)
}

// The worksheet does not know the chapter from which it was opened, so its way back is the bookmark.
func TestWorksheetLeadsBackToTheLecture(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	openLive(tb, common(t)+"/s/hdds-17579/walk/diverge/timing")
	tb.open(common(t) + "/s/hdds-17458/worksheet/diverge")
	tb.wait(`#to-lecture[href*="/s/hdds-17579/walk/diverge/timing"]`)
}

func TestClassReturnsToItsChapterOfTheLecture(t *testing.T) {
	t.Parallel()
	const chapter = `#view[data-chapter-link="/s/hdds-17579/walk/diverge/in-short"]`
	teacher, classroom := startClass(t, common(t)+"/s/hdds-17579/walk/diverge/in-short")
	student := newTab(t, scriptOn)
	openLive(student, classroom)
	teacher.click(`[popovertarget="course"]`)
	teacher.click(`#course [href*="/walk/primer-"]`)
	student.wait(`#view[data-chapter^="primer-"]`)
	teacher.click(`[popovertarget="course"]`)
	teacher.click("#course [data-lecture]")
	teacher.wait(chapter)
	student.wait(chapter)
}

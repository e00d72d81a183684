//go:build browser

package e2e_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"interleave/engine"
	"interleave/scenarios"
)

// TestNewcomer takes a newcomer's path with the keyboard: from the start page through a
// walkthrough to a challenge, which he solves, and whose result somebody else opens.
func TestNewcomer(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	s := engine.Find(scenarios.All(), "hdds-16810")
	tb.open(base + "/")
	tb.click("#to-lessons")
	tb.click("#lessons a[href*=hdds-16810]")
	settled(tb, scriptOn)
	for tb.exists("#turn-next") {
		at := tb.location()
		tb.press("n")
		tb.awaits("the next chapter", func() bool { return tb.location() != at })
	}
	tb.click("#task")
	tb.wait(".posed")
	settled(tb, scriptOn)
	task, _ := s.Challenge("lesson")
	says(t, tb, ".verdict", task.Goal, "Click the events")
	tb.click("#hint")
	tb.wait(".hints li")
	for code := range strings.SplitSeq(task.Solution, ".") {
		length := tb.attr("#view", "data-length")
		tb.press(tb.attr(`.ev[data-event="`+code+`"]`, "data-number"))
		tb.awaits("the event "+code, func() bool { return tb.attr("#view", "data-length") != length })
	}
	const solved = "Solved in 8 events and 1 hint. No run is shorter. With a penalty of 2, the score is 10."
	says(t, tb, ".verdict", solved)
	axe(t, tb)
	tb.dark(true)
	axe(t, tb, "color-contrast")
	link := tb.attr("#share .copy[value]", "value")
	tb.press(kb.ArrowLeft)
	tb.wait(`#view[data-step="17"]`)
	want(t, "whether the step before the goal is solved", tb.exists("[data-result]"), false)
	other := newTab(t, scriptOff)
	other.open(link)
	says(t, other, ".verdict", solved)
	tb.open(base + "/s/hdds-16810/challenge")
	tb.awaits("the result", func() bool { return tb.text(`[data-kept="hdds-16810/lesson"]`) == "✓ solved, your best is 10" })
	axe(t, tb)
}

// TestTasksInSight solves the task of each walkthrough by mouse in a small window. All its buttons must stay
// in sight, and the hint too.
func TestTasksInSight(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	tb.size(1280, 720)
	for _, s := range scenarios.All() {
		task, ok := s.Challenge("lesson")
		if !ok {
			continue
		}
		openLive(tb, base+"/s/"+s.ID+"/challenge/lesson?h=1")
		for code := range strings.SplitSeq(task.Solution, ".") {
			wantInSight(t, tb, ".stage .event-slot>.event", ".hints", "#hint")
			tb.click("#on-" + code)
		}
		tb.wait("#next-task")
	}
	tb.size(820, 1180)
	openLive(tb, base+"/s/hdds-17579/challenge/lesson") // om2 has seven buttons
	const boxEnd = `document.querySelector(".node[data-node=om2]").getBoundingClientRect().bottom`
	const cellsBegin = `document.querySelector(".boxed [data-node=om2] .thing").getBoundingClientRect().top`
	want(t, "whether a tablet shows the buttons above the cells", eval[bool](tb, boxEnd+" <= "+cellsBegin), true)

	tb.size(390, 790) // what the bar of a class leaves of a phone
	openLive(tb, base+"/s/hdds-17579/challenge/lesson")
	const logsEnd = `Math.max(...[...document.querySelectorAll("[data-column=raft-log] .thing")].map((e) => e.getBoundingClientRect().bottom))`
	const dockBegin = `document.querySelector(".boxes > .dock").getBoundingClientRect().top`
	eval[bool](tb, `(document.querySelector(".panes").scrollTop = document.querySelector(".task > .dim").offsetHeight + 8, true)`)
	want(t, "whether a phone shows both logs above the buttons, after the premise", eval[bool](tb, logsEnd+" <= "+dockBegin), true)
	wantInSight(t, tb, "#hint")
	eval[bool](tb, `(document.querySelector(".panes").scrollTop = 400, true)`)
	tb.click("#hint")
	tb.wait(".hints")
	wantInSight(t, tb, ".hints", "#hint")
	tb.click("#hint")
	tb.click("#hint")
	tb.wait("#look-ahead")
	wantInSight(t, tb, "#look-ahead")
	tb.click("#start-again")
	tb.wait(".hints")
	wantInSight(t, tb, ".posed h1")
}

func TestPhoneShowsBothCardsOfATask(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(390, 844)
	openLive(tb, common(t)+"/s/hdds-16804/challenge/lesson")
	want(t, "whether a pointer has to lead to d1", tb.exists("#offscreen"), false)
	wantInSight(t, tb, ".stage .event-slot>.event")
}

// TestTaskControlsStay checks that a task's buttons are in sight, and keep their places when others come and go.
func TestTaskControlsStay(t *testing.T) {
	t.Parallel()
	const place = `JSON.stringify(document.getElementById("start-again").getBoundingClientRect())`
	tb := newTab(t, scriptOff)
	for _, size := range [][2]int{{390, 844}, {1280, 720}} {
		tb.size(size[0], size[1])
		tb.open(common(t) + "/s/hdds-17579/challenge/with-the-patch")
		wantInSight(t, tb, "#hint", "#nobody", "#start-again")
		before := eval[string](tb, place)
		tb.open(common(t) + "/s/hdds-17579/challenge/with-the-patch?h=3")
		eval[bool](tb, `(document.querySelector(".panes").scrollTop = 400, true)`)
		wantInSight(t, tb, "#look-ahead", "#start-again")
		want(t, "the place of Start again", eval[string](tb, place), before)
	}
}

// On a phone, a task's premise stands between its buttons and the diagram, and a move does not take it away.
func TestPhoneShowsThePremise(t *testing.T) {
	t.Parallel()
	const premise = ".task > .dim"
	const premiseEnd = `document.querySelector(".task > .dim").getBoundingClientRect().bottom`
	const diagramTop = `document.querySelector(".stage").getBoundingClientRect().top`
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := newTab(t, s)
		tb.size(390, 844)
		for _, id := range tickets {
			task, _ := engine.Find(scenarios.All(), id).Challenge("lesson")
			link := common(t) + "/s/" + id + "/challenge/lesson"
			tb.open(link)
			wantInSight(t, tb, premise)
			want(t, "whether the premise of "+id+" is above the diagram", eval[bool](tb, premiseEnd+" <= "+diagramTop), true)
			end := eval[float64](tb, premiseEnd)
			first, _, _ := strings.Cut(task.Solution, ".")
			tb.open(link + "?e=" + first)
			want(t, "the end of the premise of "+id+" after a move", eval[float64](tb, premiseEnd), end)
		}
	})
}

// TestPresent shows reports to a class: with the keys of a remote control, large, nothing out
// of sight, and a second window that follows.
func TestPresent(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	tb.size(1280, 720)
	for _, s := range scenarios.All() {
		openLive(tb, base+"/s/"+s.ID+"?p=report")
		if !tb.exists("html[data-present]") {
			tb.press("f")
		}
		tb.press(kb.PageUp)
		tb.awaits("the step before", func() bool { return tb.attr("#view", "data-step") != tb.attr("#view", "data-length") })
		tb.press(kb.PageDown)
		tb.awaits("the last step", func() bool { return tb.attr("#view", "data-step") == tb.attr("#view", "data-length") })
		if over := eval[int](tb, `document.getElementById("board").scrollHeight - document.getElementById("board").clientHeight`); over > 1 {
			t.Errorf("%s: %d pixels of the board are out of sight, want at most 1", s.ID, over)
		}
		const filled = `(document.querySelector("#board .stage").offsetHeight / document.getElementById("board").clientHeight)`
		const isWidest = `parseFloat(getComputedStyle(board).getPropertyValue("--stage-text")) > board.clientWidth / 68`
		if share := eval[float64](tb, filled); share < 0.85 && !eval[bool](tb, isWidest) {
			t.Errorf("%s: the diagram has %.0f%% of the board's height, want at least 85%%", s.ID, 100*share)
		}
		tb.screenshot("present-" + s.ID)
	}
	axe(t, tb, "color-contrast-enhanced")
	tb.dark(true)
	axe(t, tb, "color-contrast-enhanced")
	tb.press("b")
	want(t, "whether the screen is blank", eval[bool](tb, `getComputedStyle(document.body).visibility === "hidden"`), true)
	blanked := tb.location()
	tb.press(kb.PageUp)
	settled(tb, scriptOn)
	want(t, "whether a key leaves the screen blank", tb.exists("html[data-blank]"), false)
	want(t, "the address after that key", tb.location(), blanked)
	eval[string](tb, `(new BroadcastChannel("viz.present").onmessage = (e) => document.body.dataset.heard = e.data, "")`)
	tb.press(kb.PageUp)
	tb.awaits("what the other window hears", func() bool { return strings.HasSuffix(tb.location(), tb.attr("body", "data-heard")) })
	eval[string](tb, `window.name = "viz-notes"`)
	tb.reload()
	settled(tb, scriptOn)
	want(t, "whether the window of the notes is large, too", tb.exists("html[data-present]"), false)
	eval[string](tb, `(new BroadcastChannel("viz.present").postMessage("/s/hdds-17458?k=15&p=report"), "")`)
	tb.awaitsAddress(base + "/s/hdds-17458?k=15&p=report")
}

// The solved task of a walkthrough shows the way to the next one, in a window of any size.
func TestTaskLeadsToTheNextWalkthrough(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := newTab(t, s)
		for _, size := range [][2]int{{390, 844}, {820, 1180}, {1280, 720}} {
			tb.size(size[0], size[1])
			tb.open(common(t) + "/s/hdds-17458/challenge/lesson?e=e1.e1.e1.a1.a2.a2.a2.a2")
			if !tb.exists("#onward") {
				t.Fatal("the solved task does not lead on")
			}
			wantInSight(t, tb, "#onward")
			tb.click("#onward")
			tb.wait(`#view[data-chapter="not-found"]`)
		}
	})
}

// In a class, the teacher takes everybody to the next walkthrough. A student who is done waits for that.
func TestTeacherLeadsOnFromTheTask(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, common(t)+"/s/hdds-17458/walk/summary")
	student := joinClass(t, classroom)
	teacher.click("#onward")
	for _, tb := range []*tab{student, teacher} {
		tb.wait(".posed")
		for _, event := range strings.Fields("e1 e1 e1 a1 a2 a2 a2 a2") {
			tb.click("#on-" + event)
		}
		tb.wait(".win")
	}
	const isOffered = `!!document.getElementById("onward")?.checkVisibility({visibilityProperty: true})`
	want(t, "whether a student is offered the next walkthrough", eval[bool](student, isOffered), false)
	if !eval[bool](teacher, isOffered) {
		t.Fatal("the teacher is not offered the next walkthrough")
	}
	teacher.click("#onward")
	student.wait(`#view[data-chapter="not-found"]`)
	says(t, student, "#along", "You are following the class")
}

// The address holds the hints, so an earlier address has none. The page and the list must count them all the same.
func TestBestScoreCountsHintsUntilSolved(t *testing.T) {
	t.Parallel()
	list := common(t) + "/s/hdds-17458/challenge"
	tb := newTab(t, scriptOn)
	solve := func() {
		for _, event := range strings.Fields("e1 e1 e1 a1 a2 a2 a2 a2") {
			tb.click("#on-" + event)
		}
		tb.wait(".win")
	}
	best := func() string {
		const kept = `[data-kept="hdds-17458/lesson"]`
		tb.open(list)
		awaitText(tb, kept, "solved")
		return tb.text(kept)
	}

	openLive(tb, list+"/lesson")
	tb.click("#hint")
	tb.wait(".hints")
	openLive(tb, list+"/lesson")
	solve()
	says(t, tb, ".verdict", "the score is 10")
	solved := tb.location()
	want(t, "the best score after a hint", best(), "✓ solved, your best is 10")

	openLive(tb, solved)
	want(t, "the best score after another look at that solution", best(), "✓ solved, your best is 10")

	openLive(tb, list+"/lesson")
	solve()
	want(t, "the best score after a new attempt", best(), "✓ solved, your best is 8")
}

// TestHintsOfAnOlderBrowser has the storage of release 0.22, which kept only the penalty.
func TestHintsOfAnOlderBrowser(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.before(`localStorage.getItem("viz.penalties") ?? localStorage.setItem("viz.penalties", '{"hdds-17458/lesson":4}')`)
	openLive(tb, common(t)+"/s/hdds-17458/challenge/lesson")
	tb.awaitsAddress(common(t) + "/s/hdds-17458/challenge/lesson?h=2")
}

func TestStudentKeepsTheAttemptAfterTheAnswer(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, common(t)+"/s/hdds-17458/walk/summary")
	student := joinClass(t, classroom)
	teacher.click("#onward")
	student.click("#on-e1")
	for range 3 {
		student.click("#hint")
	}
	student.wait("#look-ahead")
	attempt := student.attr("html", "data-at")
	student.click("#look-ahead")
	student.click("#return")
	student.wait(".posed")
	want(t, "the attempt", student.attr("html", "data-at"), attempt)
}

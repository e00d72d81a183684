//go:build browser

package e2e_test

import (
	"path"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"interleave/engine"
	"interleave/engine/teach/walkthrough"
	"interleave/scenarios"
)

// TestOrders takes the harmless order and takes it back, with a script and without.
func TestOrders(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		base := common(t)
		tb := newTab(t, s)
		tb.open(base + "/s/etcd-13766/walk/crash")
		settled(tb, s)
		tb.click("#rival")
		tb.wait("#outcome.wrong #undo-turn")
		says(t, tb, "#outcome", "No. This order does not fail.")
		want(t, "whether the rival causes the failure", tb.exists(".stage .harm"), false)
		tb.click("#undo-turn")
		tb.click("#move")
		tb.wait("#outcome[data-harms]")
		says(t, tb, "#outcome", "Right. This order leads to the failure.")

		tb.open(base + "/s/hdds-16810/walk/patch")
		settled(tb, s)
		tb.click("#flip-d3")
		tb.wait("#outcome.x")
		want(t, "the switch of d2", tb.attr("#flip-d2", "aria-checked"), "false")
		want(t, "whether one switch leaves the failure", tb.exists(".stage .harm"), true)
		tb.click("#flip-d2")
		tb.wait("#flip-d2[aria-checked=true]")
		want(t, "whether both switches leave the failure", tb.exists(".stage .harm"), false)
		tb.click("#flip-d3")
		tb.wait("#flip-d3[aria-checked=false]")
		want(t, "the switch of d2 after that of d3 is off", tb.attr("#flip-d2", "aria-checked"), "true")
	})
}

// TestStudentReturnsToClass leaves a class by the browser's Back, first by accident and then on purpose.
func TestStudentReturnsToClass(t *testing.T) {
	t.Parallel()
	base := startViz(t)
	teacher := newTab(t, scriptOn)
	student := newTab(t, scriptOn)
	teacher.open(base + "/teach")
	teacher.click("#lessons button[value$=is-back]")
	classroom := teacher.location()
	const joined = `sessionStorage.getItem("viz.joined")`
	for _, page := range []string{"/", "/s/hdds-17458?k=15&p=report"} {
		student.open(base + page)
		student.open(classroom)
		student.back()
		student.click("#rejoin a")
		student.awaitsAddress(classroom)
		student.wait("html[data-live] #along")
		want(t, "whether the class offers itself", student.exists("#rejoin"), false)
	}
	student.back()
	student.wait("#rejoin")
	student.click("#go-back")
	want(t, "whether the offer covers the page after a click beside it", student.exists("#rejoin"), false)
	student.open(base + "/s/hdds-17458?k=15&p=report")
	student.wait("#rejoin")
	axe(t, student)
	eval[bool](student, `(addEventListener("click", () => (self.clicks = (self.clicks ?? 0) + 1)), true)`)
	eval[bool](student, `!!timers.held.add("removeCover")`)
	student.doubleClick("#rejoin button")
	want(t, "the clicks that the page gets of a double click", eval[int](student, "clicks"), 1)
	student.wait("html:not([data-busy~=step])")
	want(t, "the step after a double click above the timeline", student.attr("#view", "data-step"), "15")
	want(t, "whether the offer stays after Leave", student.exists("#rejoin"), false)
	want(t, "the class after Leave", eval[string](student, joined), "")
	want(t, "whether the cover waits for its timer", eval[bool](student, `timers.fire("removeCover")`), true)
	want(t, "whether the cover stays after that", student.exists("#rejoin-cover"), false)

	student.allowConsole("status of 404")
	eval[bool](student, `!sessionStorage.setItem("viz.joined", "/room/aaaaaaaa")`)
	student.open(base + "/")
	student.awaits("a class that is gone to be forgotten", func() bool { return eval[string](student, joined) == "" })
	want(t, "whether a class that is gone is offered", student.exists("#rejoin"), false)
}

// TestTeacherEndsTheClass ends a class during a vote, resumes it, and ends it again.
func TestTeacherEndsTheClass(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, common(t)+"/s/hdds-17458/walk/timing")
	student := newTab(t, scriptOn)
	openLive(student, classroom)
	student.click("#mark-oldearly")
	awaitText(teacher, "#present-now", "1 of 1")
	endClass := func() {
		teacher.click("[popovertarget=invite]")
		teacher.doubleClick("#end-class")
		awaitText(student, "#along", "has ended")
	}
	endClass()
	teacher.click("#resume-class")
	awaitText(student, "#along", "This is your vote")
	awaitText(teacher, "#present-now", "1 of 1")

	endClass()
	student.click("#try-oldevicted")
	student.wait("#try-oldevicted.ok")
	student.reload()
	student.wait("#try-oldevicted.ok")
	says(t, student, "#along", "has ended")
	student.open(common(t) + "/")
	const script = `performance.getEntriesByType("resource").find(({name}) => /rejoin[^/]*\.js/.test(name))?.name`
	student.awaits("the script of the offer", func() bool { return eval[bool](student, "!!"+script) })
	eval[bool](student, `!!import(`+script+`).then((module) => module.offerClass()).then(() => (document.body.dataset.offered = !!self.rejoin))`)
	student.wait("body[data-offered]")
	want(t, "whether the class is offered", student.attr("body", "data-offered"), "false")
}

// TestClassStaysTogether takes a class with one code through a walkthrough, a challenge and the next
// walkthrough.
func TestClassStaysTogether(t *testing.T) {
	t.Parallel()
	base := startViz(t)
	c := &class{t: t, presenter: newTab(t, scriptOn), laptop: newTab(t, scriptOn), phone: newTab(t, scriptOn)}
	teacher := c.presenter
	student := c.laptop
	phone := c.phone
	everybody := c.everybody
	goTo := c.goToChapter
	teacher.open(base + "/teach")
	teacher.click("#lessons button[value$=is-back]")
	classroom := teacher.location()
	teacher.back()
	teacher.click("#open-class")
	teacher.awaitsAddress(classroom)
	student.open(classroom)
	phone.size(390, 844)
	phone.open(base + "/open?link=" + strings.ReplaceAll(strings.ToUpper(teacher.text("[popovertarget=invite] code")), " ", "+"))
	everybody(`#view[data-chapter="is-back"]`)

	c.part("followers_mark_the_cells", func(t *testing.T) {
		goTo("timing")
		everybody("#marking")
		student.click("#mark-oldflushed")
		phone.click("#mark-oldevicted")
		awaitText(teacher, "#present-now", "2 of 2 have voted")
		want(t, "whether a count or a result is shown", teacher.exists(".votes, .trial:not(.untried)"), false)
		teacher.click("#try-oldflushed")
		everybody("#try-oldflushed.bad")
		c.awaitVotes(".predict", "0 of 2, 1 of 2, 1 of 2, 0 of 2")
		student.wait("#mark-oldflushed[data-marked]")
		teacher.click("#try-oldevicted")
		everybody("#try-oldevicted.ok")
		everybody("#try-oldflushed.bad")
		phone.wait("#mark-oldevicted[data-marked] + .ok")
	})
	c.part("followers_read_who_moves", func(t *testing.T) {
		goTo("purge")
		want(t, "whether the move names its node", eval[bool](phone, `document.getElementById("instruction").innerText.includes("om1")`), true)
	})
	c.part("a_follower_goes_back_in_a_challenge", func(t *testing.T) {
		goTo("summary")
		teacher.click("#onward")
		everybody(".posed")
		teacher.reload()
		teacher.click("#to-lesson")
		everybody(`#view[data-chapter="summary"]`)
		teacher.click("#onward")
		everybody(".posed")
		for i, event := range strings.Fields("a1 a2 a2 a2 a2") {
			student.press(student.attr(`.ev[data-event="`+event+`"]`, "data-number"))
			student.shows(strconv.Itoa(8 + i))
		}
		student.click("#way-back")
		student.shows("11")
		student.click("#go-back")
		student.shows("10")
		student.press(kb.ArrowLeft)
		student.shows("9")
		teacher.click("#to-lesson")
		everybody(`#view[data-chapter="summary"]`)
		student.reload()
		student.wait("html[data-live]")
		teacher.click("#onward")
		student.shows("9")
	})
	c.part("the_next_lesson", func(t *testing.T) {
		teacher.click("[popovertarget=course]")
		teacher.wait(`#course [aria-current=true][href^="/s/hdds-17458/"] + [open]`)
		axe(t, teacher)
		teacher.click("#course a[href*=primer]")
		everybody(".overview")
		teacher.click(".map-pin#hdds-16810")
		everybody(`#view[data-chapter][data-run^="/s/hdds-16810"]`)
		goTo("summary")
		teacher.click(`.more-ways a[href*="/walk/"]`)
		everybody(`#view[data-chapter="side-by-side"]`)
	})
	c.goOnToOwnNotes(base)
	for _, tb := range []*tab{teacher, student, phone} {
		want(t, "the address of the page", path.Base(tb.location()), path.Base(classroom))
	}
}

// everybody waits until each page of the class is connected and has an element.
func (c *class) everybody(selector string) {
	for _, tb := range []*tab{c.presenter, c.laptop, c.phone} {
		tb.wait("html[data-live] " + selector)
	}
}

func (c *class) awaitVotes(selector, all string) {
	c.presenter.awaits("the votes", func() bool { return strings.Join(c.presenter.texts(selector+" .votes"), ", ") == all })
}

// TestClassVotesOnOrder has a class vote on which of two orders fails, twice.
func TestClassVotesOnOrder(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, common(t)+"/s/etcd-13766/walk/log")
	c := &class{t: t, presenter: teacher, laptop: newTab(t, scriptOn), phone: newTab(t, scriptOn)}
	student := c.laptop
	phone := c.phone
	everybody := c.everybody
	goTo := c.goToChapter
	votes := c.awaitVotes
	phone.size(390, 844)
	openLive(student, classroom)
	openLive(phone, classroom)
	c.part("followers_vote_on_the_order", func(t *testing.T) {
		goTo("ahead")
		student.click("#rival")
		phone.click("#rival")
		awaitText(teacher, "#present-now", "2 of 2 have voted")
		want(t, "whether a count is shown before the move", teacher.exists(".votes"), false)
		names := teacher.texts("#orders .order")
		goTo("summary")
		phone.reload()
		goTo("ahead")
		phone.wait("#rival.voted")
		teacher.click("#rival")
		everybody("#outcome[data-order]:not([data-harms])")
		votes("#tally li:not(.right)", "2 of 2")
		votes("#tally .right", "0 of 2")
		says(t, teacher, "#tally li", names[0])
		teacher.click("#undo-turn")
		everybody("#orders")
		phone.click("#leave")
		phone.click("#look")
		phone.click("#go-walk")
		phone.wait("html:not([data-free]) #rival.voted")
		phone.click("#move")
		awaitText(teacher, "#present-now", "2 of 2 have voted")
		teacher.click("#move")
		awaitText(student, "#outcome", "Your vote was wrong.")
		awaitText(phone, "#outcome", "Your vote was right.")
		want(t, "how often the result names the order", strings.Count(student.text("#outcome"), "m2 commits first"), 1)
		votes("#tally", "1 of 2, 1 of 2")
		says(t, teacher, "#tally li", names[0])
	})
	c.part("a_second_round", func(t *testing.T) {
		goTo("ahead")
		phone.wait(".voted")
		teacher.click("#clear-votes")
		awaitText(teacher, "#present-now", "0 of 2 have voted")
		phone.wait("#orders:not(:has(.voted))")
		phone.click("#move")
		awaitText(teacher, "#present-now", "1 of 2 have voted")
	})
}

func (c *class) goToChapter(name string) {
	c.presenter.click(".progress")
	c.presenter.click(`#chapters a[href$="/` + name + `"]`)
	c.everybody(`#view[data-chapter="` + name + `"]`)
}

// goOnToOwnNotes takes a class from a chapter to notes that the teacher writes, and to those of a link.
func (c *class) goOnToOwnNotes(base string) {
	teacher := c.presenter
	student := c.laptop
	phone := c.phone
	everybody := c.everybody
	c.part("the_teacher_s_own_notes", func(t *testing.T) {
		teacher.click("#look")
		everybody(`#view[data-step="7"]:not([data-chapter])`)
		openEditor(teacher)
		writeNote(teacher, 1, "Mine", "Two threads.")
		teacher.click("#note-read")
		everybody(`#view[data-chapter="note-1"]`)
		says(t, phone, ".tale", "Two threads.")
		teacher.click("#look")
		everybody(`#view:not([data-chapter])`)
		teacher.click("#to-note")
		everybody(`#view[data-chapter="note-1"]`)
	})
	c.part("a_draft_and_a_link_from_the_menu", func(t *testing.T) {
		teacher.click("[popovertarget=course]")
		teacher.fill("#course-link input", base+sharedLink(t, "Theirs"))
		teacher.click("#course-link button")
		awaitText(student, "#chapter", "Theirs")
		teacher.click("[popovertarget=course]")
		teacher.click("#course-drafts button")
		awaitText(student, "#chapter", "Mine")
	})
}

// eachScreen opens the first chapter of a walkthrough, and calls check for it and after each click
// on Next, until the summary.
func eachScreen(t *testing.T, tb *tab, id string, check func()) {
	t.Helper()
	course := walkthrough.Course([]*engine.Scenario{engine.Find(scenarios.All(), id)}) // a primer comes first
	openLive(tb, common(t)+course[len(course)-1].First.String())
	for !tb.exists(".sums-up") {
		check()
		before := tb.location()
		tb.click("#turn-next")
		tb.awaits("the next screen", func() bool {
			return tb.location() != before && tb.exists("html:not([data-busy]) #view:not([data-way])")
		})
	}
}

// TestWalkthroughOnAPhone checks that columns and replicas keep their order, that Back and Next do not cover
// an outlined place or the pointer to it, and that an answered question stays in sight.
func TestWalkthroughOnAPhone(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(390, 664)
	const swapsColumns = `[...document.querySelectorAll(".mid .column")].filter((e) => e.offsetWidth)
		.some((e, i, all) => i > 0 && e.getBoundingClientRect().top < all[i - 1].getBoundingClientRect().top)`
	const swapsRows = `[...document.querySelectorAll(".column > .row + .row")]
		.some((e) => e.getBoundingClientRect().top < e.previousElementSibling.getBoundingClientRect().top)`
	const showsOutline = `[...document.querySelectorAll(".mid .front .thing, .mid .front:not(:has(.thing)), #offscreen")]
		.some((e) => e.offsetWidth && e.getBoundingClientRect().bottom <= document.querySelector(".turns").getBoundingClientRect().top + 2)`
	wasAsked := false
	eachScreen(t, tb, "hdds-17579", func() {
		if wasAsked {
			wantInSight(t, tb, "#answered-question")
		}
		wasAsked = tb.exists("#ask, #orders")
		if tb.exists(".trial[aria-current]") {
			wantInSight(t, tb, ".happened", ".stage .place", "#turn-next")
			wantTextOrPointer(t, tb, ".says", "Why")
		} else if tb.exists("#experiment") { // its diagram comes first
			wantTextOrPointer(t, tb, "#marking", "Predict")
		} else if tb.exists(".mid .front") {
			want(t, "whether rows change places in "+tb.location(), eval[bool](tb, swapsRows), false)
			want(t, "whether an outline or its pointer shows in "+tb.location(), eval[bool](tb, showsOutline), true)
			want(t, "whether columns change places in "+tb.location(), eval[bool](tb, swapsColumns), false)
		}
	})
}

// A reader leaves an experiment from its foot. The next chapter begins at its top, where its outline is out of sight.
func TestNewChapterComesWithItsPointer(t *testing.T) {
	t.Parallel()
	const hasPointerBeforeNextFrame = `new Promise((resolve) => {
		new MutationObserver(() => {
			if (document.querySelector("#view:not([data-way]) .front") && !document.getElementById("experiment")) {
				resolve(Boolean(document.getElementById("offscreen")));
			}
		}).observe(document.body, { attributes: true, childList: true, subtree: true });
		document.getElementById("experiment").scrollIntoView();
		document.getElementById("turn-next").click();
	})`
	tb := newTab(t, scriptOn)
	tb.size(390, 664)
	openLive(tb, common(t)+"/s/hdds-17579/walk/timing?answer=oldapplied&seen=oldreached")
	want(t, "whether a pointer leads to the outline", eval[bool](tb, hasPointerBeforeNextFrame), true)
}

// The window is so low that the reader's turn lies where the pointer to the diagram would.
func TestPointerLeavesTheTurnFree(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(390, 540)
	openLive(tb, common(t)+"/s/hdds-16804/walk/unnoticed")
	want(t, "whether the pointer covers the turn", tb.exists("#offscreen"), false)
	tb.size(390, 660)
	tb.wait("#offscreen")
}

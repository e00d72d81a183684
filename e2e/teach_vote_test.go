//go:build browser

package e2e_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// hints are the parts of a step page that tell where an event leads.
var hints = map[string]string{
	"a label":         ".event-label",
	"an outlook":      ".ending",
	"the next event":  ".event.planned",
	"a preview":       ".event[data-preview]:not([data-preview='[]'])",
	"Next's event":    "#upcoming",
	"the race window": ".lines .window",
	"names ahead":     ".key-event.is-ahead",
	"the whole story": "#why [data-step]",
	"the code":        "#code",
}

// voteQuestion is a part of the question of every vote.
const voteQuestion = "which event"

// openVote has the teacher open a vote, and waits until the students see it.
func (c *class) openVote() {
	c.presenter.click("#vote")
	for _, tb := range []*tab{c.presenter, c.laptop, c.phone} {
		awaitText(tb, "#verdict", voteQuestion)
	}
}

// TestVoteGivesNothingAway holds a vote one step before the failure, to which the teacher goes while it is open.
func TestVoteGivesNothingAway(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, at(common(t), "k=14&p=report"))
	c := &class{t: t, presenter: teacher, laptop: newTab(t, scriptOn), phone: newTab(t, scriptOn)}
	c.phone.size(390, 844)
	openLive(c.laptop, classroom)
	openLive(c.phone, classroom)
	wantHints := func(areShown bool) {
		t.Helper()
		for _, tb := range []*tab{teacher, c.laptop, c.phone} {
			for name, selector := range hints {
				if name == "the way ahead" && areShown {
					want(t, "whether the page has the teacher's way ahead", tb.exists(selector), teacher.exists(selector))
					continue // the report's run may end where nothing more happens
				}
				want(t, "whether the page has "+name, tb.exists(selector), areShown)
			}
		}
	}
	const diagramTop = `document.querySelector(".stage").getBoundingClientRect().top`
	top := eval[float64](teacher, diagramTop)
	wantHints(true)
	c.laptop.click("#on-a2")
	says(t, c.laptop, "#along", "No vote is open")

	teacher.press(kb.ArrowLeft)
	c.openVote()
	teacher.click("#go-back")
	teacher.press(kb.ArrowRight)
	teacher.click("#on-a2") // it is the run's next event
	c.all("14")
	c.laptop.click("#on-a2")
	c.laptop.press(kb.ArrowLeft + "r") // neither leaves the vote
	c.phone.click("#on-a2")
	c.phone.reload()
	teacher.reload()
	awaitText(teacher, "#present-now", "2 of 2 have voted")
	wantHints(false)
	says(t, c.laptop, "#why", "om1 evicts the delete marker")
	want(t, "whether the phone folds places away", c.phone.exists(".stage .unfold:not(:checked)"), false)
	want(t, "whether a count is shown", teacher.exists(".votes"), false)
	want(t, "the top of the diagram", eval[float64](teacher, diagramTop), top)
	teacher.screenshot("vote-open")
	c.phone.screenshot("vote-phone")

	teacher.click("#vote")
	awaitText(teacher, "#on-a2 .votes", "2 of 2")
	c.everybody("#why [data-step]")
	wantHints(true)
	c.phone.wait("#on-a2.voted")
	teacher.screenshot("vote-revealed")
	teacher.press(kb.ArrowRight)
	c.all("15")
	want(t, "whether the teacher is still on the report's run", strings.HasSuffix(teacher.attr("html", "data-at"), "k=15&p=report"), true)
}

// TestClassSharesFutureAndCaptions starts at a step from which the shortest counterexample is not the report's.
func TestClassSharesFutureAndCaptions(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, at(common(t), "k=7&p=report"))
	student := newTab(t, scriptOn)
	openLive(student, classroom)
	want(t, "the student's next event", student.text("#upcoming"), teacher.text("#upcoming"))

	teacher.motion(true)
	// Play rests at its first caption for good.
	eval[bool](teacher, `(window.later = setTimeout, window.setTimeout = (f, ms) => f.name === "next" && ms >= 1500 ? 0 : later(f, ms), true)`)
	teacher.click("#play")
	teacher.wait("html:not([data-passing]) #view[data-step='10']")
	caption := teacher.text(".verdict h1")
	says(t, teacher, ".beat[aria-current]", caption)
	awaitText(student, ".verdict h1", caption)
	student.reload()
	awaitText(student, ".verdict h1", caption)

	teacher.reload()
	want(t, "the headline without Play", teacher.text(".verdict h1"), caption)
}

// TestClassFollowsAMovedEvent holds a vote on the run that results from a move along the strips.
func TestClassFollowsAMovedEvent(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, at(common(t), "k=15&p=report"))
	student := newTab(t, scriptOn)
	openLive(student, classroom)
	teacher.click("#move-event")
	teacher.click(`[data-moment][href$="i=22"]`)
	teacher.wait(`html[data-at$="i=22"]`)
	run := teacher.attr("#view", "data-run")
	step := teacher.attr("#view", "data-step")
	student.awaits("the resulting run", func() bool { return student.attr("#view", "data-run") == run })
	student.wait(`[data-moment][aria-current][href$="i=22"]`)

	teacher.click("#vote")
	for _, tb := range []*tab{teacher, student} {
		awaitText(tb, "#verdict", voteQuestion)
		want(t, "the step of the vote", tb.attr("#view", "data-step"), step)
	}
	student.click("#on-e2")
	awaitText(teacher, "#present-now", "1 of 1 has voted")
	teacher.click("#vote")
	awaitText(teacher, "#on-e2 .votes", "1 of 1")
	student.wait("#on-e2.voted")
}

// The labels and boxes of Run would answer a chapter's question, so while that is open, Run opens as a vote.
func TestRunOfAnOpenQuestionIsAVote(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, common(t)+"/s/hdds-17458/walk/fixes")
	student := newTab(t, scriptOn)
	openLive(student, classroom)
	for _, link := range []string{"#look", ".sections > :first-child"} {
		teacher.click(link)
		for _, tb := range []*tab{teacher, student} {
			awaitText(tb, "#verdict", voteQuestion)
			for name, selector := range hints {
				want(t, "whether the page after "+link+" has "+name, tb.exists(selector), false)
			}
		}
		teacher.click(".sections > :nth-child(2)")
		student.wait("#view[data-chapter=fixes] #marking")
	}

	teacher.click("#turn-next")
	student.wait("#view:not([data-way]) .trial[aria-current]")
	teacher.click("#look")
	student.wait("#code")
}

//go:build browser

package e2e_test

import (
	"context"
	"path"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// class is a classroom with a presenter and two students, one of them on a phone behind a line
// of its own.
type class struct {
	t                        *testing.T
	presenter, laptop, phone *tab
	line                     *line
}

// part runs a part of a journey, in which the tabs are at home. What follows a part that
// failed would fail, too.
func (c *class) part(name string, f func(t *testing.T)) {
	c.t.Helper()
	tabs := []*tab{c.presenter, c.laptop, c.phone}
	ok := c.t.Run(name, func(t *testing.T) {
		for _, tb := range tabs {
			tb.t = t
		}
		defer func() {
			for _, tb := range tabs {
				tb.t = c.t
			}
		}()
		f(t)
	})
	if !ok {
		c.t.FailNow()
	}
}

func (tb *tab) shows(step string) {
	tb.t.Helper()
	tb.wait(`html[data-live] #view[data-step="` + step + `"]`)
}

// all waits until everybody shows a step.
func (c *class) all(step string) {
	for _, tb := range []*tab{c.presenter, c.laptop, c.phone} {
		tb.t.Helper()
		tb.shows(step)
	}
}

// asleep has a page frozen, as a phone does that is locked.
func (tb *tab) asleep(is bool) {
	tb.t.Helper()
	state := page.SetWebLifecycleStateStateActive
	if is {
		state = page.SetWebLifecycleStateStateFrozen
	}
	tb.step("locking or opening the phone", func(ctx context.Context) error {
		_, err := chromedp.Call(ctx, page.SetWebLifecycleState, page.SetWebLifecycleStateParams{State: state})
		return err
	})
}

// Two students follow a teacher's steps and vote, even through lost connections, a locked phone, reloads and
// restarts of the server.
func TestClass(t *testing.T) {
	t.Parallel()
	base, stop, again := mortal(t)
	c := &class{t: t, presenter: newTab(t, scriptOn), laptop: newTab(t, scriptOn), phone: newTab(t, scriptOn), line: newLine(t, base)}
	presenter := c.presenter
	student := c.laptop
	phone := c.phone
	for _, tb := range []*tab{presenter, student, phone} {
		tb.allowConsole("WebSocket")
		tb.allowConsole("net::ERR_") // a killed server leaves requests without an answer
	}
	presenter.open(base + "/s/hdds-17458?k=15&p=report")
	presenter.click(more)
	presenter.click("#class")
	classroom := presenter.location()
	presenter.shows("15")
	student.open(classroom)
	student.shows("15")
	presenter.press(kb.ArrowRight)
	student.shows("16")

	c.part("a_phone_joins_by_code", func(t *testing.T) {
		phone.size(390, 844)
		phone.open(c.line.base + "/open?link=" + strings.ToUpper(path.Base(classroom))) // as the start page does
		phone.shows("16")
		presenter.awaits("both are counted", func() bool { return presenter.text("#present-now") == "2 students" })
	})
	c.part("votes", func(t *testing.T) {
		c.openVote()
		student.press("2")
		phone.click("[data-node=om1] .event-slot > .event")
		phone.click("[data-node=om2] .event-slot > .event") // in the place of the first
		presenter.awaits("the votes", func() bool { return presenter.text("#present-now") == "2 of 2 have voted" })
		want(t, "the votes before they are shown", len(presenter.texts(".votes")), 0)
		presenter.click("#vote")
		presenter.awaits("the votes", func() bool {
			return strings.Join(presenter.texts(".event-slot > .event .votes"), ", ") == "2 of 2"
		})
		phone.reload()
		phone.wait("[data-node=om2] .event-slot > .voted")
	})
	c.part("looking_around_and_back_with_one_key", func(t *testing.T) {
		student.press(kb.ArrowLeft)
		student.shows("15")
		presenter.press(kb.ArrowRight)
		phone.shows("17")
		student.awaits("the class has gone on", func() bool {
			return student.text("#along") == "The class has moved on. You are exploring on your own."
		})
		student.shows("15")
		student.press("r")
		student.shows("17")
	})
	c.part("a_step_leaves_the_keyboard_where_it_was", func(t *testing.T) {
		eval[bool](student, `(document.querySelector("[data-node=om2] .event-slot>.event").focus(), true)`)
		presenter.press(kb.ArrowLeft)
		c.all("16")
		const isEventFocused = `document.activeElement.matches("[data-node=om2] .event-slot>.event")`
		want(t, "whether an event has the keyboard", eval[bool](student, isEventFocused), true)
	})
	c.part("a_proxy_cuts_what_is_idle", func(t *testing.T) {
		c.line.cut()
		presenter.press(kb.ArrowRight)
		c.all("17")
	})
	c.part("a_connection_is_lost_without_a_word", func(t *testing.T) {
		// The page's patience, which is 45 seconds.
		eval[bool](phone, `(window.patient = setTimeout, window.setTimeout = (f, ms) => patient(f, ms === 45000 ? 300 : ms), true)`)
		presenter.press(kb.ArrowRight)
		phone.shows("18")
		c.line.lose()
		presenter.press(kb.ArrowRight)
		c.all("19")
		eval[bool](phone, `(window.setTimeout = patient, true)`)
		c.line.cut() // the server would count what is lost for another half a minute
	})
	c.part("a_locked_phone_is_opened", func(t *testing.T) {
		phone.asleep(true)
		presenter.press(kb.ArrowLeft)
		student.shows("18")
		presenter.press(kb.ArrowLeft)
		student.shows("17")
		phone.asleep(false)
		c.all("17")
	})
	c.part("reload", func(t *testing.T) {
		presenter.reload()
		presenter.shows("17")
		presenter.press(kb.ArrowLeft)
		c.all("16")
	})
	c.part("the_server_is_started_again", func(t *testing.T) {
		c.openVote()
		student.press("2")
		presenter.awaits("the vote", func() bool { return presenter.text("#present-now") == "1 of 2 have voted" })
		stop()
		for _, tb := range []*tab{presenter, student, phone} {
			tb.wait("html[data-lost]")
		}
		presenter.click(`.sections a[href*="/about"]`) // to another page, which cannot be loaded now
		presenter.awaits("why nothing happens", func() bool {
			return presenter.text("#status") == "Reconnecting. Try again when this page is connected."
		})
		again()
		c.all("16")
		presenter.awaits("the vote", func() bool { return presenter.text("#present-now") == "1 of 2 have voted" })
		presenter.click("#vote")
		stop()
		presenter.wait("html[data-lost]")
		presenter.press(kb.ArrowRight) // it waits for the server
		again()
		c.all("17")
	})
	c.part("each_follower_is_judged_by_the_own_vote", func(t *testing.T) {
		presenter.open(base + "/s/hdds-17458/walk/simple-fix")
		presenter.click(more)
		presenter.click("#class")
		classroom = presenter.location()
		student.open(classroom)
		phone.open(c.line.base + "/open?link=" + path.Base(classroom))
		student.click("#ask li:nth-child(1) .choice")
		phone.click("#ask li:nth-child(3) .choice")
		presenter.awaits("the votes", func() bool { return presenter.text("#present-now") == "2 of 2 have voted" })
		student.press("n") // leads to the next chapter elsewhere
		student.press("m") // only the teacher makes the move
		presenter.click("#ask li:nth-child(1) .choice")
		judged := func() {
			student.awaits("the wrong vote", func() bool { return strings.HasPrefix(student.text("#outcome"), "No.") })
			phone.awaits("the right vote", func() bool { return strings.HasPrefix(phone.text("#outcome"), "Right.") })
			presenter.awaits("the votes", func() bool { return strings.Join(presenter.texts(".votes"), ", ") == "1 of 2, 0 of 2, 1 of 2" })
		}
		judged()
		says(t, presenter, "#tally .right", "C. ")
		for _, tb := range []*tab{presenter, student, phone} {
			tb.reload()
		}
		judged()
		const isNextVisible = `document.getElementById("turn-next").checkVisibility()`
		want(t, "whether a student sees Next", eval[bool](student, isNextVisible), false)
		student.press("r")
		want(t, "whether a student sees Next who looks around", eval[bool](student, isNextVisible), true)
		student.press("r")
	})
	c.part("in_a_challenge_everybody_plays_alone", func(t *testing.T) {
		presenter.open(base + "/s/hdds-17458/challenge/two-answers")
		presenter.click("[popovertarget=share]")
		presenter.click("#class")
		classroom = presenter.location()
		student.open(classroom)
		phone.open(c.line.base + "/open?link=" + path.Base(classroom))
		presenter.awaits("both play", func() bool {
			return presenter.text("#present-now") == "Everybody is working on their own. 0 of 2 are done."
		})
		for i, event := range strings.Split("a1 a1 a1 a1 a2 a2 a2 s2 f2 f2 f2 e2 e2 e2 a2", " ") {
			student.press(student.attr(`.ev[data-event="`+event+`"]`, "data-number"))
			student.shows(strconv.Itoa(i + 1))
		}
		presenter.awaits("one is done", func() bool {
			return presenter.text("#present-now") == "Everybody is working on their own. 1 of 2 are done."
		})
		phone.shows("0")
	})
	for _, tb := range []*tab{presenter, student, phone} {
		axe(t, tb)
		want(t, "the address of the page", path.Base(tb.location()), path.Base(classroom))
	}
}

//go:build browser

package e2e_test

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"interleave/e2e/sweep"
	"interleave/engine"
	"interleave/scenarios"
)

// newClass begins a class at an address, with one student on a laptop and one on a phone.
func newClass(t *testing.T, address string) *class {
	t.Helper()
	teacher, classroom := startClass(t, address)
	c := &class{t: t, presenter: teacher, laptop: joinClass(t, classroom), phone: joinClass(t, classroom)}
	c.phone.size(390, 844)
	return c
}

func (c *class) tabs() []*tab { return []*tab{c.presenter, c.laptop, c.phone} }

// spoilers are the parts of a step page that tell what later steps do, or which event is the answer.
var spoilers = map[string]string{
	"a label":      ".event-label",
	"Next's event": "#upcoming",
	"a later row":  ".beats > [data-ahead], [data-foretells] [data-topic=ending]",
	"a later name": ".key-event.is-ahead text",
}

// failureMarks are the parts of the timeline that show a failure.
const failureMarks = ".band :is(.broken, .diverged, .recovered)"

// shownSpoilers returns the sorted names of the spoilers that a page shows.
func shownSpoilers(tb *tab) (shown []string) {
	for _, name := range slices.Sorted(maps.Keys(spoilers)) {
		if isSeen(tb, spoilers[name]) {
			shown = append(shown, name)
		}
	}
	const hasSign = `[...document.querySelectorAll(".planned > .command")]
		.some((command) => command.checkVisibility() && getComputedStyle(command, "::before").display !== "none")`
	if eval[bool](tb, hasSign) {
		shown = append(shown, "the sign of Next")
	}
	if visible(tb, ".grid .event-label") { // a grid hides the label itself, and shows its sign
		shown = append(shown, "the sign of a label")
	}
	return shown
}

// isSeen reports whether a page shows an element that matches a selector.
func isSeen(tb *tab, selector string) bool {
	const script = `[...document.querySelectorAll(%s)].some((e) => e.checkVisibility({visibilityProperty: true}) && e.getClientRects().length > 0)`
	return eval[bool](tb, fmt.Sprintf(script, quote(selector)))
}

// One step before the failure, a class sees nothing that gives it away. Anybody who is not following a class does.
func TestClassSeesNoSpoilers(t *testing.T) {
	t.Parallel()
	const all = "Next's event, a label, a later name, a later row, the sign of Next"
	const afterReveal = "Next's event, a label, the sign of Next"
	wantShown := func(who string, tb *tab, names string, showsFailure bool) {
		t.Helper()
		want(t, "what is shown to "+who, strings.Join(shownSpoilers(tb), ", "), names)
		want(t, "whether the timeline shows the failure to "+who, isSeen(tb, failureMarks), showsFailure)
	}
	link := at(common(t), "k=14&p=report")
	reader := newTab(t, scriptOn)
	reader.size(1920, 1080)
	openLive(reader, link)
	wantShown("a reader", reader, all, true)

	c := newClass(t, link)
	c.presenter.size(1920, 1080)
	c.laptop.size(1920, 1080)
	for _, tb := range c.tabs() {
		wantShown("the class", tb, "", false)
	}
	const look = `(style => style.borderColor + style.backgroundColor + style.boxShadow)(getComputedStyle(document.getElementById(%q)))`
	want(t, "the look of the answer", eval[string](c.laptop, fmt.Sprintf(look, "on-a2")), eval[string](c.laptop, fmt.Sprintf(look, "on-s2")))
	eval[bool](c.laptop, `(document.getElementById("on-a2").focus(), true)`)
	want(t, "what a screen reader says of the answer", c.laptop.heard().focus, "link Apply 4")

	c.laptop.press("r")
	wantShown("a student who looks around", c.laptop, all, true)
	c.laptop.press("r")
	c.openVote()
	c.presenter.click("#vote")
	c.presenter.wait("#vote-result")
	wantShown("the teacher after Reveal", c.presenter, afterReveal, false)

	c.presenter.click(`.key-event[data-step="15"]`)
	c.all("15")
	for _, tb := range c.tabs() {
		want(t, "whether the timeline shows the failure that has happened", isSeen(tb, failureMarks), true)
	}
	c.presenter.click("#move-event")
	c.presenter.wait(".moments")
	want(t, "whether Reorder names the later steps", isSeen(c.presenter, spoilers["a later name"]), true)
}

// The buttons of HDDS-16832 form a grid, in which a label is a sign in the button's corner.
func TestClassSeesNoSignOfALabel(t *testing.T) {
	t.Parallel()
	teacher, _ := startClass(t, common(t)+"/s/hdds-16832?k=51&p=report")
	teacher.wait("#view:not([data-pending])")
	want(t, "the spoilers before the vote", strings.Join(shownSpoilers(teacher), ", "), "")
	teacher.click("#vote")
	awaitText(teacher, "#verdict", voteQuestion)
	teacher.click("#vote")
	teacher.wait("#vote-result")
	want(t, "whether Reveal shows the sign", slices.Contains(shownSpoilers(teacher), "the sign of a label"), true)
}

// offeredEvents returns the codes of the events on which a class votes.
func offeredEvents(tb *tab) []string {
	return eval[[]string](tb, `[...document.querySelectorAll("#numbered .ev")].map((e) => e.dataset.event)`)
}

// castVote has a student choose an event, whose button may be in a closed menu.
func castVote(student *tab, code string) {
	student.t.Helper()
	if isSeen(student, "#on-"+code) {
		student.click("#on-" + code)
	} else {
		eval[bool](student, `(document.getElementById(`+quote("ev-"+code)+`).click(), true)`)
	}
	student.wait("#ev-" + code + ".voted")
}

// holdVote has the two students choose, and reveals the result. It returns the question.
func (c *class) holdVote(onLaptop, onPhone string) (question string) {
	c.t.Helper()
	c.openVote()
	question = c.presenter.text("#verdict")
	for _, tb := range c.tabs() {
		want(c.t, "whether "+question+" is cut", eval[bool](tb, isResultCut), false)
	}
	castVote(c.laptop, onLaptop)
	castVote(c.phone, onPhone)
	awaitText(c.presenter, "#present-now", "2 of 2 have voted")
	c.presenter.click("#vote")
	for _, tb := range c.tabs() {
		tb.wait("#vote-result")
		want(c.t, "whether "+tb.text("#vote-result")+" is cut", eval[bool](tb, isResultCut), false)
	}
	return question
}

// checkVoteWithAnswer holds the vote of a step once for each event, which the phone chooses. Only the answers are right.
func (c *class) checkVoteWithAnswer() {
	c.t.Helper()
	for _, tb := range c.tabs() {
		want(c.t, "the spoilers before the vote", strings.Join(shownSpoilers(tb), ", "), "")
	}
	answers := eval[[]string](c.presenter, `[...document.querySelectorAll("#numbered [data-answer]")].map((e) => e.dataset.event)`)
	for _, code := range offeredEvents(c.presenter) {
		question := c.holdVote(answers[0], code)
		want(c.t, "whether "+question+" names a property", strings.Contains(question, "violates “"), true)
		awaitText(c.laptop, "#vote-result", "Right.")
		if slices.Contains(answers, code) {
			awaitText(c.phone, "#vote-result", "Right.")
		} else {
			says(c.t, c.phone, "#vote-result", "No.", "Your choice: ")
		}
	}
}

// checkVoteWithoutAnswer holds one vote, which must judge nobody.
func (c *class) checkVoteWithoutAnswer() {
	c.t.Helper()
	events := offeredEvents(c.presenter)
	question := c.holdVote(events[0], events[len(events)-1])
	want(c.t, "the question", question, "Vote: which event shall we try?")
	for _, student := range []*tab{c.laptop, c.phone} {
		says(c.t, student, "#vote-result", "tied with 1 of 2 votes each", "Your choice: ")
	}
}

// A class goes through the main run of each report. It votes once without an answer, and at each step that has one.
// Package web checks that the answers are true.
func TestVoteOnEachReport(t *testing.T) { testVoteOnEachReport(t, sweep.Sample) }

func testVoteOnEachReport(t *testing.T, p sweep.Portion) {
	t.Parallel()
	for _, s := range sweep.Cases(p, scenarios.All()) {
		t.Run(s.ID, func(t *testing.T) { teachMainRun(t, s) })
	}
}

func teachMainRun(t *testing.T, s *engine.Scenario) {
	_, schedule, err := s.Preset("report")
	if err != nil {
		t.Fatal(err)
	}
	c := newClass(t, common(t)+"/s/"+s.ID+"?k=0&p=report")
	hasTriedOne := false
	for {
		step := c.presenter.attr("#view", "data-step")
		c.all(step)
		hasChoice := len(offeredEvents(c.presenter)) > 1
		want(t, "whether a vote can be opened at step "+step, c.presenter.exists("#vote:enabled"), hasChoice)
		n, _ := strconv.Atoi(step)
		if c.presenter.exists("#view[data-has-answer]") {
			c.checkVoteWithAnswer()
		} else if hasChoice && !hasTriedOne {
			c.checkVoteWithoutAnswer()
			hasTriedOne = true
		}
		if n >= len(schedule) {
			return
		}
		c.presenter.click("#go-forward")
	}
}

// A class votes on an opened graph, and sees its violation when it gets there.
func TestVoteOnAnOpenedGraph(t *testing.T) {
	t.Parallel()
	opened := openFile(t, scriptOn, "commit-shipped.dot", "commit-shipped.out")
	path, _, _ := strings.Cut(opened.location(), "?")
	c := newClass(t, path+"?k=5")
	c.checkVoteWithoutAnswer()
	c.presenter.click("#go-forward")
	c.all("6")
	want(t, "whether a vote on one event can be opened", c.presenter.exists("#vote:enabled"), false)
	want(t, "whether the timeline shows the violation ahead", isSeen(c.laptop, failureMarks), false)
	c.presenter.click("#go-forward")
	c.all("7")
	want(t, "whether the timeline shows the violation", isSeen(c.laptop, failureMarks), true)
}

// setPresenterCookie returns once the browser has stored the cookie. An assignment to document.cookie returns
// earlier, so that a navigation can overtake it.
func setPresenterCookie(tb *tab, classroom, secret string) {
	tb.t.Helper()
	tb.step("set the cookie of "+classroom, func(ctx context.Context) error {
		cookie := network.SetCookieParams{Name: "presenter", Value: secret, URL: classroom, Path: "/room/" + path.Base(classroom)}
		_, err := chromedp.Call(ctx, network.SetCookie, cookie)
		return err
	})
}

// Release 0.20 has stored three classes, each with an open vote. Their end was then moved far ahead.
func TestStoredVoteCanBeRevealed(t *testing.T) {
	t.Parallel()
	data := t.TempDir()
	if err := os.CopyFS(data, os.DirFS("testdata/votes-0.20")); err != nil {
		t.Fatal(err)
	}
	base := startSearching(t, "--data", data)
	for _, c := range []struct{ name, code, secret, asks, vote, result string }{
		{
			name:   "with_an_answer",
			code:   "ypjbtmyy",
			secret: "LTQL2M6ECCTFUG3RURBBHOXWY6",
			asks:   "violates “The replicas agree”",
			vote:   "a2",
			result: "1 of 1 got it right",
		},
		{
			name:   "on_one_event",
			code:   "wecmyxhd",
			secret: "JBICDTXU7CHVZ7DVNPSJTU2Y2K",
			asks:   "nothing to choose",
			vote:   "e2",
			result: "won with the only vote",
		},
		{
			name:   "in_compare",
			code:   "swbbbtbf",
			secret: "GHZD7AIQ2XZ7OVR77RMRGCXCPP",
			asks:   "shall we try",
			vote:   "s2",
			result: "won with the only vote",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			classroom := base + "/room/" + c.code
			teacher := newTab(t, scriptOn)
			setPresenterCookie(teacher, classroom, c.secret)
			openLive(teacher, classroom)
			student := joinClass(t, classroom)
			says(t, student, "#verdict", c.asks)
			castVote(student, c.vote)
			awaitText(teacher, "#present-now", "1 of 1 has voted")
			teacher.click("#vote")
			awaitText(teacher, "#vote-result", c.result)
			awaitText(student, "#vote-result", c.result)
		})
	}
}

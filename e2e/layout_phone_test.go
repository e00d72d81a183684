//go:build browser

package e2e_test

import (
	"context"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
)

// touch makes the tab one of a screen that is touched.
func (tb *tab) touch() {
	tb.t.Helper()
	tb.step("touch", func(ctx context.Context) error {
		params := emulation.SetTouchEmulationEnabledParams{Enabled: true, MaxTouchPoints: 5}
		_, err := chromedp.Call(ctx, emulation.SetTouchEmulationEnabled, params)
		return err
	})
}

// TestPhoneShowsDiagramOrStory switches between the two, and opens the nodes' buttons.
func TestPhoneShowsDiagramOrStory(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := newTab(t, s)
		shown := func() [3]bool { return [3]bool{visible(tb, "#board"), visible(tb, ".beats"), visible(tb, "#on-s1")} }
		tb.size(390, 844)
		tb.open(at(common(t), "k=15&p=report"))
		settled(tb, s)
		wantInSight(t, tb, ".verdict h1", "#with-patch", ".ending", ".harm.badged", ".cause.badged", "#show-events")
		want(t, "diagram, story and buttons at first", shown(), [3]bool{true, false, false})
		tb.click("#show-events")
		want(t, "the same after Events", shown(), [3]bool{true, false, true})
		tb.click("[for=pane-panel]")
		want(t, "the same after Story", shown(), [3]bool{false, true, false})
		if s == scriptOn {
			tb.click("#go-forward")
			tb.wait("#view[data-step='16']")
			want(t, "whether a step keeps the story", shown(), [3]bool{false, true, false})
		}
		tb.click("[for=pane-diagram]")
		tb.click("#show-events")
		tb.click("#try-it")
		tb.wait("#view[data-step='0']")
		wantInSight(t, tb, "#on-a1")
	})
}

// takeHintAfterClass opens a task in a tab that has joined a class, and takes a hint. The offer to return to the class
// comes after the page, and covers buttons until the next click.
func takeHintAfterClass(t *testing.T, phone *tab) {
	t.Helper()
	openLive(phone, common(t)+"/s/hdds-17579/challenge/lesson")
	phone.wait("#rejoin")
	phone.click("#hint")
	phone.wait(".hints")
	want(t, "whether the offer stays after a click beside it", phone.exists("#rejoin"), false)
}

// The logs of both OMs tell which event to choose.
func TestPhoneShowsTheLogsToChooseBy(t *testing.T) {
	t.Parallel()
	const logsEnd = `Math.max(...[...document.querySelectorAll("[data-column=raft-log] .thing")].map((e) => e.getBoundingClientRect().bottom))`
	const areInSight = logsEnd + ` <= document.querySelector(".boxes > .dock").getBoundingClientRect().top`
	teacher, classroom := startClass(t, common(t)+"/s/hdds-17579?k=22&p=report")
	phone := newTab(t, scriptOn)
	phone.size(390, 790)
	openLive(phone, classroom)
	teacher.click("#vote")
	awaitText(phone, "#verdict", "Vote:")
	want(t, "whether a vote shows the logs", eval[bool](phone, areInSight), true)

	phone.size(390, 844)
	takeHintAfterClass(t, phone)
	wantInSight(t, phone, ".hints")
	want(t, "whether a task shows the logs after a hint", eval[bool](phone, areInSight), true)
}

// With the bars of its browser, a phone has 664 pixels.
func TestLowPhoneShowsBothOMs(t *testing.T) {
	t.Parallel()
	phone := newTab(t, scriptOn)
	phone.size(390, 664)
	phone.touch()
	wantAboveDock := func(column string) {
		t.Helper()
		const hidden = `((column) => {
			const top = document.querySelector(".verdict").getBoundingClientRect().bottom;
			const bottom = document.querySelector(".boxes > .dock").getBoundingClientRect().top;
			return ["om1", "om2"].filter((om) => {
				const cell = document.querySelector(column + " [data-node=" + om + "] .thing").getBoundingClientRect();
				return cell.top < top || cell.bottom > bottom;
			}).join();
		})`
		want(t, "the OMs that are hidden in "+column, eval[string](phone, hidden+"("+quote(column)+")"), "")
	}
	const status = "[data-column=leader-status]"
	const log = "[data-column=raft-log]"

	teacher, classroom := startClass(t, common(t)+"/s/hdds-17579?k=22&p=report")
	openLive(phone, classroom)
	teacher.click("#vote")
	awaitText(phone, "#verdict", "Vote:")
	wantAboveDock(status)
	wantAboveDock(log)
	wantInSight(t, phone, ".stage .event-slot > .event")
	phone.click("#on-l1")
	awaitText(teacher, "#present-now", "1 of 1")

	takeHintAfterClass(t, phone)
	wantInSight(t, phone, ".hints", ".stage .event-slot > .event")
	wantAboveDock(status)
	eval[bool](phone, `(document.querySelector(".boxes > .corner").scrollIntoView(), true)`)
	wantAboveDock(log)
}

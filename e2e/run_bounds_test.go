//go:build browser

package e2e_test

import "testing"

const (
	lostCommand = "/s/hdds-16804?p=lesson"
	askAgain    = `.event-slot > .event[data-event="s1-1-r"]`
)

func TestAskAgainOnAPhone(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := newTab(t, s)
		tb.size(390, 844)
		tb.open(common(t) + lostCommand)
		tb.click("#show-events")
		tb.click(askAgain)
		tb.wait(`#view[data-step="12"]`)
		says(t, tb, ".notices", "Commands in all")
		if s == scriptOn {
			tb.click("#take-back")
		} else {
			tb.back()
		}
		tb.wait(`#view[data-step="11"] .verdict.bad`)
		want(t, "the address", tb.location(), common(t)+lostCommand)
	})
}

func TestUndoOfAChangedSetting(t *testing.T) {
	t.Parallel()
	base := common(t)
	const crashable = "/s/hdds-17458?k=15&p=report"
	tb := newTab(t, scriptOn)
	tb.size(1366, 650)

	openLive(tb, base+crashable)
	tb.click("#events-om2-button")
	tb.click(`#events-om2 [data-event="cx2"]`)
	tb.click("#go-back") // it keeps the setting
	tb.click("#take-back")
	want(t, "the address after a crash and Undo", tb.location(), base+crashable)
	want(t, "whether Undo is still offered", visible(tb, "#take-back"), false)

	openLive(tb, base+lostCommand)
	tb.click(askAgain)
	tb.click("#patch-d1")
	want(t, "whether Undo is offered after another change", visible(tb, "#take-back"), false)

	openLive(tb, base+lostCommand)
	tb.click(more)
	tb.click("#class")
	student := newTab(t, scriptOn)
	student.open(tb.location())
	tb.click(askAgain)
	student.wait(`#view[data-step="12"]`)
	tb.click("#take-back")
	student.wait(`#view[data-step="11"][data-length="11"]`)
}

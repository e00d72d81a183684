//go:build browser

package e2e_test

import (
	"path"
	"testing"
)

// teachFirstWalkthrough begins a class from the list of walkthroughs, and returns its address.
func teachFirstWalkthrough(teacher *tab, base string) string {
	teacher.t.Helper()
	teacher.open(base + "/lessons")
	teacher.click("#lessons button[value$=is-back]")
	teacher.wait("html[data-live][data-presents]")
	return teacher.location()
}

// endClass follows the last step of the manual, outside Present.
func endClass(teacher *tab) {
	teacher.t.Helper()
	teacher.click("[popovertarget=invite]")
	teacher.click("#end-class")
	teacher.wait("html[data-dismissed]")
}

// offeredClass opens the list of walkthroughs, and returns the address of the open class that it offers, or "".
func offeredClass(tb *tab, base string) string {
	tb.t.Helper()
	tb.open(base + "/lessons")
	tb.wait("#lessons")
	if tb.exists("#own-class[hidden], #open-class[hidden]") {
		return ""
	}
	return base + tb.attr("#open-class", "href")
}

// Every tab of a teacher's browser offers the newest class that is open, and that this browser still teaches.
func TestEveryTabOffersTheOpenClass(t *testing.T) {
	t.Parallel()
	base := startViz(t)
	teacher := newTab(t, scriptOn)
	other := teacher.newSibling()
	const listPlace = `document.getElementById("lessons").getBoundingClientRect().top`
	want(t, "the offer before any class", offeredClass(other, base), "")
	withoutOffer := eval[float64](other, listPlace)

	first := teachFirstWalkthrough(teacher, base)
	want(t, "the offer in another tab", offeredClass(other, base), first)
	want(t, "the place of the list below the offer", eval[float64](other, listPlace), withoutOffer)
	axe(t, other)

	second := teachFirstWalkthrough(teacher, base)
	want(t, "the offer with two classes", offeredClass(other, base), second)
	endClass(teacher)
	want(t, "the offer after the second class has ended", offeredClass(other, base), first)
	want(t, "the class to resume", base+other.attr("#ended-class", "href"), second+"#resume-class")
	teacher.click("#resume-class")
	teacher.wait("html:not([data-dismissed])")
	want(t, "the offer after it was resumed", offeredClass(other, base), second)
	endClass(teacher)
	want(t, "the offer in the tab that has ended it", offeredClass(teacher, base), first)

	other.open(base + "/lessons")
	other.click("#open-class")
	other.wait("html[data-live][data-presents]")
	other.click("[popovertarget=invite]")
	other.click("#invite form > :first-child")
	colleague := newTab(t, scriptOn)
	colleague.open(other.text("#handover-link"))
	colleague.click("main form button")
	colleague.wait("html[data-live][data-presents]")
	want(t, "the offer after a handover", offeredClass(other, base), "")
	want(t, "the colleague's offer", offeredClass(colleague.newSibling(), base), first)
}

func TestListResumesAnEndedClass(t *testing.T) {
	t.Parallel()
	teacher := newTab(t, scriptOn)
	classroom := teachFirstWalkthrough(teacher, common(t))
	student := joinClass(t, classroom)
	endClass(teacher)
	student.wait("html[data-dismissed]")
	teacher.open(common(t) + "/lessons")
	if teacher.exists("#own-class[hidden]") {
		t.Fatal("the list does not offer the ended class")
	}
	teacher.click("#ended-class")
	student.wait("html:not([data-dismissed])")
	teacher.awaitsAddress(classroom)

	endClass(teacher)
	teacher.reload()
	teacher.wait("html[data-live]")
	want(t, "whether the class stays ended after a reload", teacher.exists("html[data-dismissed]"), true)
}

// Release 0.16 kept a teacher's class only in the session storage of its tab.
func TestStoredClassIsOfferedUntilItIsGone(t *testing.T) {
	t.Parallel()
	base := startViz(t)
	teacher := newTab(t, scriptOn)
	classroom := teachFirstWalkthrough(teacher, base)
	teacher.open(base + "/help")
	store := func(code string) {
		eval[bool](teacher, `(localStorage.clear(), sessionStorage.setItem("viz.class", `+quote("/room/"+code)+`), true)`)
	}
	store(path.Base(classroom))
	want(t, "the offer of a stored class", offeredClass(teacher, base), classroom)

	teacher.allowConsole("status of 404")
	store("aaaaaaaa")
	want(t, "the offer of an unknown class", offeredClass(teacher, base), "")
	want(t, "what is stored of it", eval[string](teacher, `sessionStorage.getItem("viz.class")`), "")
}

// The browser's Back restores the list as it was before the class began.
func TestRestoredListOffersTheClass(t *testing.T) {
	t.Parallel()
	teacher := newWindow(t, scriptOn)
	classroom := teachFirstWalkthrough(teacher, common(t))
	teacher.back()
	teacher.click("#open-class")
	teacher.awaitsAddress(classroom)
}

// A second class would leave the students of the first behind without a word.
func TestOpenClassOffersNoSecondOne(t *testing.T) {
	t.Parallel()
	base := startViz(t)
	teacher := newTab(t, scriptOn)
	teacher.open(base + "/s/hdds-17458?k=3&p=report")
	teacher.click(more)
	teacher.click("#class")
	teacher.wait("html[data-live][data-presents]")
	const isOffered = `getComputedStyle(document.getElementById("class")).display !== "none"`
	teacher.click(more)
	want(t, "whether an open class offers another", eval[bool](teacher, isOffered), false)
	teacher.click(more)
	endClass(teacher)
	teacher.click(more)
	want(t, "whether an ended class offers another", eval[bool](teacher, isOffered), true)
}

//go:build browser

package e2e_test

import "testing"

// A colleague follows a class in one tab, and takes it over in another. The first tab reconnects when it is shown again.
func TestFollowingTabPresentsAfterAHandover(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, at(common(t), "k=14&p=report"))
	following := joinClass(t, classroom)

	teacher.click("[popovertarget=invite]")
	teacher.click("#invite form > :first-child")
	other := following.newSibling()
	other.open(teacher.text("#handover-link"))
	other.click("main form button")
	other.wait("html[data-live][data-presents]")

	eval[bool](following, `document.dispatchEvent(new Event("visibilitychange"))`)
	following.wait("html[data-live][data-presents]")
	awaitText(following, "#present-now", "0 students")
}

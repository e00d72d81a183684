//go:build browser

package e2e_test

import "testing"

// The walkthroughs of HDDS-17458 and HDDS-16804 both have a chapter with the ID timing.
func TestNotesFollowToAnotherWalkthrough(t *testing.T) {
	t.Parallel()
	teacher, _ := startClass(t, common(t)+"/s/hdds-17458/walk/timing")
	eval[bool](teacher, `!!(window.notes = open("/s/hdds-17458/notes"))`)
	const highlighted = `notes.location.pathname + "#" + notes.document.querySelector(".chap[aria-current] h2")?.id`
	awaitNotes := func(address string) {
		t.Helper()
		teacher.awaits("the notes at "+address, func() bool { return eval[string](teacher, highlighted) == address })
	}
	awaitNotes("/s/hdds-17458/notes#timing")

	eval[bool](teacher, `!!(window.aside = open("/s/hdds-16804/walk/timing"))`)
	teacher.awaits("the other tab", func() bool { return eval[bool](teacher, `!!aside.document.querySelector("html[data-live]")`) })
	want(t, "the notes beside a tab that does not present", eval[string](teacher, highlighted), "/s/hdds-17458/notes#timing")
	eval[bool](teacher, `(aside.close(), true)`)

	const link = `Object.assign(document.createElement("a"), {href: "/s/hdds-16804/walk/timing"})`
	eval[bool](teacher, `(document.getElementById("view").appendChild(`+link+`).click(), true)`)
	awaitNotes("/s/hdds-16804/notes#timing")
}

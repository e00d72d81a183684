//go:build browser

package e2e_test

import (
	"strings"
	"testing"
)

func joinClass(t *testing.T, classroom string) *tab {
	t.Helper()
	student := newTab(t, scriptOn)
	openLive(student, classroom)
	return student
}

// TestClassAfterARehearsal teaches an experiment in the tab in which it was tried. One student has read ahead, one
// answers "None of them", and one joins after the first cell.
func TestClassAfterARehearsal(t *testing.T) {
	t.Parallel()
	const emptyGrid = "#experiment:not(:has(.trial:not(.untried), [data-marked], .votes))"
	teacher := newTab(t, scriptOn)
	ahead := newTab(t, scriptOn)
	for _, tb := range []*tab{teacher, ahead} {
		openLive(tb, common(t)+"/s/hdds-17458/walk/timing?marks=oldevicted")
		tb.click("#try-oldflushed")
		tb.wait("#try-oldflushed.bad")
	}
	teacher.click(more)
	teacher.click("#class")
	teacher.wait("html[data-live][data-presents] " + emptyGrid)
	classroom := teacher.location()
	openLive(ahead, classroom)
	ahead.wait(emptyGrid)
	doubter := joinClass(t, classroom)

	ahead.click("#mark-oldearly")
	ahead.click("#mark-oldflushed")
	doubter.click("#mark-oldearly")
	doubter.click("#mark-none")
	doubter.wait("#mark-oldearly:not([data-marked])")
	awaitText(teacher, "#present-now", "2 of 2 have voted")
	want(t, "whether the class sees a count", teacher.exists(".votes"), false)
	const showsMark = `[...document.querySelectorAll(".predict")].some((mark) => mark.checkVisibility({ visibilityProperty: true }))`
	want(t, "whether the teacher sees a mark without a count", eval[bool](teacher, showsMark), false)

	teacher.click("#try-oldevicted")
	teacher.wait("#try-oldevicted.ok")
	teacher.wait("#mark-none .votes")
	want(t, "the split", strings.Join(teacher.texts(".predict .votes"), ", "), "1 of 2, 1 of 2, 0 of 2, 1 of 2")
	late := joinClass(t, classroom)
	teacher.reload()
	teacher.wait("html[data-live] #mark-none .votes")
	doubter.reload()
	teacher.click("#turn-next")
	for student, judged := range map[*tab]string{
		ahead:   "As you expected | As you expected | As you expected",
		doubter: "You expected it to pass | You expected it to pass | As you expected",
		late:    " |  | ",
	} {
		student.wait("#try-oldearly.bad")
		student.awaits(judged, func() bool { return judgements(student) == judged })
	}

	teacher.click("#clear-votes")
	awaitText(teacher, "#present-now", "0 of 3 have voted")
	for _, tb := range []*tab{teacher, ahead, doubter, late} {
		tb.wait(emptyGrid)
	}
	late.click("#mark-oldflushed")
	awaitText(teacher, "#present-now", "1 of 3 have voted")
}

// A student who follows a class has one control in each cell, so a tap anywhere in it is a vote. Alone, the student
// can try the cell again.
func TestCellOfAStudentVotes(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, common(t)+"/s/hdds-17458/walk/fixes")
	student := joinClass(t, classroom)
	student.size(390, 844)
	const controls = `[...document.querySelectorAll("#mark-trustearly, #try-trustearly")]
		.filter((control) => control.checkVisibility()).map((control) => control.id).join(" ")`
	student.wait("#mark-trustearly")
	want(t, "the controls of a cell", eval[string](student, controls), "mark-trustearly")
	student.click(".trial-cell:has(> #mark-trustearly)")
	awaitText(teacher, "#present-now", "1 of 1 has voted")

	student.click("#leave")
	student.wait("html[data-free]")
	want(t, "the controls of a cell outside the class", eval[string](student, controls), "mark-trustearly try-trustearly")
}

// TestNotesCountTheMarks opens the speaker's notes after a student has voted.
func TestNotesCountTheMarks(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, common(t)+"/s/hdds-17458/walk/timing")
	student := joinClass(t, classroom)
	student.click("#mark-oldearly")
	student.click("#mark-oldevicted")
	student.wait("#mark-oldevicted[data-marked]")
	eval[bool](teacher, `!!(window.notes = open("/s/hdds-17458/notes"))`)
	const counts = `[...notes.document.querySelectorAll("#timing ~ * .mark-count")].map((count) => count.textContent.slice(0, 6)).join(", ")`
	teacher.awaits("the counts in the notes", func() bool { return eval[string](teacher, counts) == "1 of 1, 0 of 1, 1 of 1, 0 of 1" })
}

// TestVoteOnOneCell begins a class at a link of release 0.12, which asks whether one cell fails.
func TestVoteOnOneCell(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, common(t)+"/s/hdds-17458/walk/fixes?guess=waitearly")
	wrong := joinClass(t, classroom)
	right := joinClass(t, classroom)
	want(t, "whether the page has marks too", wrong.exists(".predict"), false)
	wrong.click("#choice-a")
	right.click("#choice-b")
	awaitText(teacher, "#present-now", "2 of 2 have voted")
	teacher.click("#turn-next")
	awaitText(wrong, "#outcome", "No. The answer is:")
	awaitText(right, "#outcome", "Right. The answer is:")
	teacher.wait("#tally")
	want(t, "the split", strings.Join(teacher.texts("#tally .votes"), ", "), "1 of 2, 1 of 2")

	teacher.click("#turn-next")
	right.wait("#ask:not(:has(.voted))")
	awaitText(teacher, "#present-now", "0 of 2 have voted")
}

package e2e_test

import (
	"fmt"
	"strings"
	"testing"
)

// writeNote types a note on the step that is shown, and waits until it is the nth of the list.
func writeNote(tb *tab, n int, title, text string) {
	tb.t.Helper()
	tb.wait("#my-notes[open] #note-title:not([readonly])")
	tb.fill("#note-title", title)
	tb.fill("#note-text", text)
	tb.wait(fmt.Sprintf("#note-list li:nth-child(%d) a[href][aria-current]", n))
}

func stepAhead(tb *tab, from, to int) {
	tb.t.Helper()
	for step := from + 1; step <= to; step++ {
		tb.click("#go-forward")
		tb.wait(fmt.Sprintf(`#view[data-step="%d"]`, step))
	}
}

func noteTitles(tb *tab) string { return strings.Join(tb.texts("#note-list bdi"), ", ") }

const fourTitles = "Evicted, Catching up, Refused, Waits"

// writeFourNotes writes on HDDS-17458, at last with the patch, and returns the link of the notes.
func writeFourNotes(t *testing.T, tb *tab) string {
	t.Helper()
	tb.click("#my-notes>summary")
	writeNote(tb, 1, "Evicted", "om1 has evicted the `marker`.\n<b>缓存</b>")
	stepAhead(tb, 10, 14)
	writeNote(tb, 2, "Catching up", "om2 has flushed nothing.")
	tb.click("#note-point")
	tb.click(`.pointer[aria-label="om2: Table cache"]`)
	tb.wait("#note-places button")
	tb.click("#note-point")
	stepAhead(tb, 14, 15)
	writeNote(tb, 3, "Refused", "The same entry, another answer.")
	tb.wait(".lines .noted~.noted~.noted")
	tb.click("#patch-om2")
	tb.wait("#patch-om2[aria-checked=true]")
	writeNote(tb, 4, "Waits", "With the patch om2 waits.")
	want(t, "the notes", noteTitles(tb), fourTitles)
	return notesLink(tb)
}

func notesLink(tb *tab) string {
	tb.click("#note-copy")
	tb.wait("#note-link:not([hidden])")
	return eval[string](tb, `document.getElementById("note-link").value`)
}

// readFourNotes reads from the first of those notes to the last.
func readFourNotes(t *testing.T, tb *tab) {
	t.Helper()
	says(t, tb, ".tale", "Evicted", "om1 has evicted the marker.", "<b>缓存</b>")
	says(t, tb, "#credit", "Whoever made the link")
	for i, step := range []int{14, 15, 15} {
		tb.click("#turn-next")
		tb.wait(fmt.Sprintf(`#view[data-chapter="note-%d"][data-step="%d"]`, i+2, step))
		switch i + 2 {
		case 2:
			want(t, "the places in front", strings.Join(tb.texts(".place.front .caption>:first-child"), ", "), "Table cache")
		case 3:
			says(t, tb, "#model-says", "✕")
		}
	}
	want(t, "whether the page has a notice", tb.exists(".notices"), false)
	says(t, tb, `[data-node="om2"]`, "patched", "waits for")
}

func TestNotes(t *testing.T) {
	t.Parallel()
	base, writer := common(t), newTab(t, scriptOn)
	openLive(writer, at(base, "k=10&p=report"))
	link := writeFourNotes(t, writer)
	axe(t, writer)

	writer.click(`#note-list li:nth-child(2) [data-does=up]`)
	writer.click(`#note-list li:nth-child(3) [data-does=delete]`)
	writer.wait("#note-list li:nth-child(3):last-child")
	want(t, "the notes after a move and a deletion", noteTitles(writer), "Catching up, Evicted, Waits")
	writer.reload()
	writer.click("#my-notes>summary")
	writer.click("#note-undo")
	writer.click("#note-undo")
	want(t, "the link after a reload and two Undo", notesLink(writer), link)

	elsewhere := startViz(t) + strings.TrimPrefix(link, base) // its store is empty
	phone := newTab(t, scriptOff)
	phone.size(390, 844)
	phone.open(elsewhere)
	readFourNotes(t, phone)

	reader := newTab(t, scriptOn)
	reader.motion(true)
	openLive(reader, elsewhere)
	axe(t, reader)
	reader.click("#turn-next")
	reader.wait(`html[data-playing] #view[data-chapter="note-2"][data-step="12"]`)
	reader.wait(`html:not([data-playing]) #view[data-step="14"]`)
	reader.click("#edit-copy")
	reader.wait("#my-notes[open] #note-list li:nth-child(2) a[aria-current]")
	want(t, "the notes of the copy", noteTitles(reader), fourTitles)
}

func TestNotesOnAFile(t *testing.T) {
	t.Parallel()
	writer := openFile(t, scriptOn, "commit-shipped.out")
	file, _, _ := strings.Cut(writer.location(), "?")
	if !strings.HasPrefix(file, "http") {
		file = common(t) + file
	}
	openLive(writer, file+"?k=1")
	writer.click("#my-notes>summary")
	for step := 1; step <= 4; step++ {
		writeNote(writer, step, fmt.Sprint("State ", step), "Look here.")
		stepAhead(writer, step, min(step+1, 4))
	}
	link := notesLink(writer)
	eachScripting(t, func(t *testing.T, s scripting) {
		reader := newTab(t, s)
		reader.open(link)
		settled(reader, s)
		for step := 2; step <= 4; step++ {
			reader.click("#turn-next")
			reader.wait(fmt.Sprintf(`#view[data-chapter="note-%d"][data-step="%[1]d"] [data-variable]`, step))
		}
		says(t, reader, ".telling", "State 4", "The file at step 4")
	})
}

// testNotes writes notes on the static site, and reads them on a first visit.
func (s *staticSite) testNotes(t *testing.T) {
	link := writeFourNotes(t, newReader(t, at(s.base, "k=10&p=report")))
	readFourNotes(t, newReader(t, link))
}

// TestNoteOnOwnRun writes on a run that is no preset, and saves it as a file.
func TestNoteOnOwnRun(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	openLive(tb, at(common(t), "e=a2.a1.a2&k=2"))
	tb.click("#my-notes>summary")
	writeNote(tb, 1, "Mine", "Both have applied one entry.")
	const file = `new Promise((done) => addEventListener("submit", (e) => {
		e.preventDefault();
		fetch(e.target.action, {method: "POST", body: new URLSearchParams(new FormData(e.target))}).then((r) => r.text()).then(done);
	}, {once: true}) || document.querySelector("#note-export button").click())`
	want(t, "whether the file has the note", strings.Contains(eval[string](tb, file), "Both have applied one entry."), true)
	tb.click("#note-read")
	tb.wait(`#view[data-chapter="note-1"][data-step="2"][data-length="3"]`)
	want(t, "whether the page has a notice", tb.exists(".notices"), false)
}

//go:build browser

package e2e_test

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"interleave/engine/teach/notes"
)

func openEditor(tb *tab) {
	tb.t.Helper()
	tb.click("[popovertarget=share]")
	tb.click(":root:not([data-drafted]) #share-write, [data-drafted] #share-notes [data-does=write]")
}

// sharedLink returns the path of a walkthrough with two notes, the second one long and on another run.
func sharedLink(t *testing.T, title string) string {
	t.Helper()
	packed, err := notes.Draft{Notes: []notes.Note{
		{Title: title, Text: "First.", At: "k=14&p=report"},
		{Title: "`Second`", Text: "```\n" + strings.Repeat("  line\n", 12) + "```\nThe end.", At: "e=a1.a2.a2"},
	}}.Pack()
	if err != nil {
		t.Fatal(err)
	}
	return "/s/hdds-17458/walk/shared-notes?text=" + packed
}

// writeNote types a note on the step that is shown, and waits until it is the nth of the list.
func writeNote(tb *tab, n int, title, text string) {
	tb.t.Helper()
	tb.wait("#my-notes:not([hidden]) #note-title:not([readonly])")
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
	openEditor(tb)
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
		const unfolded = ":is(#credit, .telling .legend, .takes):not(details:not([open]) *)"
		want(t, "whether the credit, the legend or Edit are unfolded", tb.exists(unfolded), false)
		switch i + 2 {
		case 2:
			want(t, "the places in front", strings.Join(tb.texts(".column:has(.place.front) .caption>:first-child"), ", "), "Table cache")
		case 3:
			says(t, tb, "#model-says", "✕")
		}
	}
	want(t, "whether the page has a notice", tb.exists(".notices"), false)
	says(t, tb, `[data-node="om2"]`, "patched", "waits for")
}

func TestNotes(t *testing.T) {
	t.Parallel()
	base := common(t)
	writer := newTab(t, scriptOn)
	openLive(writer, at(base, "k=10&p=report"))
	link := writeFourNotes(t, writer)
	axe(t, writer)

	writer.click(`#note-list li:nth-child(2) [data-does=up]`)
	writer.click(`#note-list li:nth-child(3) [data-does=delete]`)
	writer.wait("#note-list li:nth-child(3):last-child")
	want(t, "the notes after a move and a deletion", noteTitles(writer), "Catching up, Evicted, Waits")
	writer.reload()
	writer.wait("#note-list li")
	writer.click("#note-undo")
	writer.click("#note-undo")
	want(t, "the link after a reload and two Undo", notesLink(writer), link)

	elsewhere := startSearching(t) + strings.TrimPrefix(link, base) // its store is empty
	phone := newTab(t, scriptOff)
	phone.size(390, 844)
	phone.open(elsewhere)
	readFourNotes(t, phone)

	reader := newTab(t, scriptOn)
	reader.motion(true)
	openLive(reader, elsewhere)
	axe(t, reader)
	eval[bool](reader, holdSteps)
	reader.click("#turn-next")
	for step := 11; step < 14; step++ {
		reader.wait(fmt.Sprintf(`html[data-plays] #view[data-chapter="note-2"][data-step="%d"]`, step))
		reader.nextStep()
	}
	reader.wait(`html:not([data-plays]) #view[data-step="14"]`)
	reader.click("#about-note summary")
	reader.click("#edit-copy")
	reader.wait("#my-notes:not([hidden]) #note-list li:nth-child(2) a[aria-current]")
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
	openEditor(writer)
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

// TestNoteOnOwnRun writes on a run that is no preset, and saves it as a file.
func TestNoteOnOwnRun(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	openLive(tb, at(common(t), "e=a2.a1.a2&k=2"))
	openEditor(tb)
	writeNote(tb, 1, "Mine", "Both have applied one entry.")
	const file = `new Promise((done) => addEventListener("submit", (e) => {
		e.preventDefault();
		fetch(e.target.action, {method: "POST", body: new URLSearchParams(new FormData(e.target, e.submitter))}).then((r) => r.text()).then(done);
	}, {once: true}) || document.querySelector(%q).click())`
	for _, button := range []string{"#note-export button", "#share-save"} {
		text := eval[string](tb, fmt.Sprintf(file, button))
		want(t, "whether the file of "+button+" has the note", strings.Contains(text, "Both have applied one entry."), true)
	}
	tb.click("#note-read")
	tb.wait(`#view[data-chapter="note-1"][data-step="2"][data-length="3"]`)
	want(t, "whether the page has a notice", tb.exists(".notices"), false)
}

// TestNoDraftIsLost writes a draft, edits a copy of somebody else's walkthrough, and still has both.
func TestNoDraftIsLost(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	tb.size(1280, 720)
	openLive(tb, at(base, "k=3&p=report"))
	openEditor(tb)
	writeNote(tb, 1, "Mine", "My own words.")
	awaitText(tb, "#note-room", "% of what a link holds")
	const isBeside = `document.querySelector(".stage").getBoundingClientRect().right <= document.getElementById("my-notes").getBoundingClientRect().left`
	want(t, "whether the editor is beside the diagram", eval[bool](tb, isBeside), true)
	tb.click("[popovertarget=share]")
	want(t, "what Share offers first", tb.text("#share button"), "Copy the walkthrough (1 note)")
	tb.click("#share-walk")
	tb.wait("#share-link:not([hidden])")
	link := eval[string](tb, `document.getElementById("share-link").value`)
	want(t, "whether it has the notes", strings.Contains(link, "/walk/shared-notes?text="), true)

	openLive(tb, base+sharedLink(t, "Theirs"))
	tb.click("#about-note summary")
	tb.click("#edit-copy")
	tb.click("#copy-question[open] #copy-replace")
	tb.wait("#my-notes:not([hidden]) #note-list li:nth-child(2)")
	want(t, "the copy", noteTitles(tb), "Theirs, `Second`")
	tb.reload()
	tb.click("#note-shelf [data-does=reopen]")
	tb.wait("#note-list li:only-child")
	want(t, "the draft that was replaced", noteTitles(tb), "Mine")
	says(t, tb, "#note-shelf", "Theirs, 2 notes")

	openLive(tb, base+sharedLink(t, "Added"))
	tb.click("#about-note summary")
	tb.click("#edit-copy")
	tb.click("#copy-question[open] #copy-add")
	tb.wait("#my-notes:not([hidden]) #note-list li:nth-child(3)")
	want(t, "the draft with the added notes", noteTitles(tb), "Mine, Added, `Second`")
}

// TestEditorStaysWithItsReport takes an open editor to another report, and into a class.
func TestEditorStaysWithItsReport(t *testing.T) {
	t.Parallel()
	own := at(common(t), "k=3&p=report")
	_, classroom := startClass(t, own)
	tb := newTab(t, scriptOn)
	openLive(tb, own)
	openEditor(tb)
	for _, address := range []string{common(t) + "/s/hdds-13086", classroom, own} {
		openLive(tb, address)
		want(t, "whether the editor is open at "+address, tb.exists("#my-notes:not([hidden])"), address == own)
	}
}

// TestBackToTheNote takes over from a note on another run, steps, reloads and returns.
func TestBackToTheNote(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(1280, 720)
	openLive(tb, common(t)+sharedLink(t, "Theirs"))
	tb.click("#turn-next")
	awaitText(tb, "#leap", "Back to step 1, then a different interleaving.")
	const isDiagramInSight = `document.querySelector(".stage").getBoundingClientRect().bottom < innerHeight`
	want(t, "whether a long note leaves the diagram in sight", eval[bool](tb, isDiagramInSight), true)
	tb.click("#look")
	tb.click("#go-back")
	tb.shows("2")
	tb.awaits("the address of the step", func() bool { return strings.Contains(tb.location(), "k=2") })
	tb.reload()
	awaitText(tb, "#to-note", "Back to note 2")
	tb.click("#to-note")
	tb.wait(`#view[data-chapter="note-2"] .says pre`)

	openLive(tb, common(t)+"/s/hdds-13086/about")
	want(t, "whether another bug's Report leads to the note", tb.exists("#to-note"), false)
	openLive(tb, common(t)+"/s/hdds-17458/about")
	tb.click("#to-note")
	tb.wait(`#view[data-chapter="note-2"] .says pre`)
}

func TestEscapeEndsPointing(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	openLive(tb, at(common(t), "k=10&p=report"))
	openEditor(tb)
	writeNote(tb, 1, "Evicted", "The marker is gone.")
	tb.click("#note-point")
	tb.wait(".stage .pointer")
	tb.press(kb.Escape)
	tb.wait("#my-notes:not([hidden]) #note-point[aria-pressed=false]")
	want(t, "whether places are still offered", tb.exists(".stage .pointer"), false)
}

// TestNoteHoldsStillOnAPhone plays the steps between two notes, whose verdicts differ in length.
func TestNoteHoldsStillOnAPhone(t *testing.T) {
	t.Parallel()
	packed, err := notes.Draft{Notes: []notes.Note{
		{Title: "Before", Text: "First.", At: "k=19&p=patched"},
		{Title: "After", Text: "Second.", At: "k=24&p=patched"},
	}}.Pack()
	if err != nil {
		t.Fatal(err)
	}
	tb := newTab(t, scriptOn)
	tb.size(390, 844)
	tb.motion(true)
	openLive(tb, common(t)+"/s/hdds-17458/walk/shared-notes?text="+packed)
	eval[bool](tb, holdSteps)
	tb.click("#turn-next")
	var tops []int
	for step := 20; step < 24; step++ {
		tb.wait(fmt.Sprintf(`html[data-plays] #view[data-step="%d"]`, step))
		tops = append(tops, eval[int](tb, `Math.round(document.querySelector(".stage").getBoundingClientRect().top + scrollY)`))
		tb.nextStep()
	}
	if slices.Min(tops) != slices.Max(tops) {
		t.Errorf("the top of the diagram is at %v px, want it to stay in place", tops)
	}
}

// TestSavedNotes plays the HTML export to its last note, which is on another run.
func TestSavedNotes(t *testing.T) {
	t.Parallel()
	_, query, _ := strings.Cut(sharedLink(t, "Theirs"), "?")
	response, err := http.Get(common(t) + "/s/hdds-17458/draft/export?format=html&" + query)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	page, err := io.ReadAll(response.Body)
	file := filepath.Join(t.TempDir(), "notes.html")
	if err := errors.Join(err, os.WriteFile(file, page, 0o600)); err != nil {
		t.Fatal(err)
	}
	const shown = ".note:not([hidden]) "
	tb := newTab(t, scriptOn)
	tb.size(1280, 720)
	tb.motion(true)
	tb.open("file://" + file)
	tb.wait("html[data-steps]")
	says(t, tb, shown, "Theirs", "Step 14")
	tb.click("#go-forward")
	says(t, tb, shown+".beside", "Back to step 1", "The end.")
	awaitText(tb, shown+".verdict", "om2 applies entry 2")
	tb.awaitsAddress("file://" + file + "#2")
	want(t, "whether the note is cut", eval[bool](tb, `[...document.querySelectorAll(".words, .words *")].some((e) => e.scrollHeight > e.clientHeight + 2 && e.clientHeight > 0)`), false)
	want(t, "whether there is another note", tb.exists("#go-forward:enabled"), false)
}

func TestEditorKeepsItsButtonsInSight(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(1366, 650)
	openLive(tb, at(common(t), "k=10&p=report"))
	openEditor(tb)
	writeNote(tb, 1, "Evicted", "The marker is gone.")
	wantInSight(t, tb, "#note-read", "#note-copy")
	tb.click("#note-read")
	tb.wait(".story-line .key-event")
}

func TestListLeadsToTheEditor(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.open(common(t) + "/lessons")
	if !tb.exists("#write-own a") {
		t.Fatal("the list of walkthroughs does not say how to write one")
	}
	tb.click("#write-own a")
	tb.wait("#note-title:focus")
	want(t, "whether the address would open the editor for others", strings.Contains(tb.location(), "#"), false)
	writeNote(tb, 1, "The start", "Nothing has happened yet.")
	tb.click("#note-read")
	tb.wait(`#view[data-chapter="note-1"]`)
}

// A double click deletes one note. A note whose words are deleted goes too, and returns to its place with new ones.
func TestDeletingNotes(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	openLive(tb, at(common(t), "k=1&p=report"))
	openEditor(tb)
	for i, title := range []string{"A", "B", "C"} {
		stepAhead(tb, i+1, i+2)
		tb.fill("#note-title", title)
	}
	eval[bool](tb, `[1, 2].every((detail) =>
		document.querySelector("[data-does=delete]").dispatchEvent(new MouseEvent("click", { bubbles: true, detail })))`)
	want(t, "the notes after a double click", noteTitles(tb), "B, C")
	tb.click(`[data-does=up][data-note="1"]`)
	eval[bool](tb, `Object.assign(document.getElementById("note-title"), { value: "" }).dispatchEvent(new Event("input", { bubbles: true }))`)
	want(t, "the notes after a title was deleted", noteTitles(tb), "B")
	tb.fill("#note-title", "D")
	want(t, "the notes with a new title", noteTitles(tb), "D, B")
}

//go:build long

package integration

import (
	"bytes"
	"encoding/json"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/export"
	"interleave/engine/teach/notes"
)

func notesInput(t *testing.T, name string) string {
	t.Helper()
	content, err := os.ReadFile("testdata/notes/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// reopen gives a file to "Open a file". It returns the status, the address that leads on, and the page.
func reopen(t *testing.T, file string) (status int, link, page string) {
	t.Helper()
	var sent bytes.Buffer
	form := multipart.NewWriter(&sent)
	part, _ := form.CreateFormFile("file", "notes")
	if _, err := part.Write([]byte(file)); err != nil || form.Close() != nil {
		t.Fatal(err)
	}
	r := httptest.NewRequest(http.MethodPost, "/import", &sent)
	w := httptest.NewRecorder()
	r.Header.Set("Content-Type", form.FormDataContentType())
	reading().ServeHTTP(w, r)
	link = w.Header().Get("Location")
	if offered := hrefOf(w.Body.String(), "open-notes"); offered != "" {
		link = offered
	}
	link, _ = url.QueryUnescape(link)
	return w.Code, link, w.Body.String()
}

func notesOfLink(link string) notes.Draft {
	_, packed, _ := strings.Cut(strings.Replace(link, "#notes=", "text=", 1), "text=")
	draft, _, _ := notes.Unpack(packed)
	return draft
}

func saveNotes(t *testing.T, format, base, text string) (notes.Draft, string) {
	t.Helper()
	s := engine.Find(listed(), "hdds-17458")
	draft := notes.Draft{Notes: []notes.Note{
		{Title: "Größe & `code`", Text: text, At: "k=2&p=report"},
		{Text: "The end.", At: "k=15&p=report"},
	}}
	_, file, err := export.WriteNotes(t.Context(), format, draft, export.Source{At: address.Of(s, s.Default(), nil), Base: base})
	if err != nil {
		t.Fatal(err)
	}
	return draft, file.Content
}

// TestSavedNotesReopen saves five kinds of notes in three formats, and opens each whole, edited and in UTF-16.
func TestSavedNotesReopen(t *testing.T) {
	const server = "http://example.com"
	logLine, _ := json.Marshal(map[string]any{"node": "om1", "event": "apply", "index": 1})
	for kind, c := range map[string]struct{ base, text string }{
		"short":          {server, "Look at om1."},
		"long":           {server, notesInput(t, "long-note.txt")},
		"without a base": {"", "Look at om1."},
		"quoting a log":  {server, "```\n" + string(logLine) + "\n" + string(logLine) + "\n```"},
		"quoting TLC":    {server, "```\nState 1: <Initial predicate>\n/\\ x = 0\n\nState 2: <Next line 5, col 1 to line 6, col 9 of module M>\n/\\ x = 1\n```"},
	} {
		for _, format := range []string{"html", "markdown", "jira"} {
			draft, file := saveNotes(t, format, c.base, c.text)
			wide := []byte{0xff, 0xfe}
			for _, unit := range utf16.Encode([]rune(strings.ReplaceAll(file, "\n", "\r\n"))) {
				wide = append(wide, byte(unit), byte(unit>>8))
			}
			forms := map[string]string{"whole": file, "recoded": string(wide), "edited": strings.Replace(file, "The end.", "The end?", 1)}
			if format != "html" {
				forms["in a comment"] = "Hi all,\n\n" + file + "\nThanks"
			}
			for form, given := range forms {
				status, link, page := reopen(t, given)
				if strings.Contains(link, "#notes=") != (kind == "long") {
					t.Errorf("%s notes as %s lead to %.60s, want #notes= for long notes only", kind, format, link)
				}
				if diff := cmp.Diff(draft, notesOfLink(link)); diff != "" || strings.Contains(page, `id="edited"`) != (form == "edited") {
					t.Errorf("%s notes as %s, %s: the status is %d, the notice is wrong, or they differ: %.300s", kind, format, form, status, diff)
				}
			}
		}
	}
}

// TestNotesOfRelease011 opens files that have only a link, or not even that.
func TestNotesOfRelease011(t *testing.T) {
	for name, c := range map[string]struct {
		status int
		says   string
	}{
		"quotes-log.md": {http.StatusSeeOther, ""},
		"edited.md":     {http.StatusOK, `id="edited"`},
		"terminal.md":   {http.StatusBadRequest, "saved without the data"},
	} {
		status, link, page := reopen(t, notesInput(t, name))
		if status != c.status || !strings.Contains(page, c.says) || (notesOfLink(link).Notes == nil) != (status == http.StatusBadRequest) {
			t.Errorf("%s answers %d and leads to %.60q, want %d and %q", name, status, link, c.status, c.says)
		}
	}
}

func TestCutNotesAreRefused(t *testing.T) {
	_, file := saveNotes(t, "markdown", "", "Look.")
	if status, _, page := reopen(t, file[:len(file)-20]); status != http.StatusBadRequest || !strings.Contains(page, "cut or damaged") {
		t.Errorf("cut notes answer %d, want 400 and “cut or damaged”", status)
	}
}

// TestSavedPagesAreASCII checks what lets a page survive a shell that recodes it.
func TestSavedPagesAreASCII(t *testing.T) {
	_, savedNotes := saveNotes(t, "html", "", "Größe ✕ 😀")
	savedRun := httptest.NewRecorder()
	reading().ServeHTTP(savedRun, httptest.NewRequest(http.MethodGet, "/s/hdds-17458/export?format=html&p=report", nil))
	for name, page := range map[string]string{"a run": savedRun.Body.String(), "notes": savedNotes} {
		if i := strings.IndexFunc(page, func(r rune) bool { return r > '~' }); i >= 0 {
			t.Errorf("the page of %s has %.20q, want only ASCII", name, page[i:])
		}
		if _, content, _ := strings.Cut(page, "<body"); !strings.HasPrefix(strings.TrimSpace(text("<p"+content)), "Download this file") {
			t.Errorf("the page of %s does not begin with the advice to download it", name)
		}
	}
}

func TestEmbedSaysWhatItsLinkLacks(t *testing.T) {
	for query, notice := range map[string]string{
		"m=3.60&d=34e9&e=a1.a1.a1": "link",
		"m=2&d=0000&k=15&p=report": "revision 2 of the model",
		"m=3&d=0000&k=15&p=report": "made for another state",
		"m=3&d=34e9&k=15&p=report": "",
	} {
		got := strings.Join(find(read(t, "/s/hdds-17458/embed?"+query), "p.warning:not(#cannot-play)").texts(), " ")
		if !strings.Contains(got, notice) || (got == "") != (notice == "") {
			t.Errorf("%s has the notices %q, want %q", query, got, notice)
		}
	}
}

func TestSavedPageIsKnownBeforeAnyGuess(t *testing.T) {
	const states = "\nState 1: <Initial predicate>\n/\\ x = 0\n\nState 2: <Next line 5, col 1 to line 6, col 9 of module M>\n/\\ x = 1\n"
	if status, link, _ := reopen(t, read(t, "/s/hdds-17458/export?format=html&e=a1")+states); !strings.HasPrefix(link, "/s/hdds-17458?") {
		t.Errorf("a page with the states of a trace in it answers %d, and leads to %q; want a run of hdds-17458", status, link)
	}
}

// TestChallengeSavesItsOwnRun submits the form of "Save as a page". A challenge's address lacks its first events.
func TestChallengeSavesItsOwnRun(t *testing.T) {
	page := read(t, "/s/hdds-16832/challenge/lesson")
	query := queryOf(find(page, byID(attributeOf(page, "save-page", "form"))))
	const checksum = "p:matches(^Checksum of this state) code"
	got := find(read(t, "/s/hdds-16832"+query), checksum).texts()
	if want := find(page, checksum).texts(); want == nil || !cmp.Equal(got, want) {
		t.Errorf("%q has the state %v, want %v", query, got, want)
	}
}

func TestPictureGivesNoAnswerAway(t *testing.T) {
	for link, want := range map[string]bool{"?k=15&p=report": true, "/vote?k=15&p=report": false, "/challenge/lesson": false} {
		if got := strings.Contains(read(t, "/s/hdds-17458"+link), `id="picture"`); got != want {
			t.Errorf("%s offers a picture: %v, want %v", link, got, want)
		}
	}
}

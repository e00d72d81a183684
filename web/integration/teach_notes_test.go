//go:build long

package integration

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"interleave/engine/teach/notes"
)

const draftPath = "/s/hdds-17458/draft"

// fourNotes are on the report's run, with the patch, and on another branch.
func fourNotes() notes.Draft {
	return notes.Draft{Notes: []notes.Note{
		{Title: "Evicted", Text: "One <b>line</b>,\nand `code` {{om1}} [[Flush]].", At: "k=10&p=report"},
		{Title: "Refused", At: "k=15&p=report", Places: []notes.Place{{Node: "om2", Title: "Table cache"}}},
		{Title: "Waits", At: "v=om1.wait.om2.wait&k=15&p=report"},
		{Title: "Flushes first", At: "e=a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.a2.a2.a2.s2.f2"},
	}}
}

type reviewed struct {
	Path, Link, Text, Error string
	Room, Percent           int
	Stops                   []struct{ IsOnRun bool }
}

func draftForm(t *testing.T, d notes.Draft) url.Values {
	t.Helper()
	text, err := json.Marshal(d)
	if err != nil {
		t.Fatal(err)
	}
	return url.Values{"draft": {string(text)}, "at": {"p=report"}, "format": {"markdown"}}
}

func reviewDraft(t *testing.T, h http.Handler, d notes.Draft) (r reviewed) {
	t.Helper()
	if err := json.NewDecoder(post(h, draftPath, draftForm(t, d), "Sec-Fetch-Site", "same-origin").Body).Decode(&r); err != nil {
		t.Fatal(err)
	}
	return r
}

func TestSharedNotes(t *testing.T) {
	r := reviewDraft(t, reading(), fourNotes())
	if got := fmt.Sprint(r.Stops); got != "[{true} {true} {false} {false}]" {
		t.Errorf("the notes on the report's run: %s, want the first two only", got)
	}
	note := func(n int, more string) string {
		return strings.Replace(r.Path, "?", fmt.Sprintf("?note=%d&", n), 1) + more
	}
	for at, wants := range map[string][]string{
		r.Path: {
			notes.Credit,
			"Chapter 1 of 4",
			`data-step="10"`,
			`<code dir="ltr">code</code> {{om1}} [[Flush]].`,
			`data-first="11" data-last="15"`,
		},
		note(2, ""):      {"✕", `data-step="15"`, " front", " back"},
		note(4, ""):      {"Back to step 14, then a different interleaving."},
		note(2, "&k=12"): {"Refused", `data-step="12"`},
		// The fourth note plays from where its run parts.
		note(3, ""): {"at step 15, patched", "Now patched.", `data-first="14" data-last="16"`},
	} {
		page := read(t, at)
		for _, want := range wants {
			if !strings.Contains(page, want) {
				t.Errorf("%s lacks %q", shape(at), want)
			}
		}
		if has(page, `a[href*="`+r.Text+`"]`) {
			t.Errorf("%s repeats the notes in a link", shape(at))
		}
	}
	if to := get(reading(), strings.Replace(r.Path, "?text=", "?note=2.12&text=", 1)).Header.Get("Location"); to != note(2, "&k=12") {
		t.Errorf("a button leads to %s, want note 2 at step 12", to)
	}
}

func TestSharedNotesSayWhatIsWrong(t *testing.T) {
	d := fourNotes()
	d.Notes[0].At = "m=3.13&d=0000&k=10&p=report"
	d.Notes[1].At = "v=om1.gone"
	path := reviewDraft(t, reading(), d).Path
	front, _, _ := strings.Cut(path, "?")
	for _, c := range []struct {
		at     string
		status int
		says   string
	}{
		{path, 200, "This link was made for another state"},
		{strings.Replace(path, "?", "?note=2&", 1), 200, "The step of this note cannot be shown"},
		{strings.Replace(path, "?", "?note=5&", 1), 404, "The last note of this link is number 4."},
		{path[:len(path)-20], 400, "The end of this link is missing"},
		{front + "?te", 400, "The end of this link is missing"},
		{strings.Replace(path, "text=1.", "text=2.", 1), 400, "A newer version"},
	} {
		if r := get(reading(), c.at); r.StatusCode != c.status || !strings.Contains(body(t, r), c.says) {
			t.Errorf("%s: status %d, want %d and %q", c.at, r.StatusCode, c.status, c.says)
		}
	}
}

// TestNotesAtTheLimit grows a draft until its link is too long. The last link that fits must open,
// also as a short link and in a class, and the draft beyond it must still be saved whole.
func TestNotesAtTheLimit(t *testing.T) {
	h, _, _ := keeping(t, "")
	d := fourNotes()
	var fits reviewed
	for r := reviewDraft(t, h, d); r.Room >= 0; r = reviewDraft(t, h, d) {
		fits = r
		for range 1 + r.Room/60 {
			d.Notes[0].Text += rand.Text()
		}
	}
	if fits.Percent < 99 || fits.Percent > 100 {
		t.Errorf("the last link that fits is %d%% full, want 99%% or 100%%", fits.Percent)
	}
	if n := len(fits.Link); n >= notes.MaxLink || n < notes.MaxLink-100 {
		t.Errorf("the longest link has %d characters, want from %d to %d", n, notes.MaxLink-100, notes.MaxLink-1)
	}
	if to := get(h, made(t, h, url.Values{"link": {fits.Link}})).Header.Get("Location"); to != fits.Path {
		t.Errorf("the short link leads to %s, want %s", shape(to), shape(fits.Path))
	}
	class := post(h, "/room", url.Values{"link": {fits.Link}}, "Sec-Fetch-Site", "same-origin").Header.Get("Location")
	if !strings.Contains(body(t, get(h, class)), notes.Credit) {
		t.Errorf("the class at %q does not show the notes", class)
	}
	file := body(t, post(h, draftPath+"/export", draftForm(t, d), "Sec-Fetch-Site", "same-origin"))
	if text := d.Notes[0].Text; !strings.Contains(file, text[len(text)-5000:]) {
		t.Error("the export lacks the end of the long note")
	}
}

func TestPreviewOfNotes(t *testing.T) {
	h := serve(t, "https://viz.example")
	page := body(t, get(h, reviewDraft(t, h, fourNotes()).Path))
	if !strings.Contains(page, `og:description" content="`+notes.Credit) {
		t.Error("the preview does not say whose words it has")
	}
}

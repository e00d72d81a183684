package export_test

import (
	"bytes"
	stdhtml "html"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/renderer/html"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/export"
	"interleave/engine/export/wiki"
	"interleave/engine/render/commentary"
	"interleave/engine/render/diagram"
	"interleave/engine/teach/notes"
	"interleave/engine/teach/notestest"
	"interleave/scenarios/hdds17458"
)

// noteSteps are two steps of the report's run, and one with the patch.
var noteSteps = []string{"k=10&p=report", "k=15&p=report", "v=om1.wait.om2.wait&k=15&p=report"}

func writeNotes(t *testing.T, format string, d notes.Draft) string {
	t.Helper()
	s := notedReport()
	_, file, err := export.WriteNotes(t.Context(), format, d, export.Source{At: address.Of(s, s.Default(), nil)})
	if err != nil {
		t.Fatal(err)
	}
	return file.Content
}

// shownText returns a page without its tags.
func shownText(page string) string {
	return stdhtml.UnescapeString(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(page, ""))
}

func TestNotesStandAtTheirSteps(t *testing.T) {
	d := notes.Draft{Notes: []notes.Note{
		{Title: "Evicted", Text: "first `a1`", At: noteSteps[0]},
		{Title: "Refused", Text: "second", At: noteSteps[1]},
		{Title: "Waits", Text: "third", At: noteSteps[2]},
	}}
	for format, inOrder := range map[string][]string{
		"markdown": {
			notes.Credit,
			"Evicted", "| 10 |", "Step 10.", "> first `a1`",
			"Refused", "| 11 |", "| 15 |", "✕", "second",
			"Waits", "Now with the setup patched.", "| 15 |", "Step 15, patched.", "third",
		},
		"jira": {
			notes.Credit,
			"Evicted", "| 10 |", "first {{a1}}",
			"Refused", "| 15 |", "✕", "second",
			"Waits", "Step 15, patched.", "third",
		},
		"html": {
			"Step 10", `first <code dir="ltr">a1</code>`, notes.Credit, "data-stage",
			"Step 15", "second", "&#10005;", "data-stage",
			"Now with the setup patched.", "third", "waits for", "data-stage",
		},
	} {
		rest := writeNotes(t, format, d)
		for _, part := range inOrder {
			var found bool
			_, rest, found = strings.Cut(rest, part)
			if !found {
				t.Errorf("%s: %q is missing, or out of order", format, part)
				break
			}
		}
	}
}

func TestNotesNameThePatchedNode(t *testing.T) {
	d := notes.Draft{Notes: []notes.Note{{Title: "Waits", At: "v=om1.wait.crash.on&e=a1"}}}
	if got := writeNotes(t, "markdown", d); !strings.Contains(got, "patched on om1 only") || !strings.Contains(got, "crash") {
		t.Errorf("the versions or the settings are missing in\n%s", got)
	}
}

func TestLastNoteNamesALaterFailure(t *testing.T) {
	for last, want := range map[string]int{"k=14&p=report": 1, "k=15&p=report": 0, "k=14&v=patched&p=report": 0} {
		d := notes.Draft{Notes: []notes.Note{{Title: "First", At: "k=13&p=report"}, {Title: "Last", At: last}}}
		for _, format := range []string{"html", "markdown"} {
			if got := strings.Count(writeNotes(t, format, d), "fails later, at step 15"); got != want {
				t.Errorf("%s that ends at %s names the failure %d times, want %d", format, last, got, want)
			}
		}
	}
}

// TestNotesStayText compares the markup of exports with that of notes that have only plain words.
func TestNotesStayText(t *testing.T) {
	github := goldmark.New(goldmark.WithExtensions(extension.GFM), goldmark.WithRendererOptions(html.WithUnsafe()))
	tags := regexp.MustCompile(`<[a-zA-Z]\w*`)
	jiraCode := regexp.MustCompile(`(?s)\n\{noformat\}\n.*?\n\{noformat\}`)
	isAllowed := func(tag string) bool { return slices.Contains([]string{"<code", "<br", "<p", "<pre"}, tag) }
	elements := func(page string) []string {
		return slices.DeleteFunc(tags.FindAllString(page, -1), isAllowed)
	}
	structure := func(d notes.Draft, withPage bool) (all []string) {
		var b bytes.Buffer
		if err := github.Convert([]byte(writeNotes(t, "markdown", d)), &b); err != nil {
			t.Fatal(err)
		}
		if withPage {
			b.WriteString(writeNotes(t, "html", d))
		}
		jira := regexp.MustCompile(`(?m)(^|[^\\])[\[!]|://|mailto:|@|^(h\d\.|[-#]+ |\|)|\{quote\}|[^{\\]\{code\}`)
		return append(elements(b.String()), jira.FindAllString(jiraCode.ReplaceAllString(writeNotes(t, "jira", d), ""), -1)...)
	}
	plain := notes.Draft{Notes: []notes.Note{{Title: "x", Text: "x", At: "e=a1"}}}
	want := map[bool][]string{false: structure(plain, false), true: structure(plain, true)}
	random := rand.New(rand.NewPCG(1, 2))
	for i := range 150 {
		d := notestest.Random(random, "e=a1")
		withPage := i%10 == 0
		d.Notes[0].Text += "\nx"
		if got := structure(d, withPage); !slices.Equal(got, want[withPage]) {
			t.Fatalf("%+v has the markup %q, want %q:\n%s\n%s",
				d, got, want[withPage], writeNotes(t, "markdown", d), writeNotes(t, "jira", d))
		}
	}
}

// On GitHub, such a line would turn the line above it into the head of a table.
func TestLineOfNoteIsNoRuleOfTable(t *testing.T) {
	github := goldmark.New(goldmark.WithExtensions(extension.GFM))
	for _, line := range []string{":-:", ":-", "-:", ":---:"} {
		d := notes.Draft{Notes: []notes.Note{{Title: "x", Text: "above\n" + line, At: "e=a1"}}}
		var page bytes.Buffer
		if err := github.Convert([]byte(writeNotes(t, "markdown", d)), &page); err != nil {
			t.Fatal(err)
		}
		if want := "above<br>\n" + line; !strings.Contains(page.String(), want) {
			t.Errorf("%q is missing in\n%s", want, &page)
		}
	}
}

func TestNotesKeepTheirCode(t *testing.T) {
	d := notes.Draft{Notes: []notes.Note{{Title: "`a`#12", Text: "one\n\n  two\n```\nif x {\n\n\ty\n```", At: "e=a1"}}}
	var page bytes.Buffer
	if err := goldmark.Convert([]byte(writeNotes(t, "markdown", d)), &page); err != nil {
		t.Fatal(err)
	}
	for file, parts := range map[string][]string{
		page.String():            {"<code>a#12</code>", "<p>one</p>\n<p>\u00a0\u00a0two</p>", "<pre><code>if x {\n\n\ty\n</code></pre>"},
		writeNotes(t, "jira", d): {"{{a}}", "one\n\n&nbsp;&nbsp;two\n\n{noformat}\nif x {\n\n\ty\n{noformat}"},
	} {
		for _, part := range parts {
			if !strings.Contains(file, part) {
				t.Errorf("%q is missing in\n%s", part, file)
			}
		}
	}
}

func TestLegendOfNotesHasOnlyWhatTheyUse(t *testing.T) {
	legendAt := func(step string) string {
		_, legend, _ := strings.Cut(writeNotes(t, "html", notes.Draft{Notes: []notes.Note{{Title: "Here", At: step}}}), `<ul class="legend"`)
		legend, _, _ = strings.Cut(legend, "</ul>")
		return legend
	}
	start := legendAt("k=0&p=report")
	failure := legendAt(noteSteps[1])
	if strings.Contains(start, "harm") || !strings.Contains(failure, "harm") || strings.Contains(failure, "corrupt") {
		t.Errorf("the legend is %s at the start and %s at the failure, want the failure's sign only at the failure, without corrupt", start, failure)
	}
}

func TestNoteAnnouncesConvergence(t *testing.T) {
	d := notes.Draft{Notes: []notes.Note{{Title: "x", Text: "x", At: "p=patched"}}}
	if file := shownText(writeNotes(t, "html", d)); !strings.Contains(file, "The replicas have converged") {
		t.Error("the note on the last step of the patched run does not say that it has converged")
	}
}

// notedReport is shared, because the first diagram of a scenario surveys all its presets.
var notedReport = sync.OnceValue(hdds17458.Scenario)

func TestSavedNoteOutlinesItsPlace(t *testing.T) {
	note := notes.Note{Title: "x", At: noteSteps[0], Places: []notes.Place{{Node: "om2", Title: "Table cache"}}}
	page := writeNotes(t, "html", notes.Draft{Notes: []notes.Note{note}})
	if got := regexp.MustCompile(` front"[^>]*`).FindAllString(page, -1); len(got) != 1 || !strings.Contains(got[0], "cache") {
		t.Errorf("the outlined places are %q, want only the cache", got)
	}
}

// TestNotesHaveTheWordsOfTheStory includes a step whose event the patch prevents.
func TestNotesHaveTheWordsOfTheStory(t *testing.T) {
	s := notedReport()
	for _, step := range []string{"k=14&p=report", "k=15&p=report", noteSteps[2], "v=crash.on&e=cx2"} {
		d := notes.Draft{Notes: []notes.Note{{Title: "Here", At: step}}}
		at := d.Stops(s)[0].State
		told := commentary.NewSaved(analysis.Analyze(nil, at))
		told.Step = at.Step
		trace := told.Result.Extended.Trace
		h := told.Headline(diagram.New(s, trace, at.Step, at.Step-1).Scene)
		for format, escape := range map[string]func(string) string{"html": shownText, "markdown": wiki.EscapeMarkdown, "jira": wiki.EscapeJira} {
			file := writeNotes(t, format, d)
			if format == "html" {
				file = shownText(file)
			}
			if strings.Contains(file, "did not happen") {
				t.Errorf("the note on %s says in %s that its event did not happen", step, format)
			}
			for _, want := range []string{trace.KeyEvent(at.Step).Caption, h.Text, h.Line} {
				if !strings.Contains(file, escape(want)) {
					t.Errorf("the note on %s lacks %q in %s", step, want, format)
				}
			}
		}
	}
}

func TestNotesFitIntoAComment(t *testing.T) {
	s := notedReport()
	inJira := func(count int) string {
		var d notes.Draft
		for range count {
			d.Notes = append(d.Notes, notes.Note{At: noteSteps[0], Text: strings.Repeat("one more word ", 100)})
		}
		_, file, err := export.WriteNotes(t.Context(), "jira", d, export.Source{At: address.Of(s, s.Default(), nil), Base: "https://viz.example.org"})
		if err != nil {
			t.Fatal(err)
		}
		if saved, err := export.ReadNotes([]byte("See below.\n" + file.Content)); err != nil || saved.IsEdited {
			t.Errorf("%d notes reopen as %+v, %v, want them unedited and no error", count, saved, err)
		}
		return file.Content
	}
	if few := inJira(2); strings.Contains(few, "{anchor:") || strings.Contains(few, "too long") {
		t.Error("two notes have their data beside their link, or a warning")
	}
	if !strings.Contains(inJira(25), "too long for a comment in Jira") {
		t.Error("25 notes have no warning")
	}
}

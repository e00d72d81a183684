package export

import (
	"errors"
	"html"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"interleave/engine/address"
	"interleave/engine/teach/notes"
)

// identityOf returns the token that a file of saved notes carries. It has all that is needed to reopen the notes:
// the scenario and the packed notes.
func identityOf(scenario, packed string) string { return "interleave-notes." + scenario + "." + packed }

const notesPath = "/walk/" + address.SharedNotes

var (
	// savedNotesStart matches the beginning of saved notes, in any format and release.
	savedNotesStart = regexp.MustCompile(`(?s)^\s*(<!--.*?-->\s*)*(### |h3\. |(?i:<!doctype html>).*?<title>)Notes on `)
	// pastedNotes matches notes with their identity or their link below other text, as in a comment on a ticket.
	pastedNotes = regexp.MustCompile(`(?ms)^(?:### |h3\. )Notes on .*(?:(?:<!-- |\{anchor:)interleave-notes\.|^Play it: ).*`)
	// notesDataLine matches the last line of notes in Markdown or Jira markup, and firstNote the title of their first note.
	notesDataLine = regexp.MustCompile(`(?m)^(?:(?:<!-- |\{anchor:)interleave-notes\.|Play it: \S*` + notesPath + `)`)
	firstNote     = regexp.MustCompile(`(?m)^(?:####|h4\.) 1\. `)
	// savedNotesData matches their identity, or their link, which has the same data.
	savedNotesData = regexp.MustCompile(`(?:(?:<!-- |\{anchor:|data-notes=")interleave-notes\.([\w-]+)\.|` +
		`(?:<a href="|\nPlay it: )\S*/s/([\w-]+)` + notesPath + `\?text=)([\w.]+)`)

	wordsInHTML     = regexp.MustCompile(`(?s)<section class="words">.*?</section>|<h2 dir="auto".*?<p class="small dim">`)
	wordsInMarkdown = regexp.MustCompile(`(?m)^(?:#### \d+\. |>)(.*)`)
	wordsInJira     = regexp.MustCompile(`(?m)^h4\. \d+\. (.*)|(?s)^\{quote\}(.*?)^\{quote\}`)
	htmlTag         = regexp.MustCompile(`<[^>]*>`)
)

// ErrNoNotes is the error of [ReadNotes] for a file of another kind.
var ErrNoNotes = errors.New("these are no saved notes")

// SavedNotes are the notes that a file has.
type SavedNotes struct {
	Link     string // the path of their walkthrough, or of the editor if they are too long for that
	IsLong   bool
	IsEdited bool // the text of the file is not theirs any more
}

// ReadNotes finds the notes in a file that [WriteNotes] has written as a page, Markdown or Jira markup.
func ReadNotes(content []byte) (SavedNotes, error) {
	text, err := decodeText(content)
	hasWord := func(word string) bool { return strings.Contains(text, word) }
	if err != nil || !slices.ContainsFunc([]string{"Notes on ", "interleave-notes.", notesPath}, hasWord) { // much faster than the patterns
		return SavedNotes{}, ErrNoNotes
	}
	text, start := findNotes(strings.TrimPrefix(text, "\ufeff"), IsSavedPage(content))
	if start == "" {
		return SavedNotes{}, ErrNoNotes
	}
	all := savedNotesData.FindAllStringSubmatch(text, -1)
	if all == nil && !strings.Contains(text, "wrote these notes") {
		return SavedNotes{}, ErrNoNotes
	}
	if all == nil {
		return SavedNotes{}, errors.New("these notes were saved without the data that reopens them: save them again from their link or their editor")
	}
	data := all[len(all)-1]
	isPage := start[0] == '<' // the notes may quote others, but not in the first tag of a page
	if isPage && strings.Contains(all[0][0], "data-notes") {
		data = all[0]
	}
	draft, packed, err := notes.Unpack(data[3])
	if err != nil {
		return SavedNotes{}, errors.New("the data of these notes is cut or damaged: ask for the whole file")
	}
	report := "/s/" + data[1] + data[2]
	saved := SavedNotes{Link: report + notesPath + "?text=" + packed, IsEdited: isEdited(text, start, draft)}
	saved.IsLong = len(saved.Link) >= notes.MaxLink
	if saved.IsLong {
		saved.Link = report + "#notes=" + packed // no server gets this part, and static/js/teach/walks.js reads it
	}
	return saved, nil
}

// findNotes returns the part of a text that has saved notes, and the markup with which their format begins. That is
// empty if there are none. Their heading may have been edited.
func findNotes(text string, isSavedRun bool) (part, start string) {
	if m := savedNotesStart.FindStringSubmatch(text); m != nil {
		return text, m[2]
	}
	if isSavedRun {
		return "", ""
	}
	pasted := pastedNotes.FindString(text)
	if m := savedNotesStart.FindStringSubmatch(pasted); m != nil {
		return pasted, m[2]
	}
	if htmlStart.MatchString(strings.TrimSpace(text)) && strings.Contains(text, ` data-notes="interleave-notes.`) {
		return text, "<"
	}
	if !notesDataLine.MatchString(text) {
		return "", ""
	}
	if at := firstNote.FindStringIndex(text); at != nil && notesDataLine.MatchString(text[at[0]:]) {
		text = text[at[0]:]
	}
	if strings.HasPrefix(text, "h4. ") {
		return text, "h3. "
	}
	return "\n" + text, "### " // savedNotesData expects a line end before a link
}

// isEdited reports whether the titles and texts in a file differ from those of a draft. start tells its format.
func isEdited(text, start string, draft notes.Draft) bool {
	var want strings.Builder
	if start[0] == '<' {
		for _, n := range draft.Tidied() {
			want.WriteString(renderString(noteWords(n)))
		}
		words := func(page string) string {
			return lettersOf(htmlTag.ReplaceAllString(strings.Join(wordsInHTML.FindAllString(page, -1), ""), ""))
		}
		return words(text) != words(want.String())
	}
	m := markdownNoteMarkup()
	pattern := wordsInMarkdown
	if start == "h3. " {
		m = jiraNoteMarkup()
		pattern = wordsInJira
	}
	for _, n := range draft.Tidied() {
		want.WriteString(m.heading + "1. " + m.title(n.Title) + "\n")
		if len(notes.Blocks(n.Text)) > 0 {
			want.WriteString(m.quote(notes.Blocks(n.Text)) + "\n")
		}
	}
	words := func(text string) string {
		var all strings.Builder
		for _, match := range pattern.FindAllStringSubmatch(text, -1) {
			all.WriteString(lettersOf(strings.Join(match[1:], "")))
		}
		return all.String()
	}
	return words(text) != words(want.String())
}

// lettersOf returns the letters, digits and ASCII signs of some markup, which survive its escapes and any change of line ends.
func lettersOf(markup string) string {
	return strings.Map(func(r rune) rune {
		isVisibleASCII := ' ' < r && r < unicode.MaxASCII
		isKeptSign := isVisibleASCII && r != '\\'
		if unicode.IsLetter(r) || unicode.IsDigit(r) || isKeptSign {
			return r
		}
		return -1
	}, html.UnescapeString(markup))
}

// IsSavedPage reports whether a file is the saved page of a run, whatever that run quotes.
func IsSavedPage(content []byte) bool {
	text, err := decodeText(content)
	if err != nil {
		return false
	}
	unfenced := strings.TrimSpace(removeFences(strings.TrimPrefix(text, "\ufeff")))
	return htmlStart.MatchString(unfenced) && savedPageLink.MatchString(text)
}

package export

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"interleave/engine/address"
	"interleave/engine/notes"
	"interleave/engine/sentences"
)

// noteMarkup is what a language has for the words of a reader.
type noteMarkup struct {
	heading     string
	plain, code func(string) string
	quote       func(lines []string) string // sets them apart from the model's words
}

var (
	// linkLike are words that GitHub makes a link of, however they are escaped.
	linkLike = regexp.MustCompile(`[!-_a-~]*(?:://|(?i:www)\.|@[\w.-]|#\d)[!-_a-~]*`)
	// blockStart begins a list, a quote or the underline of a heading in Markdown.
	blockStart = regexp.MustCompile(`^(\d*)([-+=>.)])`)
	// jiraStart does so in Jira.
	jiraStart = regexp.MustCompile(`^(h\d|bq)\.`)
)

func markdownNotes() noteMarkup {
	escape := escaped(markdownSigns, "_")
	code := func(text string) string {
		if strings.Contains(text, "@") {
			text = " " + text + " " // which is not shown; some parsers take the backtick for a part of a mail address
		}
		return "`" + text + "`"
	}
	return noteMarkup{
		heading: "#### ", code: code,
		plain: func(text string) string {
			var b strings.Builder
			from := 0
			for _, word := range linkLike.FindAllStringIndex(text, -1) {
				b.WriteString(escape(text[from:word[0]]) + code(text[word[0]:word[1]]))
				from = word[1]
			}
			return b.String() + escape(text[from:])
		},
		quote: func(lines []string) string {
			for i, line := range lines {
				lines[i] = "> " + blockStart.ReplaceAllString(strings.TrimSpace(line), `$1\$2`)
			}
			return strings.Join(lines, "\\\n")
		},
	}
}

func jiraNotes() noteMarkup {
	escape := escaped(jiraSigns, "_+-")
	plain := func(text string) string {
		text = escape(strings.NewReplacer("&", "&#38;", "#", "&#35;", ":", "&#58;", "@", "&#64;", "<", "&#60;").Replace(text))
		return strings.ReplaceAll(text, ";)", ";&#41;") // which would be a picture of a wink
	}
	return noteMarkup{
		heading: "h4. ", plain: plain, code: func(text string) string { return "{{" + plain(text) + "}}" },
		quote: func(lines []string) string {
			for i, line := range lines {
				lines[i] = jiraStart.ReplaceAllString(strings.TrimSpace(line), "$1&#46;")
				if strings.HasPrefix(lines[i], "-") { // a list
					lines[i] = `\` + lines[i]
				}
			}
			return "{quote}\n" + strings.Join(lines, "\n") + "\n{quote}"
		},
	}
}

// markup writes each note after the steps that lead to it from the note before.
func (w walkthrough) markup(m markup, words noteMarkup) string {
	var b strings.Builder
	s := w.source.At.Scenario
	fmt.Fprintf(&b, "%s\n\n%s\n", m.heading(m.escape(sentences.Escape("Notes on "+s.Issue+": "+s.Title))), m.escape(notes.Credit))
	for i, n := range w.judged {
		stop, from := n.Stop, 0
		if i > 0 {
			from = notes.SharedSteps(w.stops[i-1].State, stop.State)
		}
		fmt.Fprintf(&b, "\n%s%d. %s\n\n", words.heading, i+1, words.plain(stop.Title))
		if from = max(from, stop.State.Step-address.MaxEvents); from < stop.State.Step {
			b.WriteString(m.head([]string{"step", "event", "what happens"}))
			for step, t := from+1, n.trace; step <= stop.State.Step; step++ {
				b.WriteString(m.row([]string{fmt.Sprint(step), m.code(t.Event(step).Code), m.escape(happening(t, step))}))
			}
			b.WriteString("\n")
		}
		b.WriteString(m.strong(m.escape(sentences.Escape(n.Where+"."))) + " " + m.escape(sentences.Escape(n.Frame.Verdict)) + "\n")
		if lines := slices.DeleteFunc(notes.Lines(stop.Text, words.plain, words.code), func(l string) bool { return strings.TrimSpace(l) == "" }); len(lines) > 0 {
			b.WriteString("\n" + words.quote(lines) + "\n")
		}
	}
	if w.link != "" && w.source.Base != "" {
		b.WriteString("\n" + m.escape("Play it: ") + m.link(w.link) + "\n")
	}
	return b.String()
}

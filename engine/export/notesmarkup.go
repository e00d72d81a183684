package export

import (
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"

	"interleave/engine/address"
	"interleave/engine/export/wiki"
	"interleave/engine/report/credit"
	"interleave/engine/sentences"
	"interleave/engine/teach/notes"
)

// noteMarkup holds the syntax with which a wiki language quotes the words of a reader.
type noteMarkup struct {
	heading string
	hidden  string // the format of a line that is not shown
	title   func(string) string
	quote   func([]notes.Block) string // sets them apart from the model's words
}

var (
	// blockStart begins a list, a quote, or the underline of a heading or of a table's head in Markdown.
	blockStart = regexp.MustCompile(`^(\d*)([-+=>.):])`)
	// jiraStart does so in Jira.
	jiraStart = regexp.MustCompile(`^(h\d|bq)\.`)
	// jiraEnd would end a block of code in Jira, or the quote around it.
	jiraEnd = regexp.MustCompile(`(?i)\{(noformat|quote)`)
	// markedCode is code between the two control characters that no note has.
	markedCode = regexp.MustCompile("\x01[^\x02]*\x02")
)

// markdownSpans turns the marked code of a line into spans. Those that touch become one, since
// Markdown would take their backticks for a longer mark.
func markdownSpans(line string) string {
	return markedCode.ReplaceAllStringFunc(strings.ReplaceAll(line, "\x02\x01", ""), func(marked string) string {
		return wiki.MarkdownCode(marked[1 : len(marked)-1])
	})
}

func markdownNoteMarkup() noteMarkup {
	code := func(text string) string { return "\x01" + text + "\x02" }
	plain := func(text string) string { return wiki.EscapeMarkdownWith(text, code) }
	title := func(text string) string { return markdownSpans(notes.Lines(text, plain, code)[0]) }
	return noteMarkup{heading: "#### ", hidden: "<!-- %s -->", title: title, quote: func(blocks []notes.Block) string {
		var all []string
		for _, block := range blocks {
			if block.IsCode {
				all = append(all, strings.Join(block.Fenced(), "\n> "))
				continue
			}
			lines := block.Lines(plain, code)
			for i, line := range lines {
				lines[i] = blockStart.ReplaceAllString(markdownSpans(line), `$1\$2`)
			}
			all = append(all, strings.Join(lines, "\\\n> "))
		}
		return "> " + strings.Join(all, "\n>\n> ")
	}}
}

func jiraNoteMarkup() noteMarkup {
	plain := wiki.EscapeJira
	code := func(text string) string { return "{{" + plain(text) + "}}" }
	title := func(text string) string { return notes.Lines(text, plain, code)[0] }
	return noteMarkup{heading: "h4. ", hidden: "{anchor:%s}", title: title, quote: func(blocks []notes.Block) string {
		var all []string
		for _, block := range blocks {
			if block.IsCode { // Jira has no escape in there, so an invisible word joiner breaks the name
				all = append(all, "{noformat}\n"+jiraEnd.ReplaceAllString(block.Text, "{\u2060$1")+"\n{noformat}")
				continue
			}
			lines := block.Lines(plain, code)
			for i, line := range lines {
				lines[i] = jiraStart.ReplaceAllString(line, "$1&#46;")
				if strings.HasPrefix(line, "-") { // a list
					lines[i] = `\` + line
				}
			}
			all = append(all, strings.Join(lines, "\n"))
		}
		return "{quote}\n" + strings.Join(all, "\n\n") + "\n{quote}"
	}}
}

// formatWiki writes each note after the steps that lead to it from the note before.
func (w walkthrough) formatWiki(m markup, words noteMarkup) string {
	var b strings.Builder
	s := w.source.At.Scenario
	fmt.Fprintf(&b, "%s\n\n%s%s\n", m.heading(m.escape(w.title())), m.formatCredit(credit.Of(s)), m.escape(notes.Credit))
	for i, n := range w.judgedNotes {
		stop := n.Stop
		fmt.Fprintf(&b, "\n%s%d. %s\n\n", words.heading, i+1, words.title(stop.Title))
		if n.Jump != "" {
			b.WriteString(m.escape(sentences.Escape(n.Jump)) + "\n\n")
		}
		if from := max(n.from, stop.State.Step-address.MaxEvents); from < stop.State.Step {
			b.WriteString(m.head([]string{"step", "event", "what happens"}))
			for step := from + 1; step <= stop.State.Step; step++ {
				b.WriteString(m.row([]string{fmt.Sprint(step), m.code(n.trace.Event(step).Code), m.escape(n.headline(step))}))
			}
			b.WriteString("\n")
		}
		b.WriteString(m.strong(m.escape(sentences.Escape(n.Where+"."))) + " " + m.escape(sentences.Escape(n.Verdict)) + "\n")
		if blocks := notes.Blocks(stop.Text); len(blocks) > 0 {
			b.WriteString("\n" + words.quote(blocks) + "\n")
		}
	}
	if list := m.formatFindings(w.source.judgePatch()); list != "" {
		b.WriteString("\n" + strings.TrimSuffix(list, "\n"))
	}
	if w.link == "" { // a link has the same data, and a comment has no room to repeat it
		fmt.Fprintf(&b, "\n"+words.hidden+"\n", w.identity)
	} else {
		b.WriteString("\n" + m.escape("Play it: ") + m.link(w.link) + "\n")
	}
	if length := utf8.RuneCountInString(b.String()); length > m.maxCommentLength {
		heading, rest, _ := strings.Cut(b.String(), "\n\n")
		return fmt.Sprintf("%s\n\n%s Attach it as a file.\n\n%s", heading, m.describeExcess(length), rest)
	}
	return b.String()
}

package notes

import (
	"html"
	"regexp"
	"slices"
	"strings"
)

var (
	codeSpan = regexp.MustCompile("`[^`]+`")
	fence    = regexp.MustCompile("^\\s*(```+)[^`]*$")
)

// Block is a paragraph of a note, or what stands between two lines of three backticks.
type Block struct {
	Text   string // its lines, with their indentation
	IsCode bool
}

// Blocks splits the text of a note. A block of code that is not closed runs to the end.
func Blocks(text string) []Block {
	var all []Block
	var lines []string
	opened := "" // the fence of the code that is being read
	finish := func() {
		if text := strings.Join(lines, "\n"); strings.TrimSpace(text) != "" {
			all = append(all, Block{Text: strings.Trim(text, "\n"), IsCode: opened != ""})
		}
		lines = nil
	}
	for line := range strings.SplitSeq(text, "\n") {
		line = strings.TrimRight(line, " \t")
		switch m := fence.FindStringSubmatch(line); {
		case m != nil && opened == "":
			finish()
			opened = m[1]
		case m != nil && strings.TrimSpace(line) == m[1] && len(m[1]) >= len(opened):
			finish()
			opened = ""
		case opened == "" && strings.TrimSpace(line) == "":
			finish()
		default:
			lines = append(lines, line)
		}
	}
	finish()
	return all
}

// Lines converts the lines of a paragraph to a markup language, and writes their indentation as &nbsp;. plain
// formats ordinary text, and code formats a span of code. Both must escape their argument.
func (b Block) Lines(plain, code func(string) string) []string {
	var all []string
	for line := range strings.SplitSeq(b.Text, "\n") {
		words := strings.TrimLeft(line, " \t")
		indent := strings.ReplaceAll(line[:len(line)-len(words)], "\t", "    ")
		all = append(all, strings.Repeat("&nbsp;", len(indent))+Lines(strings.TrimSpace(words), plain, code)[0])
	}
	return all
}

// Fenced returns the lines of a block of code in Markdown.
func (b Block) Fenced() []string {
	mark := "```"
	for strings.Contains(b.Text, mark) {
		mark += mark
	}
	return slices.Concat([]string{mark}, strings.Split(b.Text, "\n"), []string{mark})
}

// Lines returns the lines of a text in a markup language. plain and code must escape what they get.
// Spans of code that touch each other become one.
func Lines(text string, plain, code func(string) string) []string {
	var all []string
	for line := range strings.SplitSeq(text, "\n") {
		var b strings.Builder
		from := 0
		spans := codeSpan.FindAllStringIndex(line, -1)
		for i := 0; i < len(spans); i++ {
			start := spans[i][0]
			for i+1 < len(spans) && spans[i+1][0] == spans[i][1] {
				i++
			}
			b.WriteString(plain(line[from:start]) + code(strings.ReplaceAll(line[start:spans[i][1]], "`", "")))
			from = spans[i][1]
		}
		all = append(all, b.String()+plain(line[from:]))
	}
	return all
}

// codeElement gives code its own direction. In a Hebrew sentence, flush() would otherwise read ()flush.
func codeElement(text string) string {
	return `<code dir="ltr">` + html.EscapeString(text) + "</code>"
}

// HTML returns the text of a note. Its only elements are paragraphs, line breaks and code.
func HTML(text string) string {
	var b strings.Builder
	for _, block := range Blocks(text) {
		if block.IsCode {
			b.WriteString(`<pre dir="ltr"><code>` + html.EscapeString(block.Text) + "</code></pre>")
		} else {
			b.WriteString(`<p dir="auto">` + strings.Join(block.Lines(html.EscapeString, codeElement), "<br>\n") + "</p>")
		}
	}
	return b.String()
}

// TitleHTML returns the title of a stop. Its only elements are code.
func (s Stop) TitleHTML() string { return Lines(s.Title, html.EscapeString, codeElement)[0] }

// PlainTitle returns the title of a stop without the backticks around its code.
func (s Stop) PlainTitle() string {
	same := func(text string) string { return text }
	return Lines(s.Title, same, same)[0]
}

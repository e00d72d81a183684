package walkthroughview

import (
	"bytes"
	"fmt"
	"html"
	"regexp"
	"strings"

	"github.com/yuin/goldmark"

	"interleave/engine/systems"
	"interleave/engine/teach/walkthrough"
)

// placeholderPattern matches a placeholder in a narration, with the punctuation after it. {{om2}}
// is filled in from the state, and [[double buffer]] is a term of the glossary.
var placeholderPattern = regexp.MustCompile(`(?:\{\{(.*?)\}\}|\[\[(.*?)\]\])([.,:;?!)]?)`)

// renderNarration converts a narration from Markdown to HTML, and fills its placeholders with the
// values of p. It leaves out raw HTML.
func (ch shownChapter) renderNarration(markdown string, p walkthrough.NarratedState) string {
	var filled []string // pairs of a marker, which survives Markdown, and the HTML that replaces it afterwards
	markdown = placeholderPattern.ReplaceAllStringFunc(markdown, func(mark string) string {
		m := placeholderPattern.FindStringSubmatch(mark)
		says, isLong := ch.fillPlaceholder(m[1], p)
		if strings.HasPrefix(mark, "[[") {
			says = ch.renderTerm(m[2])
			isLong = false
		}
		says += m[3]
		if m[3] != "" && !isLong { // no line break between a value and its punctuation
			says = `<span class="together">` + says + "</span>"
		}
		place := fmt.Sprintf("\uE000%d\uE001", len(filled))
		filled = append(filled, place, says)
		return place
	})
	var b bytes.Buffer
	if err := goldmark.Convert([]byte(markdown), &b); err != nil {
		panic(fmt.Errorf("narration: %w", err)) // writing to a Buffer cannot fail
	}
	return strings.NewReplacer(filled...).Replace(b.String())
}

// renderInline renders one paragraph without the element around it.
func (ch shownChapter) renderInline(markdown string, p walkthrough.NarratedState) string {
	return strings.TrimSuffix(strings.TrimPrefix(strings.TrimSpace(ch.renderNarration(markdown, p)), "<p>"), "</p>")
}

// fillPlaceholder returns the HTML for a placeholder in the state of p, and whether it may need a
// line break. An invalid placeholder stays as it is, and a test of the walkthroughs reports it.
func (ch shownChapter) fillPlaceholder(mark string, p walkthrough.NarratedState) (says string, isLong bool) {
	m, err := p.Fill(mark)
	text := html.EscapeString(m.Text)
	switch {
	case err != nil:
		return "<code>" + html.EscapeString("{{"+mark+"}}") + "</code>", true
	case m.Place != "" || m.Targets != "":
		return ch.renderPointer(m), true
	case m.Cell != "":
		const short = 24 // letters that need no second line
		return `<span class="cell told">` + text + "</span>", len(m.Text) > short
	case m.Component != "":
		return `<b class="part">` + ch.renderPointer(m) + "</b>", false
	case m.Run != nil:
		m.Run.FromChapter = ch.returnAddress()
		return fmt.Sprintf(`<a href="%s">%s</a>`, html.EscapeString(ch.URLs.Href(*m.Run)), text), true
	case m.Claim.ID != "":
		return fmt.Sprintf(`<a href="%s">%s</a>`, html.EscapeString(ch.claimURL(p.Address.Scenario, m.Claim)), text), false
	}
	return "<b>" + text + "</b>", true
}

// renderTerm returns the HTML of a glossary term, with its explanation as a tip. In a handout it
// links to the glossary instead.
func (ch shownChapter) renderTerm(mark string) string {
	name, word, ok := strings.Cut(mark, "|")
	if !ok {
		word = name
	}
	t, known := systems.Of(ch.addr.Scenario).Term(name)
	word = html.EscapeString(word)
	switch {
	case !known:
		return word
	case ch.isPrinted:
		return fmt.Sprintf(`<a class="term" href="#%s">%s</a>`, t.Key(), word)
	}
	means := t.Means
	if t.Class != "" {
		means += " In the code: " + t.Class + "."
	}
	return fmt.Sprintf(`<dfn tabindex="0" aria-description="%s">%s</dfn>`, html.EscapeString(means), word)
}

// htmlTagPattern matches an HTML tag.
var htmlTagPattern = regexp.MustCompile(`<[^>]*>`)

// stripTags returns the text of a line of HTML.
func stripTags(line string) string {
	return html.UnescapeString(htmlTagPattern.ReplaceAllString(line, ""))
}

// sentenceEndPattern matches the mark that ends a sentence, and any closing quotes, brackets and tags after it.
var sentenceEndPattern = regexp.MustCompile(`[.?!…]([”’")]|&quot;|&#34;|</\w+>)*$`)

// withFullStop ends a line of text or HTML with a full stop, unless its author has ended it with a mark already.
func withFullStop(line string) string {
	if sentenceEndPattern.MatchString(line) {
		return line
	}
	return line + "."
}

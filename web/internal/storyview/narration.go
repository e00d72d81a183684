package storyview

import (
	"bytes"
	"fmt"
	"html"
	"regexp"
	"strings"

	"github.com/yuin/goldmark"

	"interleave/engine/systems"
	"interleave/engine/walk"
)

// placeholders are what a narration has between two braces or brackets, with the sign that follows:
// {{om2}} is filled in from the state, and [[double buffer]] is explained.
var placeholders = regexp.MustCompile(`(?:\{\{(.*?)\}\}|\[\[(.*?)\]\])([.,:;?!)]?)`)

// render returns a narration as HTML, with the values of a part of the chapter. Raw HTML in the
// narration is left out.
func (l lesson) render(markdown string, p walk.Part) string {
	var filled []string // for a replacer: characters that no narration has, and the HTML for them
	markdown = placeholders.ReplaceAllStringFunc(markdown, func(mark string) string {
		m := placeholders.FindStringSubmatch(mark)
		says, isLong := l.fillPlaceholder(m[1], p)
		if strings.HasPrefix(mark, "[[") {
			says, isLong = l.renderTerm(m[2]), false
		}
		if says += m[3]; m[3] != "" && !isLong { // no line breaks between a value and the sign after it
			says = `<span class="together">` + says + "</span>"
		}
		place := fmt.Sprintf("\uE000%d\uE001", len(filled))
		filled = append(filled, place, says)
		return place
	})
	var b bytes.Buffer
	if err := goldmark.Convert([]byte(markdown), &b); err != nil {
		panic(fmt.Errorf("narration: %w", err)) // a buffer takes everything
	}
	return strings.NewReplacer(filled...).Replace(b.String())
}

// renderInline renders one paragraph without the element around it.
func (l lesson) renderInline(markdown string, p walk.Part) string {
	return strings.TrimSuffix(strings.TrimPrefix(strings.TrimSpace(l.render(markdown, p)), "<p>"), "</p>")
}

// fillPlaceholder returns what the state has for a mark. A mark that the state cannot fill stays as it is,
// and a test of the walkthroughs reports it.
func (l lesson) fillPlaceholder(mark string, p walk.Part) (says string, isLong bool) {
	m, err := p.Fill(mark)
	text := html.EscapeString(m.Text)
	switch {
	case err != nil:
		return "<code>" + html.EscapeString("{{"+mark+"}}") + "</code>", true
	case m.Cell != "":
		const short = 24 // letters that need no second line
		return `<span class="cell told">` + text + "</span>", len(m.Text) > short
	case m.Component != "":
		return `<b class="part">` + text + "</b>", false
	case m.Claim.ID != "":
		return fmt.Sprintf(`<a href="%s">%s</a>`, html.EscapeString(l.Places.Claim(p.At.Scenario, m.Claim)), text), false
	}
	return "<b>" + text + "</b>", true
}

// renderTerm returns a word of the glossary that explains itself. On paper it leads to the
// list of words.
func (l lesson) renderTerm(mark string) string {
	name, word, ok := strings.Cut(mark, "|")
	if !ok {
		word = name
	}
	t, known := systems.Of(l.at.Scenario).Term(name)
	word = html.EscapeString(word)
	switch {
	case !known:
		return word
	case l.isPrinted:
		return fmt.Sprintf(`<a class="term" href="#%s">%s</a>`, t.Key(), word)
	}
	means := t.Means
	if t.Class != "" {
		means += " In the code: " + t.Class + "."
	}
	return fmt.Sprintf(`<dfn tabindex="0" aria-description="%s">%s</dfn>`, html.EscapeString(means), word)
}

// tags are the elements in a line of HTML.
var tags = regexp.MustCompile(`<[^>]*>`)

// stripTags returns the text of a line of HTML.
func stripTags(line string) string { return html.UnescapeString(tags.ReplaceAllString(line, "")) }

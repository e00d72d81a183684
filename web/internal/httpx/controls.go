package httpx

import (
	"fmt"
	"regexp"
	"strings"

	"interleave/engine/sentences"
)

// exactMarkup matches what a browser sends back to the server, and the carriage return, which is a line break in HTML.
var exactMarkup = regexp.MustCompile(`(?s)<textarea.*?</textarea>| (?:name|value|data-ask)="[^"]*"|\r`)

// escapeControls returns a page that shows its control characters as escapes, as the terminal and every export do.
// Otherwise a U+202E in a file would reverse the page's own words after it. The values of forms stay the same.
func escapeControls(page []byte) []byte {
	markup := string(page)
	if len(sentences.EscapeDocument(markup)) == len(markup) {
		return page
	}
	var escaped []byte
	shownFrom := 0
	for _, at := range exactMarkup.FindAllStringIndex(markup, -1) {
		escaped = append(escaped, sentences.EscapeDocument(markup[shownFrom:at[0]])...)
		escaped = append(escaped, withCharacterReferences(markup[at[0]:at[1]])...)
		shownFrom = at[1]
	}
	return append(escaped, sentences.EscapeDocument(markup[shownFrom:])...)
}

// withCharacterReferences spells each control character so that only a browser decodes it, if HTML allows that.
func withCharacterReferences(markup string) string {
	var b strings.Builder
	for _, r := range markup {
		isControl := sentences.EscapeDocument(string(r)) != string(r)
		isRemapped := r == '\r' || 0x80 <= r && r <= 0x9f // a browser would read its reference as something else
		if isControl && !isRemapped {
			fmt.Fprintf(&b, "&#%d;", r)
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}

package page

import (
	"context"
	"io"
	"strings"
	"unicode"

	"github.com/a-h/templ"
)

// Breakable renders text that may wrap inside camel-case and snake-case names. A template would
// add white space between the pieces.
func Breakable(text string) templ.Component {
	return templ.ComponentFunc(func(_ context.Context, w io.Writer) error {
		all := splitAtBreaks(text)
		for i, p := range all {
			all[i] = templ.EscapeString(p)
		}
		_, err := io.WriteString(w, strings.Join(all, "<wbr>"))
		return err
	})
}

// splitAtBreaks cuts a text where a line may break inside a name: after an underscore
// and before a capital letter that follows a small one.
func splitAtBreaks(text string) []string {
	var all []string
	from := 0
	var last rune
	for i, r := range text {
		followsUnderscore := last == '_' && r != '_'
		startsCamelWord := unicode.IsUpper(r) && unicode.IsLower(last)
		if i > from && (followsUnderscore || startsCamelWord) {
			all = append(all, text[from:i])
			from = i
		}
		last = r
	}
	return append(all, text[from:])
}

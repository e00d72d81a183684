package export

import "testing"

func TestEscapesEndWhereTheCharacterDoes(t *testing.T) {
	for _, c := range []struct {
		name       string
		escape     func(string) string
		text, want string
	}{
		// Without the space, CSS would read the letters as more hexadecimal digits.
		{name: "HTML", escape: asciiHTML, text: "✓1", want: "&#10003;1"},
		{name: "script", escape: asciiScript, text: "é𝄞a", want: `\u00e9\ud834\udd1ea`},
	} {
		if got := c.escape(c.text); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

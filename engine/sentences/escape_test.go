package sentences_test

import (
	"testing"

	"interleave/engine/sentences"
)

func TestEscape(t *testing.T) {
	for _, c := range []struct{ text, line, document string }{
		{`ünïcode /\ "x"`, `ünïcode /\ "x"`, `ünïcode /\ "x"`},
		{"a\nb\tc\r", `a\nb\tc\r`, "a\nb\tc\\r"},
		{"\x1b[2J\u009b\x7f", `\u001b[2J\u009b\u007f`, `\u001b[2J\u009b\u007f`},
		{"\u202e\u2028\uffff", `\u202e\u2028\uffff`, `\u202e\u2028\uffff`},
		{"M\xe4r", "M\ufffdr", "M\ufffdr"},
	} {
		if got := sentences.Escape(c.text); got != c.line {
			t.Errorf("Escape(%q) = %q, want %q", c.text, got, c.line)
		}
		if got := sentences.EscapeDocument(c.text); got != c.document {
			t.Errorf("EscapeDocument(%q) = %q, want %q", c.text, got, c.document)
		}
	}
}

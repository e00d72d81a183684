package sentences_test

import (
	"testing"

	"interleave/engine/sentences"
)

func TestLetterCaseAndPlurals(t *testing.T) {
	for _, c := range []struct{ got, want string }{
		{sentences.Capitalize(""), ""},
		{sentences.Capitalize("über allen"), "Über allen"},
		{sentences.Capitalize("om1 flushes"), "om1 flushes"},
		{sentences.Capitalize("“quoted”"), "“quoted”"},
		{sentences.Uncapitalize(""), ""},
		{sentences.Uncapitalize("Über allen"), "über allen"},
		{sentences.Uncapitalize("BCSID rises"), "BCSID rises"},
		{sentences.Sentence("élan is lost."), "Élan is lost."},
		{sentences.Headline("Österreich has two leaders", ""), "Österreich has two leaders."},
		{sentences.InVersion("patched", "Étape 2 fails."), "In patched, étape 2 fails."},
		{sentences.Count(0, "entry", "entries"), "0 entries"},
		{sentences.Count(1, "entry", "entries"), "1 entry"},
		{sentences.Count(1234567, "entry", "entries"), "1,234,567 entries"},
	} {
		if c.got != c.want {
			t.Errorf("got %q, want %q", c.got, c.want)
		}
	}
}

package address_test

import (
	"strings"
	"testing"

	"interleave/engine/address"
)

// Anybody can type these notes, so they show nothing but a few quoted names.
func TestNotesOnUnusedPartsOfAForm(t *testing.T) {
	for query, want := range map[string]string{
		"skipped=1,a%2Cb.cfg":     `"a,b.cfg" was`,
		"skipped=9,a,b,c,d,e,f,g": `"a", "b", "c", "d", "e" and 4 more were`,
		"skipped=1,a,b":           "",
		"skipped=2,%zz":           "",
		"skipped=words":           "",
		"unused=text":             "The pasted text was",
		"unused=words":            "",
	} {
		_, _, notes := address.Strip(query)
		got, _, _ := strings.Cut(strings.Join(notes, " "), " left out")
		if got != want {
			t.Errorf("the note of %s begins with %q, want %q", query, got, want)
		}
	}
}

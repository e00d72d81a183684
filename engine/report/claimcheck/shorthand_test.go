package claimcheck

import (
	"regexp"
	"testing"

	"interleave/scenarios"
)

func TestNotesAreWords(t *testing.T) {
	short := regexp.MustCompile(`^\S+$|/|\b(RUN|ARG|CODE|META|DN)\b`)
	spelled := 0
	for _, s := range scenarios.All() {
		for _, c := range s.Claims {
			if short.MatchString(SpellNote(c)) {
				t.Errorf("%s has the note %q: write it in words", c.ID, SpellNote(c))
			}
			if spelledNotes[c.ID] != "" && c.Note != "" {
				spelled++
			}
		}
	}
	if spelled != len(spelledNotes) {
		t.Errorf("only %d of %d spellings belong to a claim with a note", spelled, len(spelledNotes))
	}
}

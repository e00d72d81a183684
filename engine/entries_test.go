package engine_test

import (
	"testing"

	"interleave/engine"
)

// A range of log entries is worded differently for no entry, one entry and several.
func TestEntryWords(t *testing.T) {
	for entry, want := range map[int]string{0: "nothing yet", 1: "entry 1", 3: "entries 1 to 3"} {
		if got := engine.Through(entry); got != want {
			t.Errorf("Through(%d) = %q, want %q", entry, got, want)
		}
	}
	if got := engine.Entries(4, 4); got != "entry 4" {
		t.Errorf("Entries(4, 4) = %q, want %q", got, "entry 4")
	}
}

// TitleOf falls back to the key if a component is unknown or has no title.
func TestTitleOf(t *testing.T) {
	s := engine.Scenario{Components: []engine.Component{{Key: "a", Title: "om1"}, {Key: "net"}}}
	for key, want := range map[string]string{"a": "om1", "net": "net", "client": "client"} {
		if got := s.TitleOf(key); got != want {
			t.Errorf("%s is called %q, want %q", key, got, want)
		}
	}
}

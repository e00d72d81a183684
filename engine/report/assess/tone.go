package assess

import "strings"

// Tone says how a statement is meant. Its value is the CSS class of a box with such a statement.
// The zero value is plain text.
type Tone string

// The tones.
const (
	Good     Tone = "ok"
	Warning  Tone = "warn"
	Bad      Tone = "bad"
	Neutral  Tone = "dim"  // also what nobody knows yet: that is never good
	Question Tone = "asks" // a challenge that is not solved yet
)

// Mark returns the sign that tells the tone without colour, or "" if it needs none.
func (t Tone) Mark() string { return toneLooks[t].mark }

// Class returns the CSS class that colours a word in the tone.
func (t Tone) Class() string { return toneLooks[t].class }

var toneLooks = map[Tone]struct{ mark, class string }{
	Good: {"✓", "o"}, Warning: {"▲", "w"}, Bad: {"✕", "x"}, Neutral: {"", "q"}, Question: {"?", "r"},
}

// Sign is a short statement with a mark.
type Sign struct {
	Mark string // empty: none
	Tone Tone
	Says string
}

// String returns the mark and the statement.
func (s Sign) String() string { return strings.TrimSpace(s.Mark + " " + s.Says) }

package fix

import (
	"fmt"

	"interleave/engine/explore"
	"interleave/engine/sentences"
)

// Sign is a short statement with a mark.
type Sign struct {
	Mark string // empty: none
	Tone Tone
	Says string
}

// Tone says how a statement is meant.
type Tone string

// The tones.
const (
	Good    Tone = "ok"
	Bad     Tone = "bad"
	Neutral Tone = "dim" // also what nobody knows yet: that is never good
)

// Signs are the answers in a line: "✕ bug reproduced", "✓ patch fixes it", "1 thing stays open".
func (j Judgement) Signs() []Sign {
	signs := []Sign{map[Answer]Sign{
		Yes: {"✕", Bad, "bug reproduced"}, No: {"", Neutral, "bug not reproduced"}, Unknown: {"", Neutral, "bug not checked yet"},
	}[j.Bug]}
	if j.HasPatch {
		signs = append(signs, map[Answer]Sign{
			Yes: {"✓", Good, "patch fixes it"}, No: {"✕", Bad, "patch does not fix it"}, Unknown: {"", Neutral, "patch not checked yet"},
		}[j.Fixed])
	}
	if n := len(j.Open); n > 0 {
		signs = append(signs, Sign{"", Neutral, Stay(n)})
	}
	if j.Unsure > 0 {
		signs = append(signs, Sign{"", Neutral, fmt.Sprintf("%d not checked yet", j.Unsure)})
	}
	return signs
}

// Stay says how many things the patch does not fix.
func Stay(n int) string { return sentences.Count(n, "thing stays open", "things stay open") }

// Patch answers "does the patch fix it?" in two sentences.
func (j Judgement) Patch() (answer Sign, because string) {
	switch j.Fixed {
	case Yes:
		return Sign{"✓", Good, "The patch fixes it."}, fmt.Sprintf("All %s were checked: %s.", explore.States(j.States), sentences.Uncapitalize(j.Title))
	case No:
		return Sign{"✕", Bad, "The patch does not fix it."}, fmt.Sprintf("With the patch this rule still breaks: “%s”.", j.Title)
	}
	return Sign{"", Neutral, "Nobody knows yet whether the patch fixes it."}, "No search of the patched version has ended."
}

// Shipped answers "is the bug real?" in two sentences.
func (j Judgement) Shipped() (answer Sign, because string) {
	switch j.Bug {
	case Yes:
		return Sign{"✕", Bad, "The bug is real."}, fmt.Sprintf("After %s this rule can break: “%s”.", explore.Steps(j.Steps), j.Title)
	case No:
		return Sign{"", Neutral, "The bug does not appear."}, fmt.Sprintf("The shipped version always keeps this rule: “%s”.", j.Title)
	}
	return Sign{"", Neutral, "Nobody knows yet whether the bug is real."}, "No search of the shipped version has ended."
}

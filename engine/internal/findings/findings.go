// Package findings lists what a report's answer.txt holds against its patch, in words that need no other page. Run,
// the terminal, the picture and the exports print them. It starts no search, so it takes the author's word: only the
// Check page can doubt a statement, or add a failure that the file omits.
package findings

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/compared"
	"interleave/engine/fix"
	"interleave/engine/internal/answertext"
	"interleave/engine/sentences"
)

// A Finding is a failure or a cost that remains with the patch, or comes with it.
type Finding struct {
	Kind  fix.Kind // "" if the author has not decided
	Label string   // as on Check, such as "New gap" or "Cost"
	// Headline is the clause that Check has after the label. It may omit a condition, or continue the previous headline.
	Headline string
	// Sentence is the whole statement, with its condition.
	Sentence string
	// Build names the real build that has shown it too, such as "Ozone 2.2.0". It is "" if only the model has.
	Build string
	IsNew bool // the ticket lacks it
	// IsUrgent marks a gap or a regression. The other findings are limits and costs that the ticket states, or other bugs.
	IsUrgent bool
}

// Of returns the findings on a report's patch: first the new gaps, then the other urgent findings, then the rest.
// It omits notes, and the statements that only add a case to another one.
func Of(s *engine.Scenario) (all []Finding) {
	comparison := compared.Parse(s.Compared)
	for _, statement := range fix.ParseAnswer(s.Answer) {
		if f, ok := newFinding(statement, comparison); ok {
			all = append(all, f)
		}
	}
	slices.SortStableFunc(all, func(a, b Finding) int { return a.rank() - b.rank() })
	return all
}

func newFinding(statement fix.Statement, comparison compared.Comparison) (f Finding, ok bool) {
	value := answertext.Statement(statement).Value
	short := value("short")
	f = Finding{Kind: statement.Kind(), IsNew: statement.IsNew(), Label: labelOf(statement)}
	if f.Label == "" || short == "-" {
		return f, false
	}
	f.IsUrgent = f.Kind == fix.Gap || f.Kind == "" || statement.Topic == "worsens" && f.Kind == fix.StatedLimit
	f.Headline = cmp.Or(value("headline"), short, statement.Says)
	f.Sentence = sentences.Sentence(statement.Says)
	// In Check's summary, the short form of a new finding stands alone. Any other short form is a part of a list.
	if f.IsNew && short != "" {
		f.Sentence = sentences.Sentence(short)
	}
	f.Build = realBuild(answertext.Statement(statement), comparison)
	return f, true
}

// labelOf says how a statement counts against the patch, or returns "" if it does not.
func labelOf(s fix.Statement) (label string) {
	switch kind := s.Kind(); {
	case !slices.Contains([]string{"leaves", "worsens", "finds"}, s.Topic), kind == fix.Note:
		return ""
	case kind == fix.OtherBug:
		label = "Another bug"
	case kind == fix.StatedCost:
		label = "Cost"
	case s.Topic == "worsens":
		label = "Regression"
	case s.Topic == "finds" && kind != fix.Gap: // it may be about the unpatched version
		return ""
	case s.IsNew():
		return "New gap"
	case kind == "": // nobody has said whether the ticket has it
		return "Not fixed"
	default:
		return "Known gap"
	}
	if s.IsNew() {
		label += ", not in the ticket"
	}
	return label
}

// realBuild returns the build whose recording a statement cites, or "". A report without recordings may instead list
// the statement's preset in compared.txt.
func realBuild(s answertext.Statement, c compared.Comparison) string {
	if c.Recordings != nil {
		recording, _ := c.FindRecording(s.Value("recorded"))
		return recording.Build
	}
	for _, run := range c.Of(s.Value("preset")) {
		if run.Reproduced && run.Change == "" {
			return run.Build
		}
	}
	return ""
}

func (f Finding) rank() int {
	switch {
	case f.IsUrgent && f.IsNew:
		return 0
	case f.IsUrgent:
		return 1
	case f.Kind != fix.OtherBug:
		return 2
	}
	return 3
}

// Evidence says where the finding has shown: "model only", or "model and real Ozone 2.2.0".
func (f Finding) Evidence() string {
	if f.Build == "" {
		return "model only"
	}
	return "model and real " + f.Build
}

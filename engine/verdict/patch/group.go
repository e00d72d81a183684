package patch

import (
	"cmp"

	"interleave/engine"
	"interleave/engine/patchspec"
)

// An Effect says what a failure, or another statement, has to do with the patch.
type Effect int

// The effects, in the order of a page.
const (
	Reproduced   Effect = iota // the statement shows the ticket's bug
	NotFixed                   // the ticket's bug, which the patch leaves
	Fixed                      // only the unpatched version has it
	Missing                    // the ticket's bug, which even the unpatched version lacks
	Regression                 // the patch adds or worsens it
	Undecided                  // a search is unfinished
	Unconfirmed                // the author says that the patch fixes it, but the evidence does not
	Left                       // both versions have it
	Cost                       // the patch has a price that violates no property
	OtherBug                   // both versions have it, and the patch is not about it
	OtherFinding               // the model has found it, in a run that says nothing about the patch
	Absent                     // neither version has it, but another fix may
	OtherFix                   // the statement is about another version than the patch
	Note                       // the statement says nothing against the patch
)

var effectWords = [...]struct{ id, title string }{
	Reproduced:   {"reproduced", "Reproduced"},
	NotFixed:     {"not-fixed", "Not fixed"},
	Fixed:        {"fixes", "Fixed"},
	Missing:      {"missing", "Not reproduced"},
	Regression:   {"worsens", "Added or made worse"},
	Undecided:    {"undecided", "Not known yet"},
	Unconfirmed:  {"unconfirmed", "Said to be fixed"},
	Left:         {"leaves", "Left by the patch"},
	Cost:         {"costs", "Costs"},
	OtherBug:     {"other-bugs", "Other bugs"},
	OtherFinding: {"finds", "Other findings"},
	Absent:       {"absent", "Only with other fixes"},
	OtherFix:     {"other-fixes", "Other fixes"},
	Note:         {"notes", "Notes"},
}

// A Mention says whether the ticket tells of a failure.
type Mention int

// The mentions, in the order of a page.
const (
	InTicket Mention = iota
	NotInTicket
	Unclassified // the author has not said
)

// mentionOf returns what a statement says about the ticket. It may be the zero statement.
func mentionOf(statement patchspec.Statement) Mention {
	switch kind := statement.Kind(); {
	case statement.IsNew(), kind == patchspec.Gap:
		return NotInTicket
	case kind == patchspec.Limit, kind == patchspec.Cost:
		return InTicket
	}
	return Unclassified
}

// suffix returns the words that follow a heading or a label, or "".
func (m Mention) suffix(s *engine.Scenario) string {
	return [...]string{", as the " + Ticket(s) + " says", ", and not in the " + Ticket(s), ""}[m]
}

// Ticket returns what a text calls the source of a report: "ticket", or "report" if it has no link.
func Ticket(s *engine.Scenario) string {
	if s.URL == "" {
		return "report"
	}
	return "ticket"
}

// A Group is a heading above some rows or points.
type Group struct {
	Effect  Effect
	Mention Mention // Unclassified, unless the effect is Regression or Left
}

// newGroup returns the group of a statement with an effect.
func newGroup(effect Effect, statement patchspec.Statement) Group {
	if effect == Regression || effect == Left {
		return Group{effect, mentionOf(statement)}
	}
	return Group{effect, Unclassified}
}

// Title returns the heading, such as "Left by the patch, as the ticket says".
func (g Group) Title(s *engine.Scenario) string {
	return effectWords[g.Effect].title + g.Mention.suffix(s)
}

// ID returns a name of the group for the fragment of a link.
func (g Group) ID() string {
	return effectWords[g.Effect].id + [...]string{"-stated", "-unstated", ""}[g.Mention]
}

// GroupIDs returns the ID of every group that can exist.
func GroupIDs() (all []string) {
	for effect := range Effect(len(effectWords)) {
		all = append(all, Group{effect, Unclassified}.ID())
		if effect == Regression || effect == Left {
			all = append(all, Group{effect, InTicket}.ID(), Group{effect, NotInTicket}.ID())
		}
	}
	return all
}

func (g Group) compare(other Group) int {
	return cmp.Or(cmp.Compare(g.Effect, other.Effect), cmp.Compare(g.Mention, other.Mention))
}

package reportview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/explore/checkplan"
	"interleave/engine/report/assess"
	"interleave/engine/sentences"
	"interleave/engine/systems"
	"interleave/engine/verdict/patch"
	"interleave/web/internal/page"
)

// This file words the follow-ups and the other fixes, for Check and for a comment.

// A fixLine says in a few sentences what one fix does.
type fixLine struct {
	name     string
	says     string
	standing sentences.Standing
	preset   string // shows what a note in says is about; may be empty
}

// nameColumn returns the name of a fix, which its box on Run has too.
func nameColumn(g patch.Grid, column int) string {
	switch column {
	case checkplan.UnpatchedColumn:
		return "Unpatched"
	case checkplan.PatchColumn:
		return "Patched"
	}
	return sentences.Capitalize(g.Columns[column].Title)
}

// nameRow returns the name of a failure, for the start of a line.
func nameRow(s *engine.Scenario, row patch.Row) string {
	return sentences.Capitalize(sentences.HumanizeSettings(s, row.Name))
}

// describeBeyondPatch returns a sentence, after a space, on the failures that a fix has where the patch passes, or "".
func describeBeyondPatch(g patch.Grid, column int) string {
	var names []string
	for _, row := range g.BeyondPatch(column) {
		names = append(names, sentences.HumanizeSettings(g.Scenario, row.Name))
	}
	if names == nil {
		return ""
	}
	return " Fails in cases that the patch passes: " + strings.Join(names, "; ") + "."
}

// describeCondition returns the sentences under the name of a failure: when it happens, and the author's note.
func describeCondition(s *engine.Scenario, row patch.Row) string {
	var all []string
	if condition := row.Condition(); condition != "" {
		all = append(all, sentences.Sentence(string(row.ConditionReach())+" "+condition))
	}
	if row.Statement().Has("old") {
		all = append(all, "The patch is not meant to fix it.")
	}
	return sentences.HumanizeSettings(s, strings.Join(append(all, row.Statement().Values("note")...), " "))
}

// describeDefault says whether the real system's default settings have a failure of the patch, or returns "".
func describeDefault(s *engine.Scenario, row patch.Row) string {
	if !row.Patched().Sign.IsFailure() {
		return ""
	}
	byDefault := "with " + systems.Of(s).Name + "’s defaults" // the model's default settings are others
	return map[assess.Tristate]string{assess.Yes: byDefault, assess.No: "not " + byDefault}[row.ByDefault()]
}

// describeLimits returns the clauses that limit a ✓, or "".
func describeLimits(s *engine.Scenario, cell patch.Cell) string {
	var clauses []string
	if cell.Unless != nil {
		clauses = append(clauses, "unless "+strings.Join(cell.Unless, ", or "))
	}
	if cell.AsLongAs != nil {
		clauses = append(clauses, "as long as "+sentences.JoinWithAnd(cell.AsLongAs))
	}
	return sentences.HumanizeSettings(s, strings.Join(clauses, ", and "))
}

// describeCloser returns what must be known about the follow-up that closes a row: where it stands and the limits of
// its ✓, and apart from that, its danger. The row must have a closer.
func describeCloser(g patch.Grid, row patch.Row) (remark, danger string) {
	s := g.Scenario
	closer := row.Closer
	cell := row.Cells[closer.Column]
	var remarks []string
	for _, clause := range []string{sentences.StandingOf(g.Columns[closer.Column].Setup).Brief, describeLimits(s, cell)} {
		if clause != "" {
			remarks = append(remarks, sentences.Sentence(clause))
		}
	}
	remark = strings.Join(append(remarks, cell.Notes...), " ")
	if g.BeyondPatch(closer.Column) == nil {
		return remark, ""
	}
	danger = "It also fails in cases that the patch passes."
	if closer.Safe >= 0 {
		safe := g.Columns[closer.Safe]
		danger += " It needs “" + cmp.Or(sentences.FurtherChanges(safe.Setup, g.Columns[closer.Column].Setup), safe.Title) + "”."
	}
	return remark, danger
}

// describeTogether returns a sentence on the follow-up that closes the most, or "" if there is no choice of follow-ups.
func describeTogether(g patch.Grid) string {
	best, ok := g.BestFollowUp()
	if !ok || len(g.FollowUps()) < 2 {
		return ""
	}
	remaining := slices.DeleteFunc(slices.Clone(g.Rows), func(r patch.Row) bool { return !r.Patched().Sign.IsFailure() })
	const format = "“%s” closes %d of the %d failures that the patch has, and fails nowhere that the patch passes."
	return fmt.Sprintf(format, nameColumn(g, best), len(g.Closed(best)), len(remaining))
}

// followUpLines returns a line for each follow-up that the table or its last sentence names.
func followUpLines(g patch.Grid) (lines []fixLine) {
	best, hasBest := g.BestFollowUp()
	for _, i := range g.FollowUps() {
		closes := func(r patch.Row) bool { return r.Closer != nil && (r.Closer.Column == i || r.Closer.Safe == i) }
		if !slices.ContainsFunc(g.Rows, closes) && (!hasBest || i != best) {
			continue
		}
		column := g.Columns[i]
		line := fixLine{name: nameColumn(g, i), says: sentences.Sentence(column.FollowUp.Brief()) + describeBeyondPatch(g, i)}
		standing := sentences.StandingOf(column.Setup)
		if !slices.ContainsFunc(lines, func(earlier fixLine) bool { return earlier.standing == standing }) {
			line.standing = standing
		}
		lines = append(lines, line.withNotes(column))
	}
	return lines
}

// alternativeLines returns a line for each fix that is no follow-up: whether it fixes the bug, and why it
// is not taken.
func alternativeLines(g patch.Grid) (lines []fixLine) {
	s := g.Scenario
	for i, column := range g.Columns {
		if i <= checkplan.PatchColumn || column.IsFollowUp() {
			continue
		}
		says := "Its searches are unfinished or inconclusive."
		if sign := g.BugSign(i); sign.IsFailure() {
			says = "Does not fix the bug."
		} else if sign == patch.Passes {
			says = "Fixes the bug."
		} else if sign == patch.Unsearched {
			says = "Was not searched in all settings that have the bug."
		}
		says += describeBeyondPatch(g, i)
		for _, row := range g.Rows {
			if guarantees := row.Cells[i].AsLongAs; guarantees != nil {
				says += " It avoids " + sentences.HumanizeSettings(s, row.Name) + " only as long as " + sentences.JoinWithAnd(guarantees) + "."
			}
		}
		for _, row := range g.Closed(i) {
			if g.BugSign(i) == patch.Passes {
				says += " " + page.JoinNonEmpty(" ", "Also closes: "+sentences.HumanizeSettings(s, row.Name)+".", strings.Join(row.Cells[i].Notes, " "))
			}
		}
		if reason := column.Setup.Rejected(); reason != "" {
			says += " The " + patch.Ticket(s) + " rejects it: " + reason + "."
		}
		line := fixLine{name: nameColumn(g, i), says: says, standing: sentences.StandingOf(column.Setup)}
		lines = append(lines, line.withNotes(column))
	}
	return lines
}

func (l fixLine) withNotes(column patch.Column) fixLine {
	for _, note := range column.Notes {
		l.says += " " + sentences.Sentence(note.Says)
		l.preset = cmp.Or(l.preset, note.Preset)
	}
	return l
}

// hasClosers reports whether the table needs its last column: the patch has some failure.
func hasClosers(g patch.Grid) bool {
	return slices.ContainsFunc(g.Rows, func(r patch.Row) bool { return r.Patched().Sign.IsFailure() })
}

// The words of the table of failures.
const (
	failureColumn     = "Failure, in the model"
	evidenceColumn    = "Evidence"
	closerColumn      = "What closes it"
	noCloser          = "No modelled follow-up"
	followUpsTitle    = "Follow-ups"
	alternativesTitle = "Other changes that were tried"
	signsLegend       = "✓ No order searched has this failure. ✕ Some order has it."
)

// explainSigns returns sentences on the signs that some columns have, other than “passes” and “fails”.
func explainSigns(g patch.Grid, columns int) (says string) {
	for _, sign := range []struct {
		patch.Sign
		means string
	}{
		{patch.Adds, "the unpatched code does not have it in the same settings"},
		{patch.Worsens, "the unpatched code has it too, but the fix causes it in further orders or on more nodes"},
		{patch.Unfinished, "a search has not ended, or is inconclusive"},
	} {
		hasSign := func(r patch.Row) bool {
			return slices.ContainsFunc(r.Cells[:columns], func(c patch.Cell) bool { return c.Sign == sign.Sign })
		}
		if slices.ContainsFunc(g.Rows, hasSign) {
			says += " “" + sentences.Capitalize(sign.String()) + "”: " + sign.means + "."
		}
	}
	return says
}

// Package findings lists the flaws of a patch that a report's answer.txt states, each with its evidence, in words that
// need no other page. The step page, the terminal, the picture and the exports print them. It starts no search, so it
// trusts the author. Only the Report and Check pages can doubt a statement, or add a failure that the file omits.
package findings

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/internal/answertext"
	"interleave/engine/report/compared"
	"interleave/engine/report/fix"
	"interleave/engine/sentences"
)

// Heading stands above the findings in an output of one run. That run may show none of them, and the output has
// checked none, so the heading attributes them to the model's authors.
const Heading = "What the model's authors report on the patch as modelled"

// moreFindings follows a finding that is not the only one.
const moreFindings = " There are more findings."

const (
	newGapLabel = "New gap"
	notInTicket = ", not in the ticket"
	modelsOwn   = " (the model's finding, not the ticket's)"
)

// A Finding is a failure or a cost that remains with the patch, or comes with it.
type Finding struct {
	Label string // as on Check, such as "New gap" or "Cost"
	// Headline is the clause that Check has after the label. It may omit a condition, or continue the previous headline.
	Headline string
	// Sentence is the whole statement, with its condition.
	Sentence string
	// Build names the real build that has shown it too, such as "Ozone 2.2.0". It is "" if none has.
	Build string

	kind  fix.Kind // "" if the author has not decided
	isNew bool     // the ticket lacks it
	// isUrgent marks a gap or a regression. The other findings are limits and costs that the ticket states, or other bugs.
	isUrgent       bool
	isRegression   bool
	isOld          bool   // the patch neither causes it nor is meant to fix it
	statement      string // as the author has written it
	brief          string // the shortest clause that has the condition
	statedEvidence string // the author's words on a failure that lies outside the model's bounds
	preset         string // the run that shows it, or ""
	searched       string // the setup in which a search shows it, or ""
	needs          string // "KEY=CHOICE: WORDS": a server option that it needs, and what the patch misses with that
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

// OfRun is like [Of], but the finding that the run shows comes first. Otherwise an output that prints only the first
// finding might describe a different failure from the one that the reader sees.
func OfRun(at address.Address) []Finding {
	all := Of(at.Scenario)
	i := slices.IndexFunc(all, func(f Finding) bool { return f.isShownBy(at) })
	if i < 0 {
		return all
	}
	own := all[i]
	return slices.Insert(slices.Delete(all, i, i+1), 0, own)
}

// IsShownBy reports whether a run shows one of the findings.
func IsShownBy(at address.Address) bool {
	return slices.ContainsFunc(Of(at.Scenario), func(f Finding) bool { return f.isShownBy(at) })
}

// isShownBy reports whether a run is the finding's preset. A run without a preset counts if it has the searched setup.
func (f Finding) isShownBy(at address.Address) bool {
	if at.Preset != "" {
		return f.preset == at.Preset
	}
	if f.searched == "" {
		return false
	}
	setup, err := at.Scenario.Setup(f.searched)
	return err == nil && setup == at.Setup
}

func newFinding(statement fix.Statement, comparison compared.Comparison) (f Finding, ok bool) {
	value := answertext.Statement(statement).Value
	short := value("short")
	f = Finding{Label: labelOf(statement), kind: statement.Kind(), isNew: statement.IsNew()}
	if f.Label == "" || short == "-" {
		return f, false
	}
	f.isRegression = statement.Topic == "worsens" && f.kind != fix.StatedCost && f.kind != fix.OtherBug
	f.isOld = isOld(statement)
	f.isUrgent = f.isRegression || f.kind == fix.Gap || f.kind == ""
	f.Headline = cmp.Or(value("headline"), short, statement.Says)
	f.Sentence = sentences.Sentence(statement.Says)
	f.statement = statement.Says
	f.brief = statement.Says
	// The short form is the author's wording for a ticket. For a new finding it is a full sentence. For any other
	// finding it is an item of a list and may be a fragment, so it is used only if it is longer than the statement.
	if short != "" && (f.isNew || len(short) > len(statement.Says)) {
		f.Sentence = sentences.Sentence(short)
	}
	if f.isNew {
		f.brief = f.Headline
	}
	f.Build = realBuild(answertext.Statement(statement), comparison)
	f.statedEvidence = value("evidence")
	f.preset = value("preset")
	f.searched = value("search")
	f.needs = value("needs")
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
		return newGapLabel
	case kind == "", isOld(s): // without a kind, nobody has said whether the ticket has it
		return "Not fixed"
	default:
		return "Known gap"
	}
	if s.IsNew() {
		label += notInTicket
	}
	return label
}

func isOld(s fix.Statement) bool {
	return s.Topic == "leaves" && !s.IsNew() && slices.Contains(s.Lines, "old")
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
	case f.isUrgent && f.isNew:
		return 0
	case f.isUrgent:
		return 1
	case f.kind != fix.OtherBug:
		return 2
	}
	return 3
}

// Evidence says where the finding was seen: "model only", "model and real Ozone 2.2.0", or the author's words if
// the model's bounds exclude it. It says "in part" if the sentence says that some of it was seen only in the model.
func (f Finding) Evidence() string {
	switch {
	case f.statedEvidence != "":
		return f.statedEvidence
	case f.Build == "":
		return "model only"
	case strings.Contains(f.Sentence, "model only"), strings.Contains(f.Sentence, "only in the model"):
		return "model, and in part real " + f.Build
	}
	return "model and real " + f.Build
}

// Title returns the label, for a reader who does not know what Check means by "new" and "known".
func (f Finding) Title() string {
	switch {
	case f.kind == fix.StatedLimit || f.kind == fix.StatedCost:
		return f.Label + ", stated in the ticket"
	case f.Label == newGapLabel:
		return f.Label + notInTicket
	}
	return f.Label
}

// Text returns the whole statement and its evidence.
func (f Finding) Text() string { return f.Sentence + " Evidence: " + f.Evidence() + "." }

// String returns the title and the text.
func (f Finding) String() string { return f.Title() + ": " + f.Text() }

// DescribeFirst returns the first finding of [OfRun] in full, and says if there are more. It returns "" if there is none.
func DescribeFirst(at address.Address) string {
	switch all := OfRun(at); len(all) {
	case 0:
		return ""
	case 1:
		return all[0].String()
	default:
		return all[0].String() + moreFindings
	}
}

// Warning names a report's first gap or regression in one line, and says if there are more findings. It returns ""
// if the patch has neither. The words up to its first comma say when the finding applies.
func Warning(s *engine.Scenario) string {
	all := Of(s)
	if len(all) == 0 || !all[0].isUrgent {
		return ""
	}
	warning := all[0].warn(all[0].brief)
	if len(all) > 1 {
		warning += moreFindings
	}
	return warning
}

// warn returns a sentence that has the kind of the finding, and ends with the given clause.
func (f Finding) warn(clause string) string {
	if f.isOld {
		return sentences.Sentence("in other runs, a failure remains: " + clause)
	}
	flaw := "gap"
	if f.isRegression {
		flaw = "regression"
	} else if f.kind == fix.StatedCost {
		flaw = "cost"
	}
	return sentences.Sentence("in other runs, the patch has a " + flaw + f.origin() + ": " + clause)
}

// origin returns a remark in parentheses, after a space, if the ticket lacks the finding. Otherwise it returns "".
func (f Finding) origin() string {
	if f.isNew {
		return modelsOwn
	}
	return ""
}

package patch

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/answer"
	"interleave/engine/explore/rollout"
	"interleave/engine/report/fix"
	"interleave/engine/sentences"
)

// A Finding is a failure or a cost that remains with the patch, or comes with it, in words that need no other page.
type Finding struct {
	answer.Statement
	Group Group
	Label string // such as "Made worse by the patch, as the ticket says"
	// Build names the real build that has shown it too, such as "Ozone 2.2.0". It is "" if none has.
	Build string
	// HasRow is false for a cost, and for most other bugs.
	HasRow bool

	isOtherBugOfPatch bool // it is another bug, and its run has the patch on all nodes
}

// rowOf returns the row that a statement belongs to.
func (r Result) rowOf(statement answer.Statement) (Row, bool) {
	for _, row := range r.Rows {
		if slices.ContainsFunc(row.Statements, statement.Equal) {
			return row, true
		}
	}
	return Row{}, false
}

// groupOf returns the heading under which a statement stands. If the patch has the failure of its row, that is the
// row's group. Only a statement without a row is classified by what its author says.
func (r Result) groupOf(statement answer.Statement) Group {
	_, isOtherFix := rollout.CandidateOf(r.Scenario, statement)
	row, hasRow := r.rowOf(statement)
	effect := Left
	switch kind := statement.Kind(); {
	case isOtherFix, statement.Topic == answer.FollowUp:
		effect = OtherFix
	case hasRow && statement.IsAboutFailure() && row.Group.Effect != Fixed && row.Group.Effect != Absent:
		return row.Group
	case kind == answer.Note:
		effect = Note
	case statement.Topic == answer.Fixes:
		effect = Fixed
	case !statement.IsAboutFailure():
		effect = Reproduced
	case kind == answer.Cost, kind != answer.OtherBug && rollout.IsCost(r.Scenario, statement):
		effect = Cost
	case kind == answer.OtherBug:
		effect = OtherBug
	case statement.Topic != answer.Leaves && kind != answer.Gap: // it may be about the unpatched version
		effect = OtherFinding
	}
	return newGroup(effect, statement)
}

// statementOf returns a statement that stands in for the author of a row which only a search has found.
func statementOf(row Row) answer.Statement {
	says := row.Name
	if run := row.Patched().Run; run.Scenario != nil && !row.isUnlisted {
		says = withSettings(says, run.Setup)
	}
	return answer.Statement{Topic: answer.Leaves, Says: says, IsImplied: true}
}

// withSettings adds to the name of a failure the settings of a setup, unless those are the default ones.
func withSettings(name string, setup engine.Setup) string {
	if settings := describeSettings(setup, setup.Scenario().Default()); settings != "" {
		return name + ", with " + settings
	}
	return name
}

// describeSettings names the choices other than versions in which a setup differs from another. A choice that several
// nodes have stands once.
func describeSettings(setup, base engine.Setup) string {
	var all []string
	for choice := range strings.SplitSeq(fix.Settings(setup, base), ", ") {
		all = appendNew(all, sentences.Spell(setup.Scenario(), choice))
	}
	return sentences.JoinWithAnd(all)
}

// isUnstated reports whether the patch has the failure of a row, or may have it, and no point of the author says so.
func (r Row) isUnstated() bool {
	mayFail := r.Patched().Sign.IsFailure() || r.isUnlisted
	return mayFail && !slices.ContainsFunc(r.Statements, answer.Statement.IsAboutFailure)
}

// listFindings returns the findings in the order of their groups. It omits notes, the statements that only add a case to
// another one, and those whose row the patch passes.
func (p *Plan) listFindings(r Result) (all []Finding) {
	for _, statement := range p.statements {
		row, hasRow := r.rowOf(statement)
		group := r.groupOf(statement)
		isRefuted := hasRow && row.Patched().Sign == Passes
		counts := slices.Contains([]Effect{Regression, Undecided, Left, Cost, OtherBug}, group.Effect) && statement.Kind() != answer.Note
		if counts && !isRefuted && (!statement.IsFurtherCase() || hasRow && row.Statement().Equal(statement)) {
			all = append(all, p.newFinding(p.withWords(statement), group, row))
		}
	}
	for _, row := range r.Rows {
		if row.isUnstated() && row.Patched().Sign.IsFailure() {
			all = append(all, p.newFinding(statementOf(row), row.Group, row))
		}
	}
	slices.SortStableFunc(all, func(a, b Finding) int {
		return cmp.Or(cmp.Compare(a.Group.Effect, b.Group.Effect), cmp.Compare(r.rank(a), r.rank(b)))
	})
	return all
}

// rank returns the position of a finding's row, or the number of rows if it has none.
func (r Result) rank(f Finding) int {
	if i := slices.IndexFunc(r.Rows, func(row Row) bool { return slices.ContainsFunc(row.Statements, f.Equal) }); i >= 0 {
		return i
	}
	return len(r.Rows)
}

// newFinding returns the finding of a statement. row is the zero value if the statement has none.
func (p *Plan) newFinding(statement answer.Statement, group Group, row Row) Finding {
	f := Finding{Statement: statement, Group: group, Build: p.realBuild(statement), HasRow: row.Cells != nil}
	switch group.Effect {
	case Regression:
		f.Label = "Made worse by the patch"
		if row.Patched().Sign == Adds {
			f.Label = "Added by the patch"
		}
	case Cost:
		f.Label = "A cost of the patch"
	case OtherBug:
		f.Label = "Another bug"
		setups := rollout.SetupsOf(p.scenario, statement)
		f.isOtherBugOfPatch = setups != nil && setups[0] == With(setups[0])
	default:
		f.Label = effectWords[group.Effect].title
	}
	f.Label += mentionOf(statement).suffix(p.scenario)
	return f
}

// withWords returns a statement with words, even if it stands in for a preset without a title.
func (p *Plan) withWords(statement answer.Statement) answer.Statement {
	preset, hasPreset := rollout.PresetOf(p.scenario, statement)
	if !statement.IsImplied || !hasPreset {
		return statement
	}
	if statement.Says == "" {
		setup, _, _ := p.scenario.Preset(preset.Name)
		statement.Says = "see the run “" + preset.Name + "”"
		if title := p.declaration(setup, preset.Headline).Title; title != "" && preset.CostAt == 0 {
			statement.Says = "“" + title + "” is violated"
		}
	}
	if preset.FoundIn != "" {
		statement.Says += " (in " + preset.FoundIn + ")"
	}
	return statement
}

// realBuild returns the build whose recording a statement cites, or "". A report without recordings may instead list
// the statement's preset in compared.txt.
func (p *Plan) realBuild(statement answer.Statement) string {
	comparison := p.compared()
	if comparison.Recordings != nil {
		recording, _ := comparison.FindRecording(statement.Value("recorded"))
		return recording.Build
	}
	for _, run := range comparison.Of(statement.Value("preset")) {
		if run.Reproduced && run.Change == "" {
			return run.Build
		}
	}
	return ""
}

// FindingOf returns the finding that a run shows: the run is its preset, or has no preset and the finding's setup.
func (r Result) FindingOf(at address.Address) (Finding, bool) {
	for _, f := range r.Findings {
		if f.isShownBy(at) {
			return f, true
		}
	}
	return Finding{}, false
}

func (f Finding) isShownBy(at address.Address) bool {
	if at.Preset != "" {
		return f.Value("preset") == at.Preset
	}
	return f.Value("search") != "" && slices.Index(rollout.SetupsOf(at.Scenario, f.Statement), at.Setup) == 0
}

// Sentence returns the whole statement, with its condition.
func (f Finding) Sentence() string {
	// For a new finding, the short form is a full sentence. For any other it is an item of a list and may be a fragment,
	// so it is used only if it is longer than the statement.
	if f.IsNew() || len(f.Short()) > len(f.Says) {
		return sentences.Sentence(f.Short())
	}
	return sentences.Sentence(f.Says)
}

// Evidence says where the finding was seen: "model only", "model and real Ozone 2.2.0", or the author's words if
// the model's bounds exclude it. It says "in part" if the sentence says that some of it was seen only in the model.
func (f Finding) Evidence() string {
	switch sentence := f.Sentence(); {
	case f.Value("evidence") != "":
		return f.Value("evidence")
	case f.Build == "":
		return "model only"
	case strings.Contains(sentence, "model only"), strings.Contains(sentence, "only in the model"):
		return "model, and in part real " + f.Build
	}
	return "model and real " + f.Build
}

// Text returns the whole statement and its evidence.
func (f Finding) Text() string { return f.Sentence() + " Evidence: " + f.Evidence() + "." }

// String returns the label and the text.
func (f Finding) String() string { return f.Label + ": " + f.Text() }

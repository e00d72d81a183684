package rollout

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/internal/answertext"
)

// A Group is a heading above some rows of the grid.
type Group int

// The groups, in the order of the page.
const (
	TicketBug Group = iota
	OutsideScope
	SideEffects
	// Ungrouped is for a row whose signs decide its group.
	Ungrouped
)

// A Failure is a row of the grid.
type Failure struct {
	Name     string // "" if the author gives none, and the property must name the row
	Group    Group
	IsNew    bool // the ticket does not mention it
	Searches []Search
	Presets  []string // their runs show the failure
	Points   []string // the words of its statements in answer.txt
}

// A Search is a property in some settings.
type Search struct {
	Base     engine.Setup // has the settings, and the unpatched versions
	Property string
}

// judgedProperty returns the name of the property by which a report's patch is judged, or "".
func judgedProperty(s *engine.Scenario) string {
	report, _ := s.ReportPreset()
	return cmp.Or(s.FixRule, report.Headline)
}

// addFailures adds the rows of the grid that need no search to be known.
func (p *Plan) addFailures(s *engine.Scenario, statements []answertext.Statement) {
	p.Grid.Failures = []Failure{p.newTicketBug(s, statements)}
	for _, statement := range statements {
		if countsAgainstPatch(statement) {
			p.addFailure(s, statement)
		}
	}
	for _, preset := range s.Presets {
		isListed := slices.ContainsFunc(statements, func(st answertext.Statement) bool {
			return isAboutFailure(st) && st.Value("preset") == preset.Name
		})
		if preset.IsLimit() && preset.CostAt == 0 && !isListed {
			p.addFailure(s, answertext.Statement{Topic: "leaves", Says: preset.Title, Lines: []string{"preset " + preset.Name}})
		}
	}
	p.moveSharedSearches()
	for _, statement := range statements {
		if property := statement.Value("rule"); statement.Topic == Topic && property != "" {
			failure := p.Grid.Failures[0].WithProperty(property)
			failure.Name = statement.Says
			p.Grid.Failures = append(p.Grid.Failures, failure)
		}
	}
}

// WithProperty returns a row without a name or a group, which searches another property in the settings of f.
func (f Failure) WithProperty(name string) Failure {
	other := Failure{Group: Ungrouped}
	for _, search := range f.Searches {
		other.addSearch(Search{search.Base, name})
	}
	return other
}

// newTicketBug returns the first row. It has the settings of the table, and those that the patch is said to fix.
func (p *Plan) newTicketBug(s *engine.Scenario, statements []answertext.Statement) (bug Failure) {
	for i, base := range p.bases {
		if p.Assumptions[i] == "" {
			bug.addSearch(Search{base, judgedProperty(s)})
		}
	}
	for _, statement := range statements {
		if _, isOtherFix := CandidateOf(s, statement); isOtherFix || statement.Topic != "fixes" {
			continue
		}
		bug.Name = cmp.Or(bug.Name, statement.Value("row"), statement.Value("headline"))
		bug.addSearches(parseSetups(s, statement.Values("search")), propertiesOf(s, statement))
	}
	return bug
}

func isAboutFailure(statement answertext.Statement) bool {
	return statement.Topic == "leaves" || statement.Topic == "worsens" || statement.Topic == "finds"
}

// countsAgainstPatch reports whether a statement is a limit, a gap or a failure without a kind, or asks for a row.
func countsAgainstPatch(statement answertext.Statement) bool {
	if !isAboutFailure(statement) || statement.Value("cell") != "" { // a cell shows a cost
		return false
	}
	kind := statement.Value("kind")
	return kind == "limit" || kind == "gap" || kind == "" || statement.Value("row") != ""
}

// addFailure adds the row of a statement, if its failure happens with the patch on all nodes.
func (p *Plan) addFailure(s *engine.Scenario, statement answertext.Statement) {
	failure := Failure{
		Name:   cmp.Or(statement.Value("row"), statement.Value("headline"), statement.Value("short"), statement.Says),
		Group:  OutsideScope,
		IsNew:  statement.Topic == "finds" || slices.Contains(statement.Lines, "new"),
		Points: []string{statement.Says},
	}
	if statement.Topic == "worsens" {
		failure.Group = SideEffects
	}
	setups := parseSetups(s, statement.Values("search"))
	if preset, ok := findPreset(s, statement); ok {
		if preset.CostAt > 0 {
			return
		}
		failure.Presets = []string{preset.Name}
		if setups == nil {
			setups = parseSetups(s, []string{preset.Setup})
		}
	}
	if setups == nil {
		return
	}
	if patched, _ := compare.WithRole(setups[0], engine.SetupPatched); patched != setups[0] {
		p.Grid.WorsensUpgrade = p.Grid.WorsensUpgrade || failure.Group == SideEffects && isPartlyPatched(setups[0])
		return
	}
	failure.addSearches(setups, propertiesOf(s, statement))
	if statement.Value("short") == "-" && statement.Value("row") == "" {
		if p.joinEarlierRow(failure) {
			return
		}
		failure.Name = cmp.Or(statement.Value("headline"), statement.Says)
	}
	p.Grid.Failures = append(p.Grid.Failures, failure)
}

func isPartlyPatched(setup engine.Setup) bool {
	unpatched, _ := compare.WithRole(setup, engine.SetupUnpatched)
	return setup != unpatched && !hasOtherVersion(setup)
}

// joinEarlierRow adds a further case of a failure to the nearest row with its property, other than the ticket's bug. It
// reports whether there is such a row.
func (p *Plan) joinEarlierRow(further Failure) bool {
	for i := len(p.Grid.Failures) - 1; i > 0; i-- {
		row := &p.Grid.Failures[i]
		if !row.HasProperty(further.Searches[0].Property) {
			continue
		}
		for _, search := range further.Searches {
			row.addSearch(search)
		}
		row.Presets = append(row.Presets, further.Presets...)
		row.Points = append(row.Points, further.Points...)
		return true
	}
	return false
}

// moveSharedSearches takes from the ticket's bug each search that another row has, because a search cannot tell two
// causes of one violation apart. In HDDS-16810, a fix that only widens an old race would otherwise seem to miss the
// ticket's bug. The default settings stay, so no statement can excuse a fix that fails in them.
func (p *Plan) moveSharedSearches() {
	bug := &p.Grid.Failures[0]
	hasOwnRow := func(search Search) bool {
		return slices.ContainsFunc(p.Grid.Failures[1:], func(f Failure) bool { return slices.Contains(f.Searches, search) })
	}
	others := slices.DeleteFunc(slices.Clone(bug.Searches[1:]), hasOwnRow)
	bug.Searches = append(bug.Searches[:1], others...)
}

// HasProperty reports whether some search of the row is about a property.
func (f Failure) HasProperty(name string) bool {
	return slices.ContainsFunc(f.Searches, func(search Search) bool { return search.Property == name })
}

func (f *Failure) addSearches(setups []engine.Setup, properties []string) {
	for _, setup := range setups {
		base, _ := compare.WithRole(setup, engine.SetupUnpatched)
		for _, property := range properties {
			f.addSearch(Search{base, property})
		}
	}
}

func (f *Failure) addSearch(search Search) {
	if !slices.Contains(f.Searches, search) {
		f.Searches = append(f.Searches, search)
	}
}

// parseSetups skips a text with a mistake, which the Report shows.
func parseSetups(s *engine.Scenario, texts []string) (all []engine.Setup) {
	for _, text := range texts {
		if setup, err := s.Setup(text); err == nil {
			all = append(all, setup)
		}
	}
	return all
}

// propertiesOf returns the names of the properties that a statement is about.
func propertiesOf(s *engine.Scenario, statement answertext.Statement) []string {
	if named := statement.Values("rule"); named != nil {
		return named
	}
	preset, _ := findPreset(s, statement)
	return []string{cmp.Or(preset.Headline, judgedProperty(s))}
}

func findPreset(s *engine.Scenario, statement answertext.Statement) (engine.Preset, bool) {
	i := slices.IndexFunc(s.Presets, func(p engine.Preset) bool { return p.Name == statement.Value("preset") })
	if i < 0 {
		return engine.Preset{}, false
	}
	return s.Presets[i], true
}

package checkplan

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/patchspec"
)

// A Failure is a row of the grid.
type Failure struct {
	Name        string // "" if the author gives none, and the property must name the row
	IsTicketBug bool
	Searches    []Search
	// Nodes has the components that get the fix, if the failure belongs to a partial upgrade. Otherwise it is nil.
	Nodes []string
	// Statements has what answer.txt says of the failure. The first one classifies it, and the others add cases.
	Statements []patchspec.Statement
}

// A Search is a property in some settings.
type Search struct {
	Base     engine.Setup // has the settings, and the unpatched versions
	Property string
}

// JudgedProperty returns the name of the property by which a report's patch is judged, or "".
func JudgedProperty(s *engine.Scenario) string {
	report, _ := s.ReportPreset()
	return cmp.Or(s.FixRule, report.Headline)
}

// Statement returns the statement that classifies the failure, or the zero value.
func (f Failure) Statement() patchspec.Statement {
	if f.Statements == nil {
		return patchspec.Statement{}
	}
	return f.Statements[0]
}

// Presets returns the names of the runs that show the failure.
func (f Failure) Presets() (all []string) {
	for _, statement := range f.Statements {
		all = append(all, statement.Values("preset")...)
	}
	return all
}

// HasProperty reports whether some search of the row is about a property.
func (f Failure) HasProperty(name string) bool {
	return slices.ContainsFunc(f.Searches, func(search Search) bool { return search.Property == name })
}

// WithProperty returns a row without a name, which searches another property in the settings of f.
func (f Failure) WithProperty(name string) (other Failure) {
	for _, search := range f.Searches {
		other.addSearch(Search{search.Base, name})
	}
	return other
}

// addFailures adds the rows of the grid that need no search to be known.
func (p *Plan) addFailures(s *engine.Scenario, statements []patchspec.Statement) {
	p.addTicketBug(s, statements)
	for _, statement := range statements {
		if countsAgainstPatch(s, statement) {
			p.addFailure(s, statement)
		}
	}
	p.moveSharedSearches()
	for _, statement := range statements {
		if property := statement.Value("rule"); statement.Topic == patchspec.Table && property != "" {
			failure := p.Grid.Failures[0].WithProperty(property)
			failure.Name = statement.Says
			failure.Statements = []patchspec.Statement{statement}
			failure.addSearches(parseSetups(s, statement.Values("search")), []string{property})
			p.Grid.Failures = append(p.Grid.Failures, failure)
		}
	}
}

// addTicketBug adds the first row, and one for each further form of the bug. The first row has the settings of the
// table, and those that the patch is said to fix.
func (p *Plan) addTicketBug(s *engine.Scenario, statements []patchspec.Statement) {
	bug := Failure{IsTicketBug: true}
	for i, base := range p.bases {
		if p.Assumptions[i] == "" {
			bug.addSearch(Search{base, JudgedProperty(s)})
		}
	}
	var forms []Failure
	for _, statement := range statements {
		if _, isOtherFix := CandidateOf(s, statement); isOtherFix || statement.Topic != patchspec.Fixes {
			continue
		}
		setups := SetupsOf(s, statement)
		if name := statement.Value("row"); name != "" && bug.Name != "" && setups != nil {
			form := Failure{Name: name, IsTicketBug: true, Statements: []patchspec.Statement{statement}}
			form.addSearches(setups, PropertiesOf(s, statement))
			forms = append(forms, form)
			continue
		}
		bug.Name = cmp.Or(bug.Name, statement.Value("row"), statement.Value("headline"))
		bug.Statements = append(bug.Statements, statement)
		bug.addSearches(parseSetups(s, statement.Values("search")), PropertiesOf(s, statement))
	}
	p.Grid.Failures = append([]Failure{bug}, forms...)
}

// IsCost reports whether a statement is about a price of the patch that violates no property.
func IsCost(s *engine.Scenario, statement patchspec.Statement) bool {
	preset, _ := PresetOf(s, statement)
	return statement.IsAboutFailure() && (statement.Value("cell") != "" || preset.CostAt > 0)
}

// countsAgainstPatch reports whether a statement is a limit, a gap or a failure without a kind, or asks for a row.
func countsAgainstPatch(s *engine.Scenario, statement patchspec.Statement) bool {
	if !statement.IsAboutFailure() || IsCost(s, statement) {
		return false
	}
	kind := statement.Kind()
	return kind == patchspec.Limit || kind == patchspec.Gap || kind == "" || statement.Value("row") != ""
}

// addFailure adds the row of a statement, if its failure happens with the patch on all nodes. A partial upgrade gets a
// row only if it is said to be worse than none: that it has the ticket's bug is for the table of nodes to show.
func (p *Plan) addFailure(s *engine.Scenario, statement patchspec.Statement) {
	setups := SetupsOf(s, statement)
	if setups == nil {
		return
	}
	failure := Failure{Name: cmp.Or(statement.Value("row"), statement.Brief()), Statements: []patchspec.Statement{statement}}
	if patched, _ := compare.WithRole(setups[0], engine.SetupPatched); patched != setups[0] {
		failure.Nodes = UpgradedNodes(setups[0])
		if statement.Topic != patchspec.Worsens || failure.Nodes == nil || hasOtherVersion(setups[0]) {
			return
		}
	}
	failure.addSearches(setups, PropertiesOf(s, statement))
	if statement.IsFurtherCase() && statement.Value("row") == "" && p.joinEarlierRow(failure) {
		return
	}
	p.Grid.Failures = append(p.Grid.Failures, failure)
}

// UpgradedNodes returns the components that run another version than the unpatched one.
func UpgradedNodes(setup engine.Setup) (nodes []string) {
	unpatched, _ := compare.WithRole(setup, engine.SetupUnpatched)
	for _, a := range setup.Against(unpatched) {
		nodes = append(nodes, switchOf(setup.Scenario(), a).Component)
	}
	return nodes
}

// joinEarlierRow adds a further case of a failure to the nearest row with its property, other than the ticket's bug. It
// reports whether there is such a row.
func (p *Plan) joinEarlierRow(further Failure) bool {
	for i := range slices.Backward(p.Grid.Failures) {
		row := &p.Grid.Failures[i]
		if row.IsTicketBug || !row.HasProperty(further.Searches[0].Property) || !slices.Equal(row.Nodes, further.Nodes) {
			continue
		}
		for _, search := range further.Searches {
			row.addSearch(search)
		}
		row.Statements = append(row.Statements, further.Statements...)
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
		return slices.ContainsFunc(p.Grid.Failures[1:], func(f Failure) bool {
			return f.Nodes == nil && slices.Contains(f.Searches, search)
		})
	}
	others := slices.DeleteFunc(slices.Clone(bug.Searches[1:]), hasOwnRow)
	bug.Searches = append(bug.Searches[:1], others...)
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

// SetupsOf returns the setups in which a statement is searched: those of its lines "search", or else that of its preset.
func SetupsOf(s *engine.Scenario, statement patchspec.Statement) []engine.Setup {
	texts := statement.Values("search")
	if preset, ok := PresetOf(s, statement); ok && texts == nil {
		texts = []string{preset.Setup + " " + statement.Value("set")}
	}
	return parseSetups(s, texts)
}

// parseSetups skips a text with a mistake, which Check shows.
func parseSetups(s *engine.Scenario, texts []string) (all []engine.Setup) {
	for _, text := range texts {
		if setup, err := s.Setup(text); err == nil {
			all = append(all, setup)
		}
	}
	return all
}

// PropertiesOf returns the names of the properties that a statement is about. There is at least one, which may be "".
func PropertiesOf(s *engine.Scenario, statement patchspec.Statement) []string {
	if named := statement.Values("rule"); named != nil {
		return named
	}
	preset, _ := PresetOf(s, statement)
	return []string{cmp.Or(preset.Headline, JudgedProperty(s))}
}

// PresetOf returns the preset that a statement names.
func PresetOf(s *engine.Scenario, statement patchspec.Statement) (engine.Preset, bool) {
	name := statement.Value("preset")
	i := slices.IndexFunc(s.Presets, func(p engine.Preset) bool { return p.Name == name })
	if i < 0 {
		return engine.Preset{}, false
	}
	return s.Presets[i], true
}

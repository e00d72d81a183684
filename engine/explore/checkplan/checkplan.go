// Package checkplan lists the setups that Check's table compares. The table has a row for each set of patched nodes,
// and for each other version. Each row is searched in several cases: the default settings, and the settings that the
// report's answer.txt adds. The package also lists the searches of Check's grid: see [Grid].
package checkplan

import (
	"slices"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/patchspec"
)

// A Plan has the rows of a table, and the settings in which they are searched. Without a patch it has no rows.
type Plan struct {
	Nodes    []string // the titles of the components that can have the patch in some case
	Sets     []Row    // from no patched node to all
	Versions []Row    // the alternatives to the patch
	Aside    []Row    // versions that are no such alternative
	Cases    []string // the names of the settings, to follow "with"; the first is "", for the default
	// Assumptions says for each case what the real system guarantees and these settings take away. It is "" for
	// settings that the real system can have.
	Assumptions []string
	// Candidates has the other fixes for which answer.txt asks for a verdict. [Plan.Rows] omits their rows.
	Candidates []Upgrade

	Grid Grid

	Remark     string   // the author's sentences on which nodes need the patch
	Mistakes   []string // in the statements of answer.txt
	IsDeclared bool     // answer.txt has such a statement, so the report stores the results

	bases    []engine.Setup        // the unpatched setup of each case
	settings [][]engine.Assignment // the settings that answer.txt gives for each case
	evidence []engine.Setup        // the setups whose searches decide the verdicts on the candidates
	setups   []engine.Setup        // the result of Setups
}

// A Row is one choice of versions.
type Row struct {
	Setups    []engine.Setup // one for each case
	IsPatched []bool         // for a row of Plan.Sets: whether each node has the patch
	Title     string         // for a row about a version: its title

	key      string // of the version
	versions []engine.Assignment
}

// In applies the row's versions to base, an unpatched setup, and returns the result. It skips a component whose
// version cannot be chosen in base's settings. ok is false if the model does not allow the remaining versions.
func (r Row) In(base engine.Setup) (setup engine.Setup, ok bool) {
	setup, err := base.With(slices.DeleteFunc(slices.Clone(r.versions), func(a engine.Assignment) bool {
		sw := switchOf(base.Scenario(), a)
		return sw.Absent != nil && sw.Absent(base) != ""
	})...)
	return setup, err == nil
}

func switchOf(s *engine.Scenario, a engine.Assignment) engine.Switch {
	return s.Switches[slices.IndexFunc(s.Switches, func(sw engine.Switch) bool { return sw.Key == a.Key })]
}

// New returns the plan of a report.
func New(s *engine.Scenario) (p Plan) {
	patched, hasPatch := s.Patched()
	if s.FromFile() || !hasPatch {
		return p
	}
	base, _ := compare.WithRole(s.Default(), engine.SetupUnpatched)
	p.addCase(base, nil, "", "")
	statements := Statements(s)
	aboutTable := slices.DeleteFunc(slices.Clone(statements), func(s patchspec.Statement) bool { return s.Topic != patchspec.Table })
	p.IsDeclared = len(aboutTable) > 0
	p.declareEach(aboutTable, p.declareCase)
	patch := p.newUpgrade(patched)
	p.Nodes = patch.Nodes
	p.Sets = patch.Sets
	p.addVersions()
	p.declareEach(aboutTable, p.declareWords)
	p.addCandidates(s, statements)
	if p.Sets != nil {
		p.addColumns(patched, statements)
		p.addFailures(s, statements)
		p.Grid.searches = p.Grid.listSearches()
	}
	p.setups = p.listSetups()
	return p
}

func (p *Plan) addCase(base engine.Setup, settings []engine.Assignment, name, assumption string) {
	p.bases = append(p.bases, base)
	p.settings = append(p.settings, settings)
	p.Cases = append(p.Cases, name)
	p.Assumptions = append(p.Assumptions, assumption)
}

// AssumptionOf returns the guarantee of the real system that a setup's settings take away, or "". A failure in
// such a setup only shows that a version relies on that guarantee.
func (p Plan) AssumptionOf(setup engine.Setup) string {
	isMissing := func(a engine.Assignment) bool { return !setup.Is(a.Key, a.Choice) }
	for i, assumption := range p.Assumptions {
		if assumption != "" && !slices.ContainsFunc(p.settings[i], isMissing) {
			return assumption
		}
	}
	return ""
}

// addRow appends a row, unless the model rules it out in some case.
func (p *Plan) addRow(rows *[]Row, r Row) {
	for _, base := range p.bases {
		setup, ok := r.In(base)
		if !ok {
			return
		}
		r.Setups = append(r.Setups, setup)
	}
	*rows = append(*rows, r)
}

// addVersions adds a row for each version that no set has, on all components.
func (p *Plan) addVersions() {
	for _, v := range compare.Every(p.bases[0]) {
		r := Row{Title: v.Title, key: v.Key}
		for _, sw := range p.bases[0].Scenario().Switches {
			if sw.Version && slices.ContainsFunc(sw.Choices, func(o engine.Option) bool { return o.Key == v.Key }) {
				r.versions = append(r.versions, engine.Assignment{Key: sw.Key, Choice: v.Key})
			}
		}
		own, _ := r.In(p.bases[0])
		if p.Sets != nil && !slices.ContainsFunc(p.Sets, func(set Row) bool { return set.Setups[0] == own }) {
			p.addRow(&p.Versions, r)
		}
	}
}

// Patched returns the row in which all nodes have the patch. The plan must have rows.
func (p Plan) Patched() Row { return p.Sets[len(p.Sets)-1] }

// Rows returns all rows.
func (p Plan) Rows() []Row { return slices.Concat(p.Sets, p.Versions, p.Aside) }

// RowOf returns the last row that has the versions of a setup, whatever the setup's settings are. Those settings may
// add a node. If that node lacks a version, the setup does not match the row that gives the version to all nodes.
func (p Plan) RowOf(setup engine.Setup) (r Row, ok bool) {
	hasItsVersions := func(other engine.Setup) bool {
		return !slices.ContainsFunc(setup.Scenario().Switches, func(sw engine.Switch) bool { return setup.Get(sw.Key) != other.Get(sw.Key) })
	}
	patched, _ := compare.WithRole(setup, engine.SetupPatched)
	for i, r := range slices.Backward(p.Rows()) {
		everywhere, _ := r.In(setup)
		if i == len(p.Sets)-1 {
			everywhere = patched
		}
		if everywhere == setup && slices.ContainsFunc(r.Setups, hasItsVersions) {
			return r, true
		}
	}
	return r, false
}

// Setups returns each setup that the Check page searches: for the rows, the grid and the candidates.
func (p Plan) Setups() []engine.Setup { return slices.Clone(p.setups) }

// Has reports whether the Check page searches a setup.
func (p Plan) Has(setup engine.Setup) bool { return slices.Contains(p.setups, setup) }

func (p Plan) listSetups() []engine.Setup {
	all := p.RowSetups()
	for _, search := range p.Grid.Searches() {
		all = appendNew(all, []engine.Setup{search.Setup})
	}
	return appendNew(all, p.CandidateSetups())
}

// CandidateSetups returns the setups whose searches decide the verdicts on the candidates.
func (p Plan) CandidateSetups() (all []engine.Setup) {
	for _, candidate := range p.Candidates {
		for _, row := range candidate.Sets {
			all = appendNew(all, row.Setups)
		}
	}
	return appendNew(all, p.evidence)
}

// RowSetups returns the setups of [Plan.Rows], whose results a report stores.
func (p Plan) RowSetups() (all []engine.Setup) {
	for _, row := range p.Rows() {
		all = appendNew(all, row.Setups)
	}
	return all
}

func appendNew(all, more []engine.Setup) []engine.Setup {
	for _, setup := range more {
		if !slices.Contains(all, setup) {
			all = append(all, setup)
		}
	}
	return all
}

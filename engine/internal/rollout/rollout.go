// Package rollout lists the setups that Check's table compares: each set of patched nodes, and each other
// version, in the default settings and in those that the report's answer.txt adds.
package rollout

import (
	"fmt"
	"math/bits"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/internal/answertext"
)

// Topic is that of each statement about the table in answer.txt.
const Topic = "table"

// maxNodes is the most nodes of which a table has every subset.
const maxNodes = 4

// A Plan has the rows of a table, and the settings in which they are searched. Without a patch it has no rows.
type Plan struct {
	Nodes    []string // the titles of the components that can have the patch in some case
	Sets     []Row    // from no patched node to all
	Versions []Row    // the alternatives to the patch
	Aside    []Row    // versions that are no such alternative
	Cases    []string // the names of the settings, to follow "with"; the first is "", for the default

	AsideTitle string
	Remark     string   // the author's sentences on which nodes need the patch
	Mistakes   []string // in the statements of answer.txt
	IsDeclared bool     // answer.txt has such a statement, so the report stores the results

	bases []engine.Setup // the unpatched setup of each case
}

// A Row is one choice of versions.
type Row struct {
	Setups    []engine.Setup // by case
	IsPatched []bool         // for a set, by node
	Title     string         // of a version
	Note      string         // the author's clause on it
	Preset    string         // shows what Note says

	key      string // of the version
	versions []engine.Assignment
}

// In returns the row's versions in the settings of an unpatched setup. It leaves out each component that has no
// choice there. ok is false if the model rules the others out.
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
	base, _ := compare.WithRole(s.Default(), engine.SetupShipped)
	p.Cases, p.bases = []string{""}, []engine.Setup{base}
	statements := slices.DeleteFunc(answertext.Parse(s.Answer), func(s answertext.Statement) bool { return s.Topic != Topic })
	p.IsDeclared = len(statements) > 0
	p.declareEach(statements, p.declareCase)
	p.addSets(patched)
	p.addVersions()
	p.declareEach(statements, p.declareWords)
	return p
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

// addSets adds a row for each subset of the nodes, the smallest first. Of many nodes it takes none, each alone,
// all but one, and all.
func (p *Plan) addSets(patched engine.Setup) {
	var patches []engine.Assignment
	for _, base := range p.bases {
		for _, a := range compare.Versions(patched, base) {
			if !base.Is(a.Key, a.Choice) && !slices.Contains(patches, a) {
				s := base.Scenario()
				patches, p.Nodes = append(patches, a), append(p.Nodes, s.TitleOf(switchOf(s, a).Component))
			}
		}
	}
	if patches == nil {
		return
	}
	all := uint(1)<<len(patches) - 1
	masks := []uint{0, all}
	for i := range patches {
		masks = append(masks, 1<<i, all&^(1<<i))
	}
	for mask := uint(0); len(patches) <= maxNodes && mask < all; mask++ {
		masks = append(masks, mask)
	}
	slices.Sort(masks)
	masks = slices.Compact(masks)
	slices.SortStableFunc(masks, func(a, b uint) int { return bits.OnesCount(a) - bits.OnesCount(b) })
	for _, mask := range masks {
		r := Row{IsPatched: make([]bool, len(patches))}
		for i, patch := range patches {
			if r.IsPatched[i] = mask>>i&1 == 1; r.IsPatched[i] {
				r.versions = append(r.versions, patch)
			}
		}
		p.addRow(&p.Sets, r)
	}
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

func (p *Plan) declareEach(statements []answertext.Statement, declare func(answertext.Statement) error) {
	for _, s := range statements {
		if err := declare(s); err != nil {
			p.Mistakes = append(p.Mistakes, fmt.Sprintf("answer.txt, “%s: %s”: %v", Topic, s.Says, err))
		}
	}
}

// declareCase applies a statement if it is about settings.
func (p *Plan) declareCase(s answertext.Statement) error {
	var set []engine.Assignment
	for word := range strings.FieldsSeq(s.Value("settings")) {
		key, choice, _ := strings.Cut(word, "=")
		set = append(set, engine.Assignment{Key: key, Choice: choice})
	}
	base, err := p.bases[0].With(set...)
	if set != nil && err == nil {
		p.Cases, p.bases = append(p.Cases, s.Says), append(p.bases, base)
	}
	return err
}

// declareWords applies any other statement.
func (p *Plan) declareWords(s answertext.Statement) error {
	switch {
	case s.Value("settings") != "":
	case s.Value("aside") != "":
		p.AsideTitle = s.Says
		return p.eachVersion(s.Value("aside"), func(i int) {
			p.Aside = append(p.Aside, p.Versions[i])
			p.Versions = slices.Delete(p.Versions, i, i+1)
		})
	case s.Value("version") != "":
		preset := s.Value("preset")
		if _, _, err := p.bases[0].Scenario().Preset(preset); preset != "" && err != nil {
			return err
		}
		return p.eachVersion(s.Value("version"), func(i int) { p.Versions[i].Note, p.Versions[i].Preset = s.Says, preset })
	case len(s.Lines) > 0:
		return fmt.Errorf("%q is none of settings, aside and version with its value", s.Lines[0])
	default:
		p.Remark = s.Says
	}
	return nil
}

// eachVersion calls visit with the index in p.Versions of each version that has one of the keys.
func (p *Plan) eachVersion(keys string, visit func(int)) error {
	for key := range strings.FieldsSeq(keys) {
		i := slices.IndexFunc(p.Versions, func(r Row) bool { return r.key == key })
		if i < 0 {
			return fmt.Errorf("no other version is called %s", engine.Quote(key))
		}
		visit(i)
	}
	return nil
}

// Patched returns the row in which all nodes have the patch. The plan must have rows.
func (p Plan) Patched() Row { return p.Sets[len(p.Sets)-1] }

// Rows returns all rows.
func (p Plan) Rows() []Row { return slices.Concat(p.Sets, p.Versions, p.Aside) }

// RowOf returns the last row that has the versions of a setup, whatever its settings are. If those add a node, a
// row of all nodes does not stand for a setup that leaves it out.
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

// Setups returns each setup that the table searches.
func (p Plan) Setups() (all []engine.Setup) {
	for _, row := range p.Rows() {
		for _, setup := range row.Setups {
			if !slices.Contains(all, setup) {
				all = append(all, setup)
			}
		}
	}
	return all
}

package checkplan

import (
	"slices"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/patchspec"
	"interleave/engine/sentences"
)

// A Column is one fix. Its Row has the versions and the title, but no setups.
type Column struct {
	Row
	// FollowUp is the statement that declares a further change on top of the patch. It is zero for other columns.
	FollowUp patchspec.Statement
}

// IsFollowUp reports whether the column has the patch and a further change.
func (c Column) IsFollowUp() bool { return c.FollowUp.Topic != "" }

// HasChoice reports whether the column sets some switch to one of the given keys.
func (c Column) HasChoice(keys []string) bool {
	return slices.ContainsFunc(c.versions, func(a engine.Assignment) bool { return slices.Contains(keys, a.Choice) })
}

// On is like [Row.In], but gives the fix only to some components. If nodes is nil, all get it.
func (c Column) On(base engine.Setup, nodes []string) (setup engine.Setup, ok bool) {
	if nodes != nil {
		isLeftOut := func(a engine.Assignment) bool { return !slices.Contains(nodes, switchOf(base.Scenario(), a).Component) }
		c.versions = slices.DeleteFunc(slices.Clone(c.versions), isLeftOut)
	}
	return c.In(base)
}

// addColumns adds the columns of the grid. A version that is a follow-up gets no second column.
func (p *Plan) addColumns(patched engine.Setup, statements []patchspec.Statement) {
	unpatched := p.bases[0]
	p.Grid.Columns = []Column{{Row: everywhere(unpatched, unpatched)}, {Row: everywhere(patched, patched)}}
	for _, statement := range statements {
		if column, ok := newFollowUpColumn(patched, statement); ok {
			p.addColumn(column)
		}
	}
	for _, row := range p.Versions {
		row.Setups = nil
		p.addColumn(Column{Row: row})
	}
}

func (p *Plan) addColumn(column Column) {
	own, isAllowed := column.In(p.bases[0])
	isSame := func(other Column) bool {
		setup, _ := other.In(p.bases[0])
		return setup == own
	}
	if isAllowed && !slices.ContainsFunc(p.Grid.Columns, isSame) {
		p.Grid.Columns = append(p.Grid.Columns, column)
	}
}

// newFollowUpColumn returns the column of a follow-up. ok is false for another statement, and for a follow-up with a
// mistake, which Check shows.
func newFollowUpColumn(patched engine.Setup, statement patchspec.Statement) (column Column, ok bool) {
	if statement.Topic != patchspec.FollowUp {
		return column, false
	}
	s := patched.Scenario()
	before, _, err := s.Preset(statement.Value("preset"))
	if err != nil {
		return column, false
	}
	after, err := before.Read(statement.Value("set"))
	if err != nil {
		return column, false
	}
	column = Column{Row: everywhere(after, before), FollowUp: statement}
	if setup, isAllowed := column.In(s.Default()); isAllowed {
		column.Title = sentences.FixName(setup)
	}
	return column, true
}

// everywhere returns the row with the versions of a setup, and with the other switches in which it differs from
// before. Nodes that only other settings add get them too.
func everywhere(setup, before engine.Setup) (r Row) {
	s := setup.Scenario()
	unpatched, _ := compare.WithRole(setup, engine.SetupUnpatched)
	for _, sw := range s.Switches {
		isAbsent := sw.Absent != nil && sw.Absent(setup) != ""
		isChanged := setup.Get(sw.Key) != before.Get(sw.Key)
		if isAbsent || !sw.Version && !isChanged {
			continue
		}
		choice := setup.Chosen(sw)
		r.versions = append(r.versions, engine.Assignment{Key: sw.Key, Choice: choice.Key})
		if sw.Version && r.key == "" && (setup == unpatched || !unpatched.Is(sw.Key, choice.Key)) {
			r.key = choice.Key
			r.Title = choice.Title
		}
		r.extendToAbsentNodes(setup, sw)
	}
	return r
}

// extendToAbsentNodes gives the choice of a switch to each node that the setup lacks, unless that node has one already.
func (r *Row) extendToAbsentNodes(setup engine.Setup, like engine.Switch) {
	choice := setup.Get(like.Key)
	for _, sw := range setup.Scenario().Switches {
		isAbsent := sw.Absent != nil && sw.Absent(setup) != ""
		isAlike := sw.Version == like.Version && (sw.Version || sw.Title == like.Title)
		isOffered := slices.ContainsFunc(sw.Choices, func(o engine.Option) bool { return o.Key == choice })
		isAssigned := slices.ContainsFunc(r.versions, func(a engine.Assignment) bool { return a.Key == sw.Key })
		if isAbsent && isAlike && isOffered && !isAssigned {
			r.versions = append(r.versions, engine.Assignment{Key: sw.Key, Choice: choice})
		}
	}
}

package rollout

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/internal/answertext"
)

// followUpTopic is the topic of the statements in answer.txt that add a change to the patch.
const followUpTopic = "follow-up"

// A Column is one fix, on every node. Its Row has the versions and the title, but no setups.
type Column struct {
	Row
	Subtitle   string // the author's words for a follow-up
	IsFollowUp bool   // it has the patch, and is compared with the patch instead of the unpatched version
}

// HasVersion reports whether the column's nodes run one of the versions with the given keys.
func (c Column) HasVersion(keys []string) bool { return slices.Contains(keys, c.key) }

// addColumns adds the columns of the grid. A version that is a follow-up gets no second column.
func (p *Plan) addColumns(patched engine.Setup, statements []answertext.Statement) {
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
// mistake, which the Report shows.
func newFollowUpColumn(patched engine.Setup, statement answertext.Statement) (column Column, ok bool) {
	if statement.Topic != followUpTopic {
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
	column = Column{Row: everywhere(after, before), Subtitle: statement.Value("headline"), IsFollowUp: true}
	column.Title = cmp.Or(nameChanges(after, before), column.Title)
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
		choice := chosen(setup, sw)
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

// nameChanges joins the titles of the switches' choices in which two setups differ. Other pages use the same titles.
func nameChanges(after, before engine.Setup) string {
	var titles []string
	for _, sw := range after.Scenario().Switches {
		title := chosen(after, sw).Title
		if after.Get(sw.Key) != before.Get(sw.Key) && !slices.Contains(titles, title) {
			titles = append(titles, title)
		}
	}
	return strings.Join(titles, " + ")
}

func chosen(setup engine.Setup, sw engine.Switch) engine.Option {
	key := setup.Get(sw.Key)
	return sw.Choices[slices.IndexFunc(sw.Choices, func(o engine.Option) bool { return o.Key == key })]
}

package checkplan

import (
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/patchspec"
)

// A Grid is the plan of Check's grid, which has a column for each fix and a row for each failure. A cell runs the
// searches of its row with the versions of its column. Package patch judges the cells.
type Grid struct {
	// Columns begins with the unpatched version and the patch. The follow-ups come next, and then the other fixes.
	Columns []Column
	// Failures begins with the ticket's bug. It ends with the further properties that are searched in the same settings.
	Failures []Failure
	Notes    []Note

	searches []CellSearch // the result of Searches
}

// The places of the first two columns.
const (
	UnpatchedColumn = iota
	PatchColumn
)

// A Note is a sentence of the author about some cells, rows or columns.
type Note struct {
	Says     string
	Versions []string // the keys of the columns' choices; nil if the note is about whole rows
	Presets  []string // of the rows; a preset without a row only shows what the note says
}

// A CellSearch is a search that some cell needs.
type CellSearch struct {
	Setup      engine.Setup
	Properties []string
}

// IsLeftOpen reports whether the answers of a search leave one of the properties unknown.
func (c CellSearch) IsLeftOpen(answers []explore.PropertyResult) bool {
	return slices.ContainsFunc(answers, func(a explore.PropertyResult) bool {
		return a.Verdict == engine.Unknown && slices.Contains(c.Properties, a.Name)
	})
}

// Searches returns each setup that a cell searches, once.
func (g Grid) Searches() []CellSearch { return slices.Clone(g.searches) }

func (g Grid) listSearches() (all []CellSearch) {
	for _, failure := range g.Failures {
		for _, search := range failure.Searches {
			for _, column := range g.Columns {
				setup, isAllowed := column.On(search.Base, failure.Nodes)
				if !isAllowed {
					continue
				}
				i := slices.IndexFunc(all, func(known CellSearch) bool { return known.Setup == setup })
				if i < 0 {
					i = len(all)
					all = append(all, CellSearch{Setup: setup})
				}
				all[i].Properties = append(all[i].Properties, search.Property)
			}
		}
	}
	return all
}

// Statements returns those of a report's answer.txt, and one for each known limitation that the file omits.
func Statements(s *engine.Scenario) []patchspec.Statement {
	all := patchspec.Parse(s.AnswerText)
	for _, preset := range s.Presets {
		listsPreset := func(st patchspec.Statement) bool { return st.IsAboutFailure() && st.Value("preset") == preset.Name }
		if !preset.IsLimit() || slices.ContainsFunc(all, listsPreset) {
			continue
		}
		limit := patchspec.Statement{Topic: patchspec.Leaves, Says: preset.Title, Lines: []string{"preset " + preset.Name}, IsImplied: true}
		if preset.Tag() != "" {
			limit.Topic = patchspec.Finds
		}
		all = append(all, limit)
	}
	return all
}

package patch

import (
	"cmp"
	"slices"

	"interleave/engine/explore/checkplan"
)

// A ColumnNote is a sentence of the author about a fix.
type ColumnNote struct {
	Says   string
	Preset string // shows what it says; may be empty
}

// addNotes gives each note of the author to its cells, its rows, or else its columns.
func (g Grid) addNotes(declared []checkplan.Note) {
	for _, note := range declared {
		isAboutRow := false
		for r := range g.Rows {
			row := &g.Rows[r]
			if !slices.ContainsFunc(note.Presets, func(preset string) bool { return slices.Contains(row.Presets(), preset) }) {
				continue
			}
			isAboutRow = true
			if note.Versions == nil {
				row.Notes = append(row.Notes, note.Says)
			}
			for i, column := range g.Columns {
				if column.HasChoice(note.Versions) {
					row.Cells[i].Notes = append(row.Cells[i].Notes, note.Says)
				}
			}
		}
		for i, column := range g.Columns {
			if !isAboutRow && column.HasChoice(note.Versions) {
				g.Columns[i].Notes = append(column.Notes, ColumnNote{Says: note.Says, Preset: cmp.Or(note.Presets...)})
			}
		}
	}
}

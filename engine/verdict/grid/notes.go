package grid

import (
	"slices"

	"interleave/engine/explore/rollout"
)

// A Note is a sentence of the author under the grid. Its number is its index plus one.
type Note struct {
	Says   string
	Preset string // shows what a note on a column says; may be empty
}

// addNotes numbers the notes in the order in which a reader meets them, and marks the titles and cells.
func (g *Grid) addNotes(declared []rollout.Note) {
	g.ColumnNotes = make([][]int, len(g.Columns))
	for i, column := range g.Columns {
		for _, note := range declared {
			isAboutRow := func(row Row) bool { return row.hasPresetOf(note) }
			if column.HasVersion(note.Versions) && !slices.ContainsFunc(g.Rows, isAboutRow) {
				g.ColumnNotes[i] = append(g.ColumnNotes[i], g.number(note, true))
			}
		}
	}
	for r := range g.Rows {
		row := &g.Rows[r]
		own := slices.DeleteFunc(slices.Clone(declared), func(note rollout.Note) bool { return !row.hasPresetOf(note) })
		for _, note := range own {
			if note.Versions == nil {
				row.Notes = append(row.Notes, g.number(note, false))
			}
		}
		for i, column := range g.Columns {
			for _, note := range own {
				if column.HasVersion(note.Versions) {
					row.Cells[i].Notes = append(row.Cells[i].Notes, g.number(note, false))
				}
			}
		}
	}
}

func (r Row) hasPresetOf(note rollout.Note) bool {
	return slices.ContainsFunc(note.Presets, func(preset string) bool { return slices.Contains(r.Presets, preset) })
}

// number returns the number of a note, and adds the note if it is new. Equal texts share a number.
func (g *Grid) number(declared rollout.Note, isAboutColumn bool) int {
	if i := slices.IndexFunc(g.Notes, func(n Note) bool { return n.Says == declared.Says }); i >= 0 {
		return i + 1
	}
	note := Note{Says: declared.Says}
	if isAboutColumn && declared.Presets != nil {
		note.Preset = declared.Presets[0]
	}
	g.Notes = append(g.Notes, note)
	return len(g.Notes)
}

package stage_test

import (
	"strings"
	"testing"

	"interleave/engine/scene"
	"interleave/engine/stage"
)

// TestPropertyTableStandsInForRows covers a trace that has too many processes for rows.
func TestPropertyTableStandsInForRows(t *testing.T) {
	for _, rows := range [][]scene.AlignedColumn{nil, {{Variable: "log"}}} {
		drawing := scene.Scene{Nodes: []scene.Node{{Key: "a"}}, Comparison: &scene.Comparison{IsOfProperty: true}, Aligned: rows}
		markup := render(t, stage.Sample(drawing, drawing, "").Render(stage.Options{OmitsEdits: true}))
		if got := strings.Contains(markup, "read by the property"); got != (rows == nil) {
			t.Errorf("with %d aligned columns, the table is drawn: %t", len(rows), got)
		}
	}
}

func TestTableCountsTheNodesThatItOmits(t *testing.T) {
	for omitted, want := range map[int][]string{0: {"in all processes"}, 3: {"in 2 of 5 processes", "3 nodes not shown"}} {
		drawing := scene.Scene{Nodes: []scene.Node{{Key: "a"}}, Comparison: &scene.Comparison{Processes: []string{"a", "b"}, Omitted: omitted}}
		markup := render(t, stage.Sample(drawing, drawing, "").Render(stage.Options{OmitsEdits: true}))
		for _, words := range want {
			if !strings.Contains(markup, words) {
				t.Errorf("a table that omits %d nodes lacks %q", omitted, words)
			}
		}
	}
}

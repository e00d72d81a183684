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

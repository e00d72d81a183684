package diagram_test

import (
	"strings"
	"testing"

	"interleave/engine/render/diagram"
	"interleave/engine/scene"
	"interleave/engine/scene/nested"
)

// TestPropertyTableStandsInForRows covers a trace that has too many processes for rows.
func TestPropertyTableStandsInForRows(t *testing.T) {
	for _, rows := range [][]nested.AlignedColumn{nil, {{Variable: "log"}}} {
		drawing := scene.Scene{Nodes: []scene.Node{{Key: "a"}}, Comparison: func() *nested.Comparison { return &nested.Comparison{IsOfProperty: true} }, Aligned: rows}
		markup := render(t, diagram.Sample(drawing, drawing, "").Render(diagram.Options{OmitsEdits: true}))
		if got := strings.Contains(markup, "read by the property"); got != (rows == nil) {
			t.Errorf("with %d aligned columns, the table is drawn: %t, want %t", len(rows), got, rows == nil)
		}
	}
}

func TestTableNamesTheNodesThatItOmits(t *testing.T) {
	for omitted, want := range map[string][]string{
		"":        {"in all processes"},
		"c":       {"in 2 of 3 processes", "Not shown: c<"},
		"c d e":   {"in 2 of 5 processes", "Not shown: c, d and e"},
		"c d e f": {"in 2 of 6 processes", "Not shown: c, d and 2 more"},
	} {
		comparison := &nested.Comparison{Processes: []string{"a", "b"}, Omitted: strings.Fields(omitted)}
		drawing := scene.Scene{Nodes: []scene.Node{{Key: "a"}}, Comparison: func() *nested.Comparison { return comparison }}
		markup := render(t, diagram.Sample(drawing, drawing, "").Render(diagram.Options{OmitsEdits: true}))
		for _, words := range want {
			if !strings.Contains(markup, words) {
				t.Errorf("a table that omits %q lacks %q", omitted, words)
			}
		}
	}
}

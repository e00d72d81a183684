package diagram_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/render/diagram"
)

func TestShapes(t *testing.T) {
	for _, c := range []struct {
		link  string
		role  engine.SetupRole
		step  int
		class string
		want  []string
	}{
		{"hdds-16810?p=report", "", 12, "hole", []string{"d2/chunks-on-disk", "d3/chunks-on-disk"}},
		{"hdds-16810?p=report", "", 0, "hole", nil},
		{"hdds-16832?p=report", engine.SetupPatched, 57, "cover", []string{"a/raft-log"}},
		{"hdds-16832?p=report", "", end, "cover", nil},
		{"hdds-17579?p=report", "", 23, "uncommitted", []string{"om1/raft-log"}},
	} {
		drawn, _ := annotated(t, c.link, c.role, c.step)
		if got := marked(render(t, drawn.Render(diagram.Options{})), c.class); !slices.Equal(got, c.want) {
			t.Errorf("%s %s at %d has %q in %q, want %q", c.link, c.role, c.step, c.class, got, c.want)
		}
	}
}

// TestShapesGiveNoAnswerAway hides a value at the end of an arrow, and one under a cover.
func TestShapesGiveNoAnswerAway(t *testing.T) {
	for _, c := range []struct {
		link, hidden, shape string
		step                int
	}{
		{"hdds-16810?p=report", "d3/container/bcsid", `"item-link downward arrives"`, 12},
		{"hdds-16832?p=patched", "a/last", "checkpoint from om2", 53},
	} {
		drawn, _ := annotated(t, c.link, "", c.step)
		for _, hides := range []bool{false, true} {
			markup := render(t, drawn.Render(diagram.Options{Hide: func(key string) bool { return hides && key == c.hidden }}))
			if strings.Contains(markup, c.shape) == hides {
				t.Errorf("%s: %s is hidden: %t, and %s is drawn: %t, want %t", c.link, c.hidden, hides, c.shape, hides, !hides)
			}
		}
	}
}

package enginetest

import (
	"strings"
	"testing"

	"interleave/engine/scene"
)

func TestLayoutChangeNamesItsPlace(t *testing.T) {
	layout := func(places ...scene.Place) []layoutPart {
		return layoutOf(scene.Scene{Nodes: []scene.Node{{Key: "n1", Places: places}}})
	}
	term, log, longer := scene.Place{Title: "Term"}, scene.Place{Title: "Log"}, scene.Place{Title: "Log", Items: make([]scene.Item, 2)}
	for want, after := range map[string][]layoutPart{
		`"Log" of n1 has gone`:      layout(term),
		`"Vote" of n1 has appeared`: layout(term, scene.Place{Title: "Vote"}, log),
		`"Log" of n1 had (slots 0`:  layout(term, longer),
		"another order":             layout(log, term),
	} {
		if got := describeLayoutChange(layout(term, log), after); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

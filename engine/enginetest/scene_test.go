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
	term := scene.Place{Title: "Term"}
	log := scene.Place{Title: "Log"}
	longer := scene.Place{Title: "Log", Items: make([]scene.Item, 2)}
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

func TestSubjectMustBeDrawn(t *testing.T) {
	drawing := scene.Scene{Nodes: []scene.Node{{Key: "n1", Places: []scene.Place{{
		Cells: []string{"n1/log"},
		Items: []scene.Item{{Cells: []string{"n1/log/1", "n1/term"}}},
		Marks: []scene.Mark{{Cells: []string{"n1/commit"}}},
	}}}}}
	for subject, isValid := range map[string]bool{
		"": true, "n1": true, "n1/log": true, "n1/log/1": true, "n1/commit": true,
		"n2": false, "n1/log/2": false, "n1/term": false,
	} {
		if err := checkDrawn(drawing, "Subject", subject); (err == nil) != isValid {
			t.Errorf("subject %q: got the error %v, want it to be valid: %v", subject, err, isValid)
		}
	}
}

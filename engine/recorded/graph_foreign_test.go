package recorded_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"interleave/engine/recorded"
)

// pointedOut returns the names of the side files in the refusal of some files.
func pointedOut(t *testing.T, files ...recorded.File) (names []string) {
	t.Helper()
	_, err := recorded.Open(files)
	var side interface{ SideFiles() []int }
	if errors.As(err, &side) {
		for _, i := range side.SideFiles() {
			names = append(names, files[i].Name)
		}
	}
	return names
}

func TestDrawingIsLeftOut(t *testing.T) {
	for name, content := range map[string]string{
		"a sketch":           "digraph design {\n  button -> heater;\n  sensor -> heater [label=\"cuts\"];\n}\n",
		"a sketch in a line": `digraph { a -> b [label="cuts"]; }`,
		"quoted names":       "digraph G {\n\"the button\" -> \"the heater\";\n}\n",
		"records":            "strict digraph G {\nnode [shape=record];\na -> b;\n}\n",
		"action coverage":    string(file(t, "misread/action-coverage.dot").Content),
	} {
		drawing := recorded.File{Name: "design.dot", Content: []byte(content)}
		if got := pointedOut(t, drawing, file(t, "token.out")); !slices.Equal(got, []string{drawing.Name}) {
			t.Errorf("%s: beside a trace, %q are left out, want the drawing", name, got)
		}
		if _, err := recorded.Open([]recorded.File{drawing}); err == nil || !strings.HasPrefix(err.Error(), "this graph has no states") {
			t.Errorf("%s: alone it gets %v, want a refusal as a graph without states", name, err)
		}
	}
	if got := pointedOut(t, file(t, "forms/dumped-trace.dot"), file(t, "token.out")); len(got) != 1 {
		t.Errorf("%q are left out, want the picture of -dumpTrace dot", got)
	}
	damaged := recorded.File{Name: "MC.dot", Content: []byte("strict digraph DiskGraph {\n")}
	if got := pointedOut(t, damaged, file(t, "token.out")); got != nil {
		t.Errorf("%q are left out, want a refusal of TLC's damaged graph", got)
	}
}

func TestGraphsOfTwoModelsAreNoVersions(t *testing.T) {
	clock := file(t, "oven/Clock.dot")
	for name, files := range map[string][]recorded.File{
		"no variable in common":  {file(t, "commit-shipped.dot"), file(t, "token.dot")},
		"only a name such as pc": {labelledOven(t), edited(t, "oven/Clock.dot", "hour", "heat")},
	} {
		if _, err := recorded.Open(files); err == nil || !strings.Contains(err.Error(), files[1].Name) {
			t.Errorf("%s: got %v, want a refusal that names %s", name, err, files[1].Name)
		}
		s, err := recorded.OpenStored(t.Context(), recorded.Hash(files), files)
		if err != nil {
			t.Fatalf("%s: the stored graphs do not open: %v", name, err)
		}
		if got := len(s.Switches[0].Choices); got != 2 {
			t.Errorf("%s: %d stored graphs open, want 2", name, got)
		}
		checkWarnings(t, s, "different models")
	}
	if got := pointedOut(t, file(t, "oven/MC.out"), clock, labelledOven(t)); !slices.Equal(got, []string{clock.Name}) {
		t.Errorf("beside a trace and its own graph, %q are left out, want %s", got, clock.Name)
	}
	renamed := edited(t, "oven/Model_1.dot", "door", "lid", `label="",color="2"`, `label="Heat",color="2"`)
	if s := mustOpen(t, labelledOven(t), renamed); len(s.Switches) != 1 {
		t.Errorf("a version with a renamed variable has the switches %v, want one for the version", s.Switches)
	}
}

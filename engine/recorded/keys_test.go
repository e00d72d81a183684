package recorded_test

import (
	"slices"
	"testing"

	"interleave/engine"
)

func TestKeysAreUnique(t *testing.T) {
	for name, c := range map[string]struct {
		text          string
		cells, titles []string
		actors        []string
	}{
		"processes that differ in a space": {
			`{"vars": ["pc"], "states": [{"pc": {"a b": 0, "a-b": 0}}, {"pc": {"a b": 0, "a-b": 1}}]}`,
			[]string{"a-b/pc", "a-b-(2)/pc"}, []string{"a b", "a-b"}, []string{"a-b-(2)"},
		},
		"variables that differ in a slash": {
			`{"vars": ["t-1", "t/1"], "states": [{"t-1": 0, "t/1": 0}, {"t-1": 0, "t/1": 1}]}`,
			[]string{"shared/t-1", "shared/t-1-(2)"}, []string{"variables"}, []string{"shared"},
		},
		"a process called shared": {
			"State 1: <Init>\n/\\ pc = [shared |-> 0, own |-> 0]\n/\\ clock = 0\n\nState 2: <Take>\n/\\ pc = [shared |-> 1, own |-> 0]\n/\\ clock = 0\n\n" +
				"State 3: <Tick>\n/\\ pc = [shared |-> 1, own |-> 0]\n/\\ clock = 1\n\n",
			[]string{"own/pc", "shared-(2)/pc", "shared/clock"}, []string{"global variables", "own", "shared"}, []string{"shared-(2)", "shared"},
		},
		"a log of a process called shared": {
			`{"node": "shared", "event": "x", "n": 1}` + "\n" + `{"node": "b", "event": "y", "n": 2}`,
			[]string{"b/n", "shared-(2)/n"}, []string{"b", "shared"}, []string{"shared-(2)", "b"},
		},
	} {
		s := openText(t, c.text)
		run := engine.Replay(s.Default().Machine(), s.Run)
		var cells, titles, actors []string
		for _, v := range run.View(run.Len()).Values() {
			cells = append(cells, v.Key)
		}
		drawn, _ := run.Scene(run.Len())
		for _, node := range drawn.Nodes {
			titles = append(titles, node.Title)
			if node.Title != "variables" && s.TitleOf(node.Key) != node.Title {
				t.Errorf("%s: TitleOf(%q) = %q, want %q", name, node.Key, s.TitleOf(node.Key), node.Title)
			}
		}
		for n := range run.Len() {
			actors = append(actors, run.Event(n+1).Component)
		}
		slices.Sort(cells)
		slices.Sort(titles)
		if want := slices.Sorted(slices.Values(c.cells)); !slices.Equal(cells, want) {
			t.Errorf("%s: the cells are %q, want %q", name, cells, want)
		}
		if !slices.Equal(titles, c.titles) {
			t.Errorf("%s: the nodes are %q, want %q", name, titles, c.titles)
		}
		if !slices.Equal(actors, c.actors) {
			t.Errorf("%s: the actors are %q, want %q", name, actors, c.actors)
		}
	}
}

package recorded_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine/scene/nested"
	"interleave/engine/teach/notes"
)

func TestTableWithTwoKeysHoldsNoMessages(t *testing.T) {
	run := replayed(opened(t, "misread/table-as-messages.out"))
	if got := flights(run); got != "" {
		t.Errorf("the run has the messages %q, want none", got)
	}
	const wantNodes = "e1(used journal up) e2(used journal up) j1(count phase) j2(count phase)"
	if got := outline(sceneAt(t, run, 1)); got != wantNodes {
		t.Errorf("the nodes are %s, want %s", got, wantNodes)
	}
	const empty, filled = "t = (a :> (a :> <<>> @@ b :> <<>>) @@ b :> (a :> <<>> @@ b :> <<>>))", `t = (a :> (a :> <<>> @@ b :> <<[op |-> "put"]>>) @@ b :> (a :> <<>> @@ b :> <<>>))`
	for input, want := range map[string]string{
		tlcTrace(": "+empty, "Add(a): "+filled):                    "",
		tlcTrace(": "+empty, "Add(a): "+filled, "Take(b): "+empty): "a>b put 1-2",
	} {
		if got := flights(replayed(openText(t, input))); got != want {
			t.Errorf("got the messages %q, want %q in\n%s", got, want, input)
		}
	}
}

func TestOldNotesKeepTheirPlaces(t *testing.T) {
	for _, c := range []struct{ input, node, variable, want string }{
		{"misread/two-kinds.out", "shared", "disk", "d1/disk d2/disk d3/disk"},
		{"misread/two-kinds.out", "d2", "disk", "d2/disk"},
		{"misread/table-as-messages.out", "j1", "journal", "e1/journal e2/journal"},
	} {
		note := notes.Note{Places: []notes.Place{{Node: c.node, Title: c.variable}}}
		places := note.PlacesIn(sceneAt(t, replayed(opened(t, c.input)), 1))
		if got := repeat(len(places), " ", func(i int) string { return places[i].Node + "/" + places[i].Key }); got != c.want {
			t.Errorf("%s/%s leads to %q, want %q", c.node, c.variable, got, c.want)
		}
	}
}

func TestGraphWithoutLabelsTakesNamesFromVariable(t *testing.T) {
	m := opened(t, "misread/graph-without-labels.dot").Default().Machine()
	var got []string
	for _, c := range m.Choices(m.Start()) {
		got = append(got, c.Event.Code, c.Words.Sentence, c.Event.Brief)
	}
	want := []string{"s1", "light", "change lamp_in_the_hall_is_lit", "s2", "unlock", "change door_to_the_yard_is_open"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestIntervalIsASet(t *testing.T) {
	s := opened(t, "misread/interval.out")
	run := replayed(s)
	if len(run.Changes(1)) != 1 || len(run.Details(1)) != 1 || len(sceneAt(t, run, 1).Edits) != 1 {
		t.Errorf("only turn changes, but got %v, %v and %v", run.Changes(1), run.Details(1), sceneAt(t, run, 1).Edits)
	}
	if tree := sceneAt(t, run, 0).Node("shared").Place("free").Tree; tree.Layout != nested.Group || len(tree.Members) != 3 {
		t.Errorf("1..3 is drawn as %+v, want a group of 3 members", tree)
	}
	if itf := exported(t, "itf", s); strings.Count(itf, "#set") != 2 {
		t.Errorf("want two sets in %s", itf)
	}
	if got := run.View(0).Digest(); got != "3ab7" {
		t.Errorf("the digest is %s, want 3ab7 as in release 0.7", got)
	}
	growing := tlcTrace(
		": x = [a |-> -1..1, b |-> 1..0, c |-> 1..9999999]",
		"Next: x = [a |-> -1..2, b |-> {}, c |-> 1..9999999]",
	)
	run = replayed(openText(t, growing))
	if got := run.Details(1); len(got) != 1 || got[0].Before != "" || got[0].After != "2" {
		t.Errorf("the details are %v, want only that 2 is added", got)
	}
}

func TestArrayOnOneLineCountsEntries(t *testing.T) {
	const tick = `{"node":"a","event":"tick"}`
	for input, want := range map[string]string{
		"misread/one-line.json":                   "entries 3 and 5",
		"[" + tick + ", 7, " + tick + "]\n":       "(entry 2)",
		"[\n" + tick + ",\n7,\n" + tick + "\n]\n": "(line 3)",
	} {
		if got := strings.Join(openInput(t, input).Warnings, " "); !strings.Contains(got, want) {
			t.Errorf("%s: want %q in %q", input, want, got)
		}
	}
}

package recorded_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/recorded"
	"interleave/engine/traceinfo"
)

// edited returns a test file in which each old text is replaced by the new one that follows it.
func edited(t *testing.T, name string, oldAndNew ...string) recorded.File {
	t.Helper()
	f := file(t, name)
	f.Content = []byte(strings.NewReplacer(oldAndNew...).Replace(string(f.Content)))
	return f
}

// labelledOven returns the oven's graph with the names of its actions.
func labelledOven(t *testing.T) recorded.File {
	t.Helper()
	return edited(t, "oven/Model_1.dot", `label="",color="2"`, `label="Heat",color="2"`, `label="",color="3"`, `label="OpenDoor",color="3"`)
}

func TestTraceBesideAGraphWithoutItsVariables(t *testing.T) {
	oven := file(t, "oven/MC.out")
	clock := file(t, "oven/Clock.dot")
	alias := edited(t, "oven/MC.out", "heat =", "degrees =", "door =", "lid =")
	// The first edge called Heat leads to a state in which the door cannot be opened.
	forked := edited(t, "oven/Model_1.dot",
		`100 -> 101 [label=""`, `100 -> 101 [label="Heat"`,
		`100 -> 102 [label=""`, `100 -> 102 [label="Heat"`,
		`101 -> 103 [label=""`, "101 -> 100 [label=\"OpenDoor\",color=\"3\",fontcolor=\"3\"];\n102 -> 103 [label=\"Cool\"",
	)
	type files = []recorded.File
	type result struct {
		Origin   traceinfo.Origin
		HasDoubt bool // a notice outside JSON says that the graph may be of another model
	}
	alone := result{Origin: traceinfo.OriginTrace}
	doubted := result{Origin: traceinfo.OriginGraph, HasDoubt: true}
	trusted := result{Origin: traceinfo.OriginGraph}
	for _, c := range []struct {
		name  string
		files files
		want  result
	}{
		{name: "other actions", files: files{oven, clock}, want: alone},
		{name: "one action in common", files: files{oven, edited(t, "oven/Clock.dot", "Tick", "Heat")}, want: alone},
		{name: "a graph without labels", files: files{oven, edited(t, "oven/Clock.dot", `"Tick"`, `""`)}, want: doubted},
		{name: "a graph that calls each step Next", files: files{oven, edited(t, "oven/Clock.dot", "Tick", "Next")}, want: doubted},
		{name: "a trace that calls each step Next", files: files{edited(t, "oven/MC.out", "<Heat", "<Next", "<OpenDoor", "<Next"), clock}, want: doubted},
		{name: "an ALIAS", files: files{alias, labelledOven(t)}, want: doubted},
		{name: "an ALIAS beside a graph without labels", files: files{alias, file(t, "oven/Model_1.dot")}, want: doubted},
		{name: "an ALIAS whose first name fits two edges", files: files{alias, forked}, want: doubted},
		{name: "an ALIAS that keeps a variable", files: files{edited(t, "oven/MC.out", "door =", "lid ="), labelledOven(t)}, want: trusted},
		{name: "its own graph", files: files{oven, labelledOven(t)}, want: trusted},
		{name: "its own graph after the other one", files: files{oven, clock, labelledOven(t)}, want: trusted},
	} {
		t.Run(c.name, func(t *testing.T) {
			hash := recorded.Hash(c.files)
			s, err := recorded.OpenStored(t.Context(), hash, c.files)
			if err != nil {
				t.Fatalf("the stored files do not reopen: %v", err)
			}
			isDoubt := func(notice string) bool { return strings.Contains(notice, "another model") }
			got := result{traceinfo.Of(s).Origin, slices.ContainsFunc(s.LeavesOut, isDoubt)}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("the scenario differs (-want +got):\n%s", diff)
			}
			if slices.ContainsFunc(s.Warnings, isDoubt) {
				t.Errorf("the warnings are %q, want the doubt outside JSON", s.Warnings)
			}
			if c.want == alone {
				checkWarnings(t, s, "Clock.dot")
			}
			if c.want == trusted && replayed(s).Words(1).Sentence != "Heat" {
				t.Errorf("step 1 is %q, want Heat", replayed(s).Words(1).Sentence)
			}
		})
	}
}

func TestPagesNameEdgesWithoutLabelsAfterTheTrace(t *testing.T) {
	graph := file(t, "oven/Model_1.dot")
	for _, c := range []struct {
		name         string
		trace, graph recorded.File
		want         []string
	}{
		{name: "its own graph", trace: file(t, "oven/MC.out"), graph: graph, want: []string{"Heat", "OpenDoor"}},
		{name: "a step without a name", trace: edited(t, "oven/MC.out", "<Heat", "<Next"), graph: graph, want: []string{"change(heat)", "OpenDoor"}},
		{name: "a group of actions", trace: edited(t, "oven/MC.out", "<Heat", "<MCNextWarm"), graph: graph, want: []string{"change(heat)", "OpenDoor"}},
		{name: "an ALIAS that keeps a variable", trace: edited(t, "oven/MC.out", "door =", "lid ="), graph: graph, want: []string{"Heat", "OpenDoor"}},
		{
			name:  "an ALIAS that leaves a step to a guess",
			trace: edited(t, "oven/MC.out", "door =", "lid ="),
			graph: edited(t, "oven/Model_1.dot", `102 [label="/\\ heat = 0`, `102 [label="/\\ heat = 1`, `103 [label="/\\ heat = 1\n/\\ door = \"open`, `103 [label="/\\ heat = 1\n/\\ door = \"ajar`),
			want:  []string{"change(heat)", "OpenDoor"},
		},
		{
			name:  "a graph that may be of another model",
			trace: file(t, "oven/MC.out"),
			graph: edited(t, "oven/Clock.dot", `"Tick"`, `""`),
			want:  []string{"change(hour)", "change(hour)"},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, err := recorded.Open([]recorded.File{c.trace, c.graph})
			if err != nil {
				t.Fatal(err)
			}
			run := replayed(s)
			var onPages []string
			for n := 1; n <= run.Len(); n++ {
				onPages = append(onPages, run.Words(n).Sentence)
				if got := recorded.ActionGroup(run, n); got != "" {
					t.Errorf("step %d is in the group %q, want none", n, got)
				}
			}
			if diff := cmp.Diff(c.want, onPages); diff != "" {
				t.Errorf("the steps on pages differ (-want +got):\n%s", diff)
			}
		})
	}
}

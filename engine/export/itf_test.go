package export_test

import (
	"encoding/json"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/address"
)

// itfTrace has the parts of an ITF file.
type itfTrace struct {
	Meta   map[string]any `json:"#meta"`
	Vars   []string
	States []map[string]any
	Loop   *int
}

func exportITF(t *testing.T, a address.Address) (trace itfTrace) {
	t.Helper()
	if err := json.Unmarshal([]byte(file(t, "itf", a).Content), &trace); err != nil {
		t.Fatal(err)
	}
	return trace
}

// The reader itf-rs refuses a file with any other value in #meta.
func TestITFMetaHasOnlyStrings(t *testing.T) {
	for _, a := range []address.Address{at(t, "hdds-17458", "p=report&w=patched"), openedRun(t, pingLog("a", "b"))} {
		trace := exportITF(t, a)
		delete(trace.Meta, "varTypes")
		for _, meta := range []map[string]any{trace.Meta, trace.States[1]["#meta"].(map[string]any)} {
			for key, value := range meta {
				if _, isString := value.(string); !isString && key != "index" {
					t.Errorf("%s: #meta has %s = %.40v, want a string", a.Scenario.Issue, key, value)
				}
			}
		}
	}
}

func TestITFKeepsTheTypesOfVariables(t *testing.T) {
	const text = `{"#meta": {"format": "ITF", "varTypes": {"x": "Int", "s": "Set(Str)"}}, "vars": ["x", "s"],
		"states": [{"x": 1, "s": {"#set": []}}, {"x": 2, "s": {"#set": ["a"]}}]}`
	want := map[string]any{"x": "Int", "s": "Set(Str)"}
	if diff := cmp.Diff(any(want), exportITF(t, openedRun(t, text)).Meta["varTypes"]); diff != "" {
		t.Errorf("varTypes (-want +got):\n%s", diff)
	}
}

func TestITFKeepsTheLoop(t *testing.T) {
	const trace = `Error: Temporal property Live was violated.
Error: The following behavior constitutes a counter-example:
State 1: <Initial predicate>
n = 0

State 2: <Next line 4, col 21 to line 4, col 39 of module Count>
n = 1

State 3: <Next line 4, col 21 to line 4, col 39 of module Count>
n = 2

`
	const graph = `strict digraph DiskGraph {
subgraph cluster_graph {
1 [label="n = 0",style = filled]
1 -> 2 [label="Next"];
2 [label="n = 1"];
2 -> 3 [label="Next"];
3 [label="n = 2"];
3 -> 2 [label="Next"];
}
}`
	const stutters = trace + "State 4: Stuttering\n"
	const loops = trace + "Back to state 2: <Next line 4, col 21 to line 4, col 39 of module Count>\n"
	const none = -1
	for _, c := range []struct {
		name  string
		files []string
		steps int
		want  int
	}{
		{name: "stuttering", files: []string{stutters}, steps: 2, want: 2},
		{name: "the beginning of a run that stutters", files: []string{stutters}, steps: 1, want: none},
		{name: "a loop", files: []string{loops}, steps: 3, want: 1},
		{name: "stuttering in a graph", files: []string{stutters, graph}, steps: 2, want: 2},
		{name: "a loop in a graph", files: []string{loops, graph}, steps: 3, want: 1},
		{name: "another run in a graph", files: []string{loops, graph}, steps: 2, want: none},
	} {
		a := openedRun(t, c.files...)
		got := none
		if loop := exportITF(t, address.Of(a.Scenario, a.Setup, a.Schedule[:c.steps])).Loop; loop != nil {
			got = *loop
		}
		if got != c.want {
			t.Errorf("%s: the loop begins at %d, want %d", c.name, got, c.want)
		}
	}
}

// ITF reserves the names that begin with #.
func TestITFKeepsFieldsWithReservedNames(t *testing.T) {
	const log = `{"node": "a", "event": "start", "tags": {"#set": "ops"}, "#meta": 7, "_#meta": 8}
{"node": "b", "event": "stop", "tags": 1}`
	state := exportITF(t, openedRun(t, log)).States[1]
	delete(state, "#meta")
	var want map[string]any
	const wanted = `{"tags": {"a": {"#map": [["#set", "ops"]]}}, "_#meta_2": {"a": {"#bigint": "7"}}, "_#meta": {"a": {"#bigint": "8"}}}`
	if err := json.Unmarshal([]byte(wanted), &want); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, state); diff != "" {
		t.Errorf("state 1 (-want +got):\n%s", diff)
	}
}

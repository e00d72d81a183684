package recorded_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
)

func TestSecondKindOfProcess(t *testing.T) {
	const writers, disks = `(w1 :> [a |-> 0, b |-> 0] @@ w2 :> [a |-> 0, b |-> 0])`, `(d1 :> [e |-> 0, f |-> 0] @@ d2 :> [e |-> 0, f |-> 0])`
	moved := strings.Replace(disks, "e |-> 0", "e |-> 1", 1)
	for _, c := range []struct{ input, want, oldKey string }{
		{input: "misread/two-kinds.out", want: "w1(writer) w2(writer) d1(disk) d2(disk) d3(disk)", oldKey: "shared/disk"},
		{input: tlcTrace(": w = "+writers+"; d = "+disks, "Next: d = "+moved), want: "w1(w) w2(w) d1(d) d2(d)", oldKey: "shared/d"},
		{
			input:  tlcTrace(": d = "+disks+"; w = "+writers, "Put(w1,d1): d = "+moved),
			want:   "d1(d) d2(d) w1(w) w2(w)",
			oldKey: "shared/w",
		},
		{
			input: tlcTrace(
				": s = [w |-> "+writers+", d |-> "+disks+"]",
				"Put(w1,d1): s = [w |-> "+writers+", d |-> "+moved+"]",
			),
			want:   "w1(s.w) w2(s.w) d1(s.d) d2(s.d)",
			oldKey: "shared/s.d",
		},
		{
			// No action names a disk.
			input:  tlcTrace(": w = "+writers+"; d = "+disks, "Put(w1): d = "+moved),
			want:   "w1(w) w2(w) shared(d)",
			oldKey: "shared/d",
		},
	} {
		run := replayed(openInput(t, c.input))
		if got := outline(sceneAt(t, run, 0)); got != c.want {
			t.Errorf("the nodes are %s, want %s", got, c.want)
		}
		if _, ok := run.View(1).Cell(c.oldKey); !ok {
			t.Errorf("with the nodes %s, the old key %s names no cell, want one", c.want, c.oldKey)
		}
	}
	s := opened(t, "misread/two-kinds.out")
	notices := address.Of(s, s.Default(), s.Run).Made(1, "f240").Staleness(replayed(s).View(3))
	if want := "file-4a38ddbaff9e2c8030e0"; s.ID != want {
		t.Errorf("the ID is %s, want %s", s.ID, want)
	}
	got := s.Codes(s.Run)
	if want := "s1.s2.s3"; got != want {
		t.Errorf("the run has the codes %s, want %s", got, want)
	}
	if len(notices) != 1 || !strings.Contains(notices[0], "reading") {
		t.Errorf(`an older link gets %q, want one notice with "reading"`, notices)
	}
}

func TestVariableNamesTheSteps(t *testing.T) {
	got := labels(replayed(opened(t, "misread/step-name.out")))
	if want := "elect append crash"; got != want {
		t.Errorf("step_name gives the steps %q, want %q", got, want)
	}
	for name, want := range map[string]string{"stepName": "b", "step_type": "b", "step": "Next"} { // a step is often the phase of a protocol
		if got := labels(replayed(openText(t, tlcTrace(": "+name+` = "a"`, "Next: "+name+` = "b"`)))); got != want {
			t.Errorf("%s gives %q, want %q", name, got, want)
		}
	}
	const graph = `strict digraph DiskGraph {
1 [label="/\\ n = 0\n/\\ step_name = \"start\"",style = filled]
1 -> 2 [label="Next"];
2 [label="/\\ n = 1\n/\\ step_name = \"elect\""];
2 -> 3 [label="Next"];
3 [label="/\\ n = 2\n/\\ step_name = \"crash\""];
}
`
	s := openText(t, graph)
	none, err := s.Default().With(engine.Assignment{Key: "names", Choice: "none"})
	if err != nil {
		t.Fatal(err)
	}
	for setup, want := range map[engine.Setup]string{s.Default(): "elect crash", none: "Next Next"} {
		next := setup.Machine().Events()[0].Event
		if got := labels(engine.Replay(setup.Machine(), engine.Schedule{next, next})); got != want {
			t.Errorf("the graph with %s gives %q, want %q", setup.Label(), got, want)
		}
	}
}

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
		{"misread/two-kinds.out", "w1(writer) w2(writer) d1(disk) d2(disk) d3(disk)", "shared/disk"},
		{tlcTrace(": w = "+writers+"; d = "+disks, "Next: d = "+moved), "w1(w) w2(w) d1(d) d2(d)", "shared/d"},
		{tlcTrace(": d = "+disks+"; w = "+writers, "Put(w1,d1): d = "+moved), "d1(d) d2(d) w1(w) w2(w)", "shared/w"},
		{tlcTrace(": s = [w |-> "+writers+", d |-> "+disks+"]", "Put(w1,d1): s = [w |-> "+writers+", d |-> "+moved+"]"), "w1(s.w) w2(s.w) d1(s.d) d2(s.d)", "shared/s.d"},
		{tlcTrace(": w = "+writers+"; d = "+disks, "Put(w1): d = "+moved), "w1(w) w2(w) shared(d)", "shared/d"}, // no action names a disk
	} {
		run := replayed(openInput(t, c.input))
		if _, ok := run.View(1).Cell(c.oldKey); outline(sceneAt(t, run, 0)) != c.want || !ok {
			t.Errorf("got %s, want %s; %s is a key: %v", outline(sceneAt(t, run, 0)), c.want, c.oldKey, ok)
		}
	}
	s := opened(t, "misread/two-kinds.out")
	notices := address.Of(s, s.Default(), s.Run).Made(1, "f240").Staleness(replayed(s).View(3))
	if s.ID != "file-4a38ddbaff9e2c8030e0" || s.Codes(s.Run) != "s1.s2.s3" || len(notices) != 1 || !strings.Contains(notices[0], "reading") {
		t.Errorf("%s has the run %s, and an older link gets %q", s.ID, s.Codes(s.Run), notices)
	}
}

func TestVariableNamesTheSteps(t *testing.T) {
	if got := labels(replayed(opened(t, "misread/step-name.out"))); got != "elect append crash" {
		t.Errorf("step_name gives %q", got)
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
			t.Errorf("the graph with %s gives %q, want %q", setup.Words(), got, want)
		}
	}
}

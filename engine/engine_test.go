package engine_test

import (
	"fmt"
	"slices"
	"testing"

	"interleave/engine"
)

func TestDiff(t *testing.T) {
	view := func(cells ...engine.Cell) engine.View {
		return engine.View{Panels: []engine.Panel{{Key: "om1", Tables: []engine.Table{{Key: "t", Cells: cells}}}}}
	}
	before := view(
		engine.Cell{Key: "a", Value: "1"},
		engine.Cell{Key: "b", Value: "-"},
		engine.Cell{Key: "c", Value: "x"},
		engine.Cell{Key: "d", Value: "y"},
		engine.Cell{Key: "e", Value: "z"},
	)
	after := view(
		engine.Cell{Key: "a", Value: "1"},
		engine.Cell{Key: "b", Value: "2"},
		engine.Cell{Key: "c", Value: "absent"},
		engine.Cell{Key: "d", Value: "z"},
		engine.Cell{Key: "f", Value: "w"},
	)
	var got []string
	for _, c := range engine.Diff(before, after) {
		got = append(got, fmt.Sprintf("%s %s %q %q", c.Mark(), c.Key, c.Before, c.After))
	}
	want := []string{`+ om1/t/b "-" "2"`, `− om1/t/c "x" "absent"`, `→ om1/t/d "y" "z"`, `+ om1/t/f "" "w"`, `− om1/t/e "z" ""`}
	if !slices.Equal(got, want) {
		t.Errorf("the changes are %v, want %v", got, want)
	}
}

// Two views have different digests even if their values concatenate to the same text.
func TestDigest(t *testing.T) {
	digest := func(a, b string) string {
		table := engine.Table{Cells: []engine.Cell{{Key: "a", Value: a}, {Key: "b", Value: b}}}
		return engine.View{Panels: []engine.Panel{{Key: "k", Tables: []engine.Table{table}}}}.Digest()
	}
	if digest("a", "bc") == digest("ab", "c") {
		t.Error("the digest does not tell a=a b=bc from a=ab b=c")
	}
	// printf 'k/a=1\nk/b=2\n' | sha256sum
	if got := digest("1", "2"); got != "6b4d" {
		t.Errorf("the digest is %s, want 6b4d", got)
	}
}

func TestReasonMapNumber(t *testing.T) {
	why := engine.Because("{0} {1} {4} {5}", 1, 2, 0, 0, 5, 6)
	negate := func(n int) int { return -n }
	if got := why.MapNumber(1, negate).MapNumber(4, negate).Say(nil); got != "1 -2 -5 6" {
		t.Errorf("with the numbers 1 and 4 negated, the reason says %q, want %q", got, "1 -2 -5 6")
	}
}

func TestReason(t *testing.T) {
	names := engine.Names{"answer": {"-", "OK", "CONTAINS_SNAPSHOT"}}
	for _, c := range []struct {
		reason engine.Reason
		want   string
	}{
		{
			reason: engine.Because("DeleteBucket waits for om{0}'s double buffer: {1|flush|flushes} to go", 1, 2),
			want:   "DeleteBucket waits for om1's double buffer: 2 flushes to go",
		},
		{reason: engine.Because("{0|flush|flushes} to go", 1), want: "1 flush to go"},
		{reason: engine.Because("entry {0}: {1:answer}, then {2:answer}", 4, 1, 2), want: "entry 4: OK, then CONTAINS_SNAPSHOT"},
		{reason: engine.Reason{}, want: ""},
	} {
		if got := c.reason.Say(names); got != c.want {
			t.Errorf("Reason.Say = %q, want %q", got, c.want)
		}
	}
}

// Tallies are counted along a trace and are not part of the state, so a run can return to its first
// state with a higher tally.
func TestTallies(t *testing.T) {
	s := lifts()
	events, _ := s.Schedule("u1.u1.d1.d1.d1.u1")
	trace := engine.Replay(s.Build(s.Default()), events)
	var rides []int
	for _, step := range trace.Steps {
		rides = append(rides, step.Tallies["one/rides"])
	}
	if want := []int{0, 1, 2, 2, 2, 2, 3}; !slices.Equal(rides, want) {
		t.Errorf("the tally after each step is %v, want %v", rides, want)
	}
	if trace.Steps[4].State != trace.Steps[0].State {
		t.Errorf("the state after two rides up and two down is %v, want the first state %v", trace.Steps[4].State, trace.Steps[0].State)
	}
	if trace.Steps[5].Happened() {
		t.Error("step 5 took the lift below the ground floor, want that step refused")
	}
}

package recorded_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/engine/traceinfo"
)

// reachableSteps lists each step that can be reached in a graph with one variable, as "0 Enter 1".
func reachableSteps(s *engine.Scenario) (steps []string) {
	m := s.Default().Machine()
	for runs := []engine.Schedule{nil}; len(runs) > 0; runs = runs[1:] {
		from := engine.Replay(m, runs[0])
		for _, c := range m.Choices(from.Steps[from.Len()].State) {
			run := append(slices.Clone(runs[0]), c.Event.Event)
			to := engine.Replay(m, run)
			step := from.View(from.Len()).Values()[0].Value + " " + c.Words.Sentence + " " + to.View(to.Len()).Values()[0].Value
			if to.Steps[to.Len()].Happened() && !slices.Contains(steps, step) {
				steps = append(steps, step)
				runs = append(runs, run)
			}
		}
	}
	return steps
}

func TestStepsThatTLCRefusedAreLeftOut(t *testing.T) {
	const name = "misread/refused-steps.dot"
	const refusedTarget = "4815952587077643994"
	const last = "{rank = same; 5606216787188616689;}\n"
	lock := []string{"0 Enter 1", "1 Leave 0"}
	for _, c := range []struct {
		name  string
		graph recorded.File
		want  []string
	}{
		{name: "a false guard", graph: file(t, name), want: lock},
		{name: "a guard without a position", graph: edited(t, name, "line 5, col 34 to line 5, col 43 of module Lock", "FALSE"), want: lock},
		{name: "a target that is reached anyway", graph: edited(t, name, refusedTarget, "5606216787188616689", "inside = 2", "inside = 0"), want: lock},
		{
			name:  "a target that is reached later",
			graph: edited(t, name, last, "5606216787188616689 -> "+refusedTarget+" [label=\"Break\"];\n"+refusedTarget+" [label=\"inside = 2\"];\n"+last),
			want:  []string{"0 Enter 1", "0 Break 2", "1 Leave 0"},
		},
		{
			name:  "no names of actions",
			graph: edited(t, name, `"Enter`, `"`, `"Leave`, `"`),
			want:  []string{"0 change(inside) 1", "1 change(inside) 0"},
		},
	} {
		s := mustOpen(t, c.graph)
		if got := reachableSteps(s); !slices.Equal(got, c.want) {
			t.Errorf("%s: the steps are %q, want %q", c.name, got, c.want)
		}
		if got := strings.Join(s.Warnings, " "); !strings.Contains(got, "1 step") || strings.Contains(got, "partial") {
			t.Errorf("%s: the warnings are %q, want one about 1 step, and none about a partial graph", c.name, got)
		}
	}
	s := opened(t, name, "misread/refused-steps.out")
	if got := traceinfo.Of(s).Coverage(s.Default()); got != traceinfo.CoverageFinished {
		t.Errorf("beside TLC's output the coverage is %v, want %v", got, traceinfo.CoverageFinished)
	}
}

func TestStoredTraceMayTakeARefusedStep(t *testing.T) {
	trace := recorded.File{Content: []byte(tlcTrace(": inside = 0", "Enter: inside = 1", "Enter: inside = 2", "Enter: inside = 2"))}
	loop := "4815952587077643994 -> 4815952587077643994 [label=\"Enter\"];\n{rank = same; 56"
	files := []recorded.File{trace, edited(t, "misread/refused-steps.dot", "{rank = same; 56", loop)}
	if _, err := recorded.Open(files); err == nil {
		t.Error("new files open with a step that the graph refuses, want an error")
	}
	s, err := recorded.OpenStored(t.Context(), recorded.Hash(files), files)
	if err != nil || len(s.Run) != 3 {
		t.Errorf("the stored files do not open with their 3 steps: %v", err)
	}
}

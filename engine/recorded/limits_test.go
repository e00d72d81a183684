package recorded_test

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
)

// repeat joins the texts for 0 to n-1.
func repeat(n int, separator string, text func(i int) string) string {
	all := make([]string, n)
	for i := range all {
		all[i] = text(i)
	}
	return strings.Join(all, separator)
}

// tlcTrace returns TLC's output for a violated invariant. Each state is its action, a colon and its
// variables with semicolons between them: "Vote(n1): x = 1; y = 2".
func tlcTrace(states ...string) string {
	return "Error: Invariant Safe is violated.\nError: The behavior up to this point is:\n" + repeat(len(states), "", func(i int) string {
		action, vars, _ := strings.Cut(states[i], ": ")
		action += " line 1, col 1 to line 1, col 9 of module M"
		if i == 0 {
			action = "Initial predicate"
		}
		return fmt.Sprintf("State %d: <%s>\n/\\ %s\n\n", i+1, action, strings.ReplaceAll(vars, "; ", "\n/\\ "))
	}) + "9 states generated, 9 distinct states found, 0 states left on queue.\nFinished in 01s at (2026-12-21 04:24:42)\n"
}

func openText(t testing.TB, text string) *engine.Scenario {
	t.Helper()
	s, err := recorded.Open([]recorded.File{{Content: []byte(text)}})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// shapes are files that grow in one direction each.
var shapes = map[string]func(n int) string{
	"processes of a log": func(n int) string {
		return repeat(n+1, "\n", func(i int) string { return fmt.Sprintf(`{"id":"r%d","event":"get","ts":%d}`, i%n, i) })
	},
	"fields of a log": func(n int) string {
		return repeat(n, "\n", func(i int) string { return fmt.Sprintf(`{"node":"n%d","event":"put","key%d":1}`, i%3, i) })
	},
	"processes": func(n int) string {
		pc := func(moved int) string {
			return "Step: pc = (" + repeat(n, " @@ ", func(i int) string { return fmt.Sprintf("n%d :> %t", i, i < moved) }) + ")"
		}
		return tlcTrace(pc(0), pc(1), pc(2))
	},
	"variables": func(n int) string {
		state := "Step: " + repeat(n, "; ", func(i int) string { return fmt.Sprintf("v%d = (a :> 0 @@ b :> 0)", i) })
		return tlcTrace(state, strings.Replace(state, "a :> 0", "a :> 1", 1))
	},
	"members": func(n int) string {
		set := func(from int) string {
			return "Step: x = {" + repeat(n, ", ", func(i int) string { return fmt.Sprint(from + i) }) + "}"
		}
		return tlcTrace(set(0), set(1), set(2))
	},
}

// showAll opens a file, lists the changes of every step and draws the last one.
func showAll(t testing.TB, text string) {
	run := replayed(openText(t, text))
	for n := 1; n <= run.Len(); n++ {
		if len(run.Details(n)) == 0 {
			t.Fatalf("step %d changes nothing", n)
		}
	}
	run.View(run.Len())
	run.Scene(run.Len())
}

func TestMemoryFollowsSize(t *testing.T) {
	allocated := func(text string) float64 {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		showAll(t, text)
		runtime.ReadMemStats(&after)
		return float64(after.TotalAlloc - before.TotalAlloc)
	}
	for name, shape := range shapes {
		if small, large := allocated(shape(100)), allocated(shape(1000)); large > 15*small {
			t.Errorf("ten times the %s allocate %.0f times as much, want at most 15 times", name, large/small)
		}
	}
}

func BenchmarkShapes(b *testing.B) {
	for name, shape := range shapes {
		for _, n := range []int{100, 1000} {
			b.Run(fmt.Sprint(name, "/", n), func(b *testing.B) {
				text := shape(n)
				for b.Loop() {
					showAll(b, text)
				}
			})
		}
	}
}

func TestLimits(t *testing.T) {
	requests := recorded.File{Content: []byte(shapes["processes of a log"](1001))}
	wide := repeat(400, "\n", func(i int) string { return fmt.Sprintf(`{"node":"n%d","event":"put","key%[1]d":1}`, i) })
	for want, files := range map[string][]recorded.File{
		"names 1001 processes, and at most 1000": {recorded.Fields{Process: "id"}.File(), requests},
		"400 fields for each of 400 processes":   {recorded.Fields{Process: "node"}.File(), {Content: []byte(wide)}},
		"10001 variables":                        {{Content: []byte(shapes["variables"](10_001))}},
	} {
		if _, err := recorded.Open(files); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error with %q", err, want)
		}
	}
	if cell, _ := replayed(openText(t, string(requests.Content))).View(7).Cell("shared/id"); cell.Value != "r6" {
		t.Errorf("the ID of a request is not a shared value: %+v", cell)
	}
}

func TestMoreActionsThanEvents(t *testing.T) {
	const lines = 33_000
	run := replayed(openText(t, repeat(lines, "\n", func(i int) string { return fmt.Sprintf(`{"event":"e%d"}`, i) })))
	if got := run.Words(lines).Sentence; got != "e32999" || !run.Steps[lines].Happened() {
		t.Errorf("the last step is %q (reason: %s), want e32999 to happen", got, run.Steps[lines].Reason)
	}
}

// TestChangesAreThoseOfTheViews checks the shortcut that compares only what a step has written.
func TestChangesAreThoseOfTheViews(t *testing.T) {
	scenarios := []*engine.Scenario{
		opened(t, "token-picture.out"),
		opened(t, "counter-racy.out"),
		openText(t, events),
		openText(t, shapes["fields of a log"](7)),
	}
	for _, s := range scenarios {
		for _, words := range []string{"lanes=auto", "lanes=none", s.Settings[1].Key + "=on"} {
			setup, err := s.Setup(words)
			if err != nil {
				t.Fatal(err)
			}
			run := engine.Replay(setup.Machine(), s.Run)
			for n := 1; n <= run.Len(); n++ {
				got := run.Changes(n)
				if want := engine.Diff(run.View(n-1), run.View(n)); !slices.Equal(got, want) {
					t.Errorf("%s, %s, step %d: got %v, want %v", s.Issue, words, n, got, want)
				}
			}
		}
	}
}

func TestReadFillsEveryStateOfALog(t *testing.T) {
	trace, err := recorded.Read(t.Context(), []byte(shapes["fields of a log"](3)))
	if err != nil {
		t.Fatal(err)
	}
	vars := trace.States[2].Vars
	if written, _ := vars[1].Value.Part("n1"); len(vars) != 3 || written.Text != "1" {
		t.Errorf("the state after two lines is %v, want 3 variables, the second with n1 = 1", vars)
	}
}

func TestStateWithManyEdges(t *testing.T) {
	const edges = 100
	s := openText(t, "strict digraph DiskGraph {\nsubgraph cluster_graph {\n1 [label=\"/\\\\ x = -1\",style = filled]\n"+repeat(edges, "", func(i int) string {
		return fmt.Sprintf("%d [label=\"/\\\\ x = %d\"];\n1 -> %[1]d [label=\"Pick(%d)\"];\n", i+2, i, i/2)
	})+"}\n}\n")
	m := s.Default().Machine()
	reached := map[engine.State]bool{}
	for event := range m.Events() {
		if next, _, reason := m.Step(m.Start(), event); reason == "" {
			reached[next] = true
		}
	}
	if len(reached) != edges {
		t.Errorf("%d states can be reached in one step, want %d", len(reached), edges)
	}
}

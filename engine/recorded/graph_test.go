package recorded_test

import (
	"context"
	"regexp"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/compare"
	"interleave/engine/explore"
	"interleave/engine/explore/ask"
	"interleave/engine/recorded"
)

// A search of a state graph finds as many states as TLC reported.
func TestGraphCounts(t *testing.T) {
	for name, want := range map[string]struct{ states, ends int }{
		"commit-shipped.dot": {38, 8}, "commit-patched.dot": {53, 11}, "counter-locked.dot": {61, 0}, "token.dot": {48, 0},
	} {
		r := explore.Search(context.Background(), opened(t, name).Default().Machine(), explore.Options{})
		if !r.Complete {
			t.Errorf("the search of %s is incomplete, want it complete", name)
		}
		if r.States != want.states {
			t.Errorf("%s has %d states, want %d", name, r.States, want.states)
		}
		if r.Ends != want.ends {
			t.Errorf("%s has %d states without a successor, want %d", name, r.Ends, want.ends)
		}
	}
}

// possible are the events that can happen in a state.
func possible(m engine.Machine, s engine.State) string {
	var all []string
	for _, c := range m.Choices(s) {
		if c.Reason == "" {
			all = append(all, c.Words.Sentence)
		}
	}
	return strings.Join(all, ", ")
}

func TestGraphChoices(t *testing.T) {
	arguments := regexp.MustCompile(`label="(\w+)\(.*?\)",color`)
	older := file(t, "commit-shipped.dot") // TLC before 2024 writes no arguments
	older.Content = arguments.ReplaceAll(older.Content, []byte(`label="$1",color`))
	for name, c := range map[string]struct {
		file recorded.File
		want string
	}{
		"named":                {file(t, "commit-shipped.dot"), "Stop, Vote(n1), Vote(n2)"},
		"several targets":      {older, "Stop, Vote at n1, Vote at n2"},
		"several first states": {file(t, "token.dot"), `Start with holder = "a", Start with holder = "b"`},
	} {
		s, err := recorded.Open([]recorded.File{c.file})
		if err != nil {
			t.Fatal(err)
		}
		m := s.Default().Machine()
		if got := possible(m, m.Start()); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
		r := explore.Search(context.Background(), m, explore.Options{})
		if want := map[bool]int{true: 48, false: 38}[strings.HasPrefix(c.want, "Start")]; r.States != want {
			t.Errorf("%s: a search finds %d states, want %d", name, r.States, want)
		}
	}
}

// With a graph for each version, a trace runs alike in both up to the step that the patch changes.
// Before that step, the user can also choose events that leave the trace.
func TestTwoGraphs(t *testing.T) {
	s := opened(t, "commit-shipped.out", "commit-shipped.dot", "commit-patched.dot")
	if want := "Invariant Agreement is violated in step 7."; s.Title != want {
		t.Fatalf("the title is %q, want %q", s.Title, want)
	}
	if len(s.Run) != 7 {
		t.Fatalf("the run has %d events, want 7", len(s.Run))
	}
	next := compare.Counterpart(s.Default())
	other := next.Setup
	label := next.Label
	if label != "In patched" {
		t.Errorf(`the other version is called %q, want "In patched"`, label)
	}
	pair := compare.Of(s.Default(), other, s.Run)
	d, ok := pair.First()
	if !ok {
		t.Fatal("the versions never differ, want a difference in step 7")
	}
	if d.Step != 7 || d.Key != "n2/state" {
		t.Errorf("the first difference is in %s at step %d, want n2/state at step 7", d.Key, d.Step)
	}
	if d.A.Value != "aborted" || d.B.Value != "committed" {
		t.Errorf("the differing values are %q and %q, want aborted and committed", d.A.Value, d.B.Value)
	}
	if got := possible(pair.A.Machine, pair.A.Steps[3].State); !strings.Contains(got, ", ") {
		t.Errorf("at step 3 the trace can only go on with %s, want several events", got)
	}
	last := pair.A.Steps[7].Properties
	if found := last[len(last)-1]; found.Title != "Invariant Agreement is violated" || found.Result != engine.Reached {
		t.Errorf("the last state has %+v, want the violation of Agreement to be reached", found)
	}
}

// A trace that ends in a loop returns to the same state of its graph.
func TestLoopInGraph(t *testing.T) {
	s := opened(t, "token.out", "token.dot")
	if want := "Steps 6 to 11 repeat forever. That violates AllDone."; s.Title != want {
		t.Errorf("the title is %q, want %q", s.Title, want)
	}
	if len(s.Run) != 11 {
		t.Fatalf("the run has %d events, want 11", len(s.Run))
	}
	run := replayed(s)
	got := run.Steps[11].State
	if want := run.Steps[5].State; got != want {
		t.Errorf("step 11 leads to the state %v, want %v as after step 5", got, want)
	}
}

func TestOrderOfGraphs(t *testing.T) {
	a := file(t, "commit-shipped.dot")
	b := file(t, "commit-patched.dot")
	if recorded.Hash([]recorded.File{a, b}) == recorded.Hash([]recorded.File{b, a}) {
		t.Error("one address shows either version first")
	}
}

func TestBadGraphs(t *testing.T) {
	_, err := recorded.Open([]recorded.File{file(t, "token.out"), file(t, "commit-shipped.dot")})
	if err == nil || !strings.Contains(err.Error(), "not of one model") {
		t.Errorf("a trace of another model gives %v, want an error that the files are not of one model", err)
	}
	cut := file(t, "commit-shipped.dot")
	cut.Content = cut.Content[:len(cut.Content)/2]
	s, err := recorded.Open([]recorded.File{cut})
	if err != nil || len(s.Warnings) != 1 {
		t.Fatalf("a cut graph gives %v", err)
	}
	m := s.Default().Machine()
	r := explore.Search(context.Background(), m, explore.Options{})
	if dead, _ := r.Answer("dead-end"); dead.Verdict != engine.NotReached {
		t.Errorf("the verdict on dead-end is %q, want %q, since the end of a cut file ends no run", dead.Verdict, engine.NotReached)
	}
}

// A trace in TLC's JSON is found in the graph, although JSON cannot represent sets.
func TestJSONInGraph(t *testing.T) {
	if s := opened(t, "commit-shipped.json", "commit-shipped.dot"); len(s.Run) != 7 {
		t.Errorf("the run has %d events, want 7", len(s.Run))
	}
}

// A question is only answered by a real state, not by the view before an initial state is chosen.
func TestAskBeforeStart(t *testing.T) {
	m := opened(t, "token.dot").Default().Machine()
	q, err := ask.Parse("shared/holder≠a")
	if err != nil {
		t.Fatal(err)
	}
	b, err := ask.Bind(q, m.View(m.Start(), nil))
	if err != nil {
		t.Fatal(err)
	}
	if r := b.Search(t.Context(), m, explore.Options{}); len(r.Answers[0].Schedule) != 1 {
		t.Errorf("the answer is %+v, want the first state with another holder", r.Answers[0])
	}
}

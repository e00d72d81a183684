package analysis_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/recorded"
	"interleave/scenarios/hdds16804"
)

// open returns the last step of the run in some files.
func open(t *testing.T, files ...recorded.File) address.Address {
	t.Helper()
	s, err := recorded.Open(files)
	if err != nil {
		t.Fatal(err)
	}
	return address.Of(s, s.Default(), s.Run)
}

func sample(t *testing.T, name string) recorded.File {
	t.Helper()
	content, err := os.ReadFile(filepath.Join("..", "recorded", "testdata", name))
	if err != nil {
		t.Fatal(err)
	}
	return recorded.File{Name: name, Content: content}
}

// counterGraph returns the state graph in which x counts from 0 to last.
func counterGraph(last int) recorded.File {
	text := "strict digraph DiskGraph {\nsubgraph cluster_graph {\n1 [label=\"x = 0\",style = filled]\n"
	for x := 1; x <= last; x++ {
		text += fmt.Sprintf("%d -> %d [label=\"Inc\"];\n%[2]d [label=\"x = %[1]d\"];\n", x, x+1)
	}
	return recorded.File{Name: fmt.Sprintf("to%d.dot", last), Content: []byte(text + "}\n}\n")}
}

// counterTrace returns TLC's output for an error in the state where x is last.
func counterTrace(message string, last int) recorded.File {
	text := "Error: " + message + "\nError: The behavior up to this point is:\nState 1: <Initial predicate>\nx = 0\n\n"
	for x := 1; x <= last; x++ {
		text += fmt.Sprintf("State %d: <Inc line 1, col 1 to line 1, col 9 of module M>\nx = %d\n\n", x+1, x)
	}
	return recorded.File{Name: "M.out", Content: []byte(text)}
}

func TestSummary(t *testing.T) {
	const invariant, noProperties = "Invariant NotOne is violated.", "unchecked: a state graph has no properties"
	nextGraph := func(a address.Address) address.Address { return a.WithSetup(compare.Counterpart(a.Setup).Setup) }
	violation := open(t, counterTrace(invariant, 1), counterGraph(1), counterGraph(2))
	deadlock := open(t, counterTrace("Deadlock reached.", 1), counterGraph(1), counterGraph(2))
	liveness := open(t, sample(t, "commit-patched.out"), sample(t, "commit-patched.dot"), sample(t, "commit-shipped.dot"))
	for _, c := range []struct {
		name string
		at   address.Address
		want string
	}{
		{"invariant", violation, "violated at step 1: NotOne"},
		{"invariant, still ahead", violation.AtStep(0), "violated at step 1: NotOne"},
		{"invariant, same state in another graph", nextGraph(violation), "violated at step 1: NotOne"},
		{"invariant, initial state", open(t, counterTrace(invariant, 0)), "violated at step 0: NotOne"},
		{"deadlock", deadlock, "violated at step 1: the property “Something can always happen”"},
		{"deadlock, but another graph goes on", nextGraph(deadlock), noProperties},
		{"liveness", liveness, fmt.Sprintf("violated at step %d: Ends", liveness.Step)},
		{"liveness, only a prefix", liveness.AtStep(1).Truncated(), noProperties},
		{"liveness, another graph", nextGraph(liveness), noProperties},
	} {
		if got := analysis.Replay(c.at).Summary(); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestFindingAppliesOnlyToItsState(t *testing.T) {
	at := open(t, counterTrace("Invariant NotOne is violated.", 1), counterGraph(2))
	inc := at.Schedule[0]
	run := analysis.Replay(at.Then(inc))
	for step, want := range []int{0, 1, 0} {
		if got := run.Violations(step); len(got) != want {
			t.Errorf("step %d has the violations %v, want %d", step, got, want)
		}
		if step > 0 && slices.ContainsFunc(run.Peek(step-1, inc).Properties, engine.PropertyStatus.IsRequiredViolation) != (want > 0) {
			t.Errorf("Peek finds a defect in step %d: %v, want %v as in the replay", step, want <= 0, want > 0)
		}
	}
	for _, property := range run.Trace.Turned(2) {
		if property.Property == "finding" {
			t.Errorf("step 2 says %q, but nobody has checked its state", property)
		}
	}
}

func TestReplayLeavesSharedStepsAlone(t *testing.T) {
	at := open(t, sample(t, "commit-shipped.out"), sample(t, "commit-shipped.dot"))
	shared := engine.Replay(at.Setup.Machine(), at.Schedule)
	before := fmt.Sprint(shared.Steps)
	analysis.ReplayWith(func(engine.Setup, engine.Schedule) engine.Trace { return shared }, at)
	if fmt.Sprint(shared.Steps) != before {
		t.Error("the steps of the replayer were modified")
	}
}

func TestStoppingEarlyDoesNotFixLiveness(t *testing.T) {
	s := hdds16804.Scenario()
	setup, events, err := s.Preset("report")
	if err != nil {
		t.Fatal(err)
	}
	continued, settled := analysis.Continue(engine.Replay(setup.Machine(), events))
	if settled < 0 {
		t.Fatal("the report does not settle")
	}
	at := address.Of(s, setup, events)
	for n := len(events) + 1; n <= continued.Len(); n++ {
		at = at.Then(continued.Event(n).Event)
	}
	violatesLiveness := func(r *analysis.Run) bool {
		return slices.ContainsFunc(r.Violations(r.Trace.Len()), func(v engine.PropertyStatus) bool { return v.Kind == engine.KindEventually })
	}
	run := analysis.Replay(at)
	prefix := events[:len(events)-3]
	if !violatesLiveness(run) || violatesLiveness(analysis.Replay(address.Of(s, setup, prefix))) {
		t.Fatal("the whole run must violate a liveness property, and its prefix must not")
	}
	if !violatesLiveness(run.Variant(setup, prefix)) {
		t.Error("the prefix, as a variant, looks like a fix")
	}
}

package enginetest_test

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/scenarios/skeleton"
)

// counter counts to three and may be reset.
func counter(engine.Setup) engine.Model[int8] {
	action := func(name string, unless func(*int8, engine.At) engine.Reason, do func(*int8)) engine.Action[int8] {
		return engine.Action[int8]{
			Name: name, Key: name[:1], Label: "{0}", Each: engine.Each([]engine.Arg{{Name: "c1", Short: "1"}}),
			Unless: unless, Do: func(n *int8, _ engine.At, _ *engine.Recorder) { do(n) },
		}
	}
	full := func(n *int8, _ engine.At) engine.Reason {
		if *n == 3 {
			return engine.Because("it is full")
		}
		return engine.Reason{}
	}
	always := func(*int8, engine.At) engine.Reason { return engine.Reason{} }
	return engine.Model[int8]{
		Actions: []engine.Action[int8]{action("add", full, func(n *int8) { *n++ }), action("reset", always, func(n *int8) { *n = 0 })},
		View:    func(*int8, engine.Tallies) engine.View { return engine.View{} },
	}
}

// TestSurvivors changes a model in three ways. Only the change that no search can see survives.
func TestSurvivors(t *testing.T) {
	m := enginetest.Mutable[int8]{Setups: []engine.Setup{skeleton.Scenario().Default()}, Model: counter, MaxStates: 20}
	clauses := m.Clauses()
	if len(clauses) != 1 || clauses[0].Name != "add: it is full" {
		t.Fatalf("the clauses are %+v, want only %q", clauses, "add: it is full")
	}
	resets := func(name string, to int8) enginetest.Mutation[int8] {
		return enginetest.Mutation[int8]{Name: name, Action: "reset", Model: func(u engine.Setup) engine.Model[int8] {
			c := counter(u)
			c.Actions[1].Do = func(n *int8, _ engine.At, _ *engine.Recorder) { *n = to }
			return c
		}}
	}
	got := m.Survivors(t, append(clauses, resets("resets to 1", 1), resets("resets to 0", 0)))
	if want := []string{"resets to 0"}; !slices.Equal(got, want) {
		t.Errorf("%q survive, want %q", got, want)
	}
}

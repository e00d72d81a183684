package hdds16804

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/ozone/datanode"
)

// searchChanged searches a setup in which the model has other actions.
func searchChanged(t *testing.T, words string, change func([]action) []action) explore.Result {
	t.Helper()
	setup, err := Scenario().Setup(words)
	if err != nil {
		t.Fatal(err)
	}
	m := newModel(setup)
	return explore.Search(t.Context(), engine.Compile(engine.Model[state]{
		Init: m.initialState(), Actions: change(m.actions()), Properties: m.properties(), Panels: m.panels(),
		Names: reasonNames(),
	}), explore.Options{})
}

// TestNoLossInOneTerm checks that no property is violated as long as SCM has one leader.
func TestNoLossInOneTerm(t *testing.T) {
	r := searchChanged(t, "", func(all []action) []action {
		return slices.DeleteFunc(all, func(a action) bool { return a.Name == "failover" })
	})
	for _, a := range r.Answers {
		if a.Verdict != engine.Holds && a.Verdict != engine.Reached {
			t.Errorf("without a new leader, %s is %s: %s", a.Name, a.Verdict, a.Reason)
		}
	}
}

// TestDropsEverything checks that the properties about the end notice a datanode that drops each
// task, also in a setup that has no more orders.
func TestDropsEverything(t *testing.T) {
	for _, c := range []struct{ setup, property string }{
		{"containers=1 sends=1", "processed-in-the-end"},
		{"containers=1 sends=1 kinds=ec time=on", "repaired-in-the-end"},
		{"containers=1 sends=2 kinds=replication time=on d1=requeue", "repaired-in-the-end"},
	} {
		r := searchChanged(t, c.setup, func(all []action) []action {
			for i := range all {
				if all[i].Name == "pick" {
					all[i].Do = func(s *state, at engine.At, _ *engine.Recorder) {
						s.nodes[at[0]] = datanode.New(s.nodes[at[0]].Term)
					}
				}
			}
			return all
		})
		if a, ok := r.Answer(c.property); !ok || a.Verdict != engine.Violated {
			t.Errorf("%s: %s is %s, want %s", c.setup, c.property, a.Verdict, engine.Violated)
		}
	}
}

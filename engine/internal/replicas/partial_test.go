package replicas_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/scene"
	"interleave/scenarios/kit"
)

// TestConvergenceWaitsForTheModel has a drawing that is equal from step 1 on, and omits what Differs compares.
func TestConvergenceWaitsForTheModel(t *testing.T) {
	type state struct{ step int }
	const last = 3
	node := func(key string, count int) scene.Node {
		return scene.Node{Key: key, Places: []scene.Place{{Title: "Index", Data: &scene.Data{Kind: scene.Counters, Counts: []int{count}}}}}
	}
	for agreesFrom, want := range map[int]int{0: 1, 2: 2, last + 1: -1} {
		model := engine.Model[state]{
			Actions: []engine.Action[state]{{
				Name: "work", Key: "w", Label: "{0} works", Fair: true, Each: engine.Each(kit.Replicas("n", 2)),
				Unless: func(s *state, _ engine.At) engine.Reason { return kit.Require(s.step < last, "it is done") },
				Do:     func(s *state, _ engine.At, _ *engine.Recorder) { s.step++ },
			}},
			Properties: []engine.Property[state]{engine.Always("safe", "It is safe", func(*state) engine.Reason { return engine.Reason{} })},
			View:       func(*state, engine.Tallies) engine.View { return engine.View{} },
			Differs:    func(s *state) engine.Reason { return kit.Require(s.step >= agreesFrom, "the data differs") },
			Scene: func(s *state, _ scene.Context) scene.Scene {
				return scene.Scene{Nodes: []scene.Node{node("n1", 1), node("n2", min(s.step, 1))}}
			},
		}
		s := kit.Ready(engine.Scenario{
			ID: "partial", Issue: "partial", Title: "Partial data", Area: "Tests", Components: kit.ComponentsOf(kit.Replicas("n", 2)),
			Setups: []engine.NamedSetup{{Name: "shipped"}},
			Build:  func(engine.Setup) engine.Machine { return engine.Compile(model) },
		})
		if got := analysis.Extend(nil, s.Default(), nil).Convergence(); got != want {
			t.Errorf("the model agrees from step %d: the run converges at %d, want %d", agreesFrom, got, want)
		}
	}
}

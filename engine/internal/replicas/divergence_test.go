package replicas_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/internal/replicas"
	"interleave/engine/scene"
	"interleave/scenarios/kit"
)

// nodeWith returns a node whose only place holds data.
func nodeWith(key string, data scene.Data) scene.Node {
	return scene.Node{Key: key, Title: key, Places: []scene.Place{{Title: "place", Data: &data}}}
}

// compareLast returns the comparison of the last step of a run that has these drawings.
func compareLast(drawings []scene.Scene) *replicas.Step {
	machine := engine.Compile(engine.Model[int]{
		Actions: []engine.Action[int]{{
			Name:   "work",
			Key:    "w",
			Label:  "{0} works",
			Each:   engine.Each(kit.Replicas("n", 1)),
			Unless: func(*int, engine.At) engine.Reason { return engine.Reason{} },
			Do:     func(step *int, _ engine.At, _ *engine.Recorder) { *step++ },
		}},
		Differs: func(*int) engine.Reason { return engine.Reason{} },
		Scene:   func(step *int, _ scene.Context) scene.Scene { return drawings[*step] },
	})
	var schedule engine.Schedule
	for range drawings[1:] {
		schedule = append(schedule, machine.Events()[0].Event)
	}
	return replicas.OfTrace(&engine.Scenario{}, engine.Replay(machine, schedule)).At(len(schedule))
}

func TestStoresOverTime(t *testing.T) {
	type state struct {
		a         string
		positionA int
		b         string
		positionB int
	}
	for _, c := range []struct {
		name     string
		states   []state
		diverged bool
	}{
		{"one has come less far", []state{{"x", 1, "x", 1}, {"y", 2, "x", 1}}, false},
		{"they differ at a position that one has left", []state{{"x", 1, "", 0}, {"y", 2, "z", 1}}, true},
		{"they have diverged, and pass each other", []state{{"x", 1, "y", 1}, {"x", 3, "y", 2}}, true},
		{"they have diverged, and are equal again", []state{{"x", 1, "y", 1}, {"z", 3, "z", 2}}, false},
		{"a crash has undone the other content", []state{{"x", 1, "", 0}, {"", 0, "", 0}, {"z", 2, "y", 1}}, false},
	} {
		var drawings []scene.Scene
		for _, s := range c.states {
			drawings = append(drawings, scene.Scene{Nodes: []scene.Node{
				nodeWith("a", scene.Data{Kind: scene.Store, Content: []string{s.a}, Position: s.positionA}),
				nodeWith("b", scene.Data{Kind: scene.Store, Content: []string{s.b}, Position: s.positionB}),
			}})
		}
		if got := compareLast(drawings).Relation() == replicas.Diverged; got != c.diverged {
			t.Errorf("%s: diverged is %v, want %v", c.name, got, c.diverged)
		}
	}
}

func TestVolatileIndexLagsOnlyWhileUp(t *testing.T) {
	for condition, want := range map[scene.Condition]replicas.Relation{scene.Running: replicas.Lags, scene.Stopped: replicas.Same} {
		ahead := nodeWith("a", scene.Data{Progress: []scene.Progress{{Index: 2, Volatile: true}}})
		behind := nodeWith("b", scene.Data{Progress: []scene.Progress{{Volatile: true}}})
		behind.Condition = condition
		drawing := scene.Scene{Nodes: []scene.Node{ahead, behind}}
		if got := replicas.OfScene(&engine.Scenario{}, drawing).Relation(); got != want {
			t.Errorf("condition %v: the relation is %d, want %d", condition, got, want)
		}
	}
}

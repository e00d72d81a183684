package replicas

import (
	"testing"

	"interleave/engine/scene"
)

func memberWith(node string, data scene.Data) member {
	return member{node: node, name: node, Place: &scene.Place{Title: "place", Data: &data}}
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
		var h history
		for _, s := range c.states {
			h.advance(snapshot{columns: [][]member{{
				memberWith("a", scene.Data{Kind: scene.Store, Content: []string{s.a}, Position: s.positionA}),
				memberWith("b", scene.Data{Kind: scene.Store, Content: []string{s.b}, Position: s.positionB}),
			}}})
		}
		if got := len(h.diverged) > 0; got != c.diverged {
			t.Errorf("%s: diverged is %v, want %v", c.name, got, c.diverged)
		}
	}
}

func TestVolatileIndexLagsOnlyWhileUp(t *testing.T) {
	for isDown, want := range map[bool]Relation{false: Lags, true: Same} {
		ahead := memberWith("a", scene.Data{Progress: []scene.Progress{{Index: 2, Volatile: true}}})
		behind := memberWith("b", scene.Data{Progress: []scene.Progress{{Volatile: true}}})
		behind.isDown = isDown
		if got := compareColumn([]member{ahead, behind}, nil).Relation; got != want {
			t.Errorf("down %v: the relation is %d, want %d", isDown, got, want)
		}
	}
}

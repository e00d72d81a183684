package replicas_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/internal/replicas"
	"interleave/engine/scene"
)

// compareTwo compares the nodes a and b, which have a place for each pair of data.
func compareTwo(pairs ...[2]scene.Data) *replicas.Step {
	nodes := []scene.Node{{Key: "a", Title: "a"}, {Key: "b", Title: "b"}}
	for column, pair := range pairs {
		for i := range nodes {
			nodes[i].Places = append(nodes[i].Places, scene.Place{Title: string(rune('X' + column)), Data: &pair[i]})
		}
	}
	return replicas.OfScene(&engine.Scenario{}, scene.Scene{Nodes: nodes})
}

func TestEachIndexCanLag(t *testing.T) {
	const indexes = 3
	for index := range indexes {
		for ahead, want := range []string{"b lags", "a lags"} {
			pair := [2]scene.Data{{Progress: make([]scene.Progress, indexes)}, {Progress: make([]scene.Progress, indexes)}}
			pair[ahead].Progress[index].Index = 1
			if got := compareTwo(pair).Summary(); got != want {
				t.Errorf("index %d: got %q, want %q", index, got, want)
			}
		}
	}
}

func TestWordsForSeveralPlaces(t *testing.T) {
	full := scene.Data{Content: []string{"x"}}
	empty := scene.Data{Content: []string{""}}
	damaged := scene.Data{Content: full.Content, Damaged: []int{0}}
	for _, c := range []struct {
		name              string
		places            [][2]scene.Data
		summary, sentence string
	}{
		{"one lags in both", [][2]scene.Data{{full, empty}, {full, empty}}, "b lags", "b lags in “X”."},
		{"each lags in one", [][2]scene.Data{{full, empty}, {empty, full}}, "", "b lags in “X”."},
		{"damage hides a lag", [][2]scene.Data{{damaged, empty}, {full, empty}}, "b lags", "a is damaged. b lags."},
	} {
		if got := compareTwo(c.places...); got.Summary() != c.summary || got.Sentence() != c.sentence {
			t.Errorf("%s: got %q and %q, want %q and %q", c.name, got.Summary(), got.Sentence(), c.summary, c.sentence)
		}
	}
}

// TestDataOfOtherModels has valid data of forms that no built-in report uses.
func TestDataOfOtherModels(t *testing.T) {
	unit := [2]string{"write", "writes"}
	one := []string{"x"}
	two := []string{"x", "y"}
	for _, c := range []struct {
		name string
		a, b scene.Data
		want replicas.Relation
	}{
		{
			name: "a shorter log",
			a:    scene.Data{Content: two},
			b:    scene.Data{Content: one},
			want: replicas.Lags,
		},
		{
			name: "a shorter log that claims more",
			a:    scene.Data{Content: two, Position: 2},
			b:    scene.Data{Content: one, Position: 2},
			want: replicas.Diverged,
		},
		{
			name: "a smaller store",
			a:    scene.Data{Kind: scene.Store, Content: one},
			b:    scene.Data{Kind: scene.Store},
			want: replicas.Diverged,
		},
		{
			name: "fewer counters",
			a:    scene.Data{Kind: scene.Counters, Counts: []int{1}},
			b:    scene.Data{Kind: scene.Counters},
			want: replicas.Lags,
		},
		{
			name: "counters with a unit",
			a:    scene.Data{Kind: scene.Counters, Counts: []int{1}, Unit: unit},
			b:    scene.Data{Kind: scene.Counters, Counts: []int{0}, Unit: unit},
			want: replicas.Lags,
		},
		{
			name: "an index without words",
			a:    scene.Data{Progress: []scene.Progress{{Index: 1}}, Unit: unit},
			b:    scene.Data{Progress: []scene.Progress{{}}, Unit: unit},
			want: replicas.Lags,
		},
	} {
		for _, pair := range [][2]scene.Data{{c.a, c.b}, {c.b, c.a}} {
			if got := compareTwo(pair); got.Relation() != c.want || got.Sentence() == "" {
				t.Errorf("%s: got the relation %d, want %d", c.name, got.Relation(), c.want)
			}
		}
	}
}

func TestMissingChunksAreCountedOnlyIfOthersHaveAll(t *testing.T) {
	chunks := func(content ...string) scene.Data {
		return scene.Data{Kind: scene.Entries, Unit: [2]string{"chunk", "chunks"}, Content: content}
	}
	for second, want := range map[string]string{"y": "b is missing 3 chunks", "": "b is missing chunks"} {
		if got := compareTwo([2]scene.Data{chunks("x", second, "z"), chunks("", "", "")}).Columns[0].Sign(); got != want {
			t.Errorf("with the second chunk %q: got %q, want %q", second, got, want)
		}
	}
}

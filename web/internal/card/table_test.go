package card

import (
	"slices"
	"testing"

	"interleave/engine/scene"
	"interleave/engine/stage"
)

func keysOf(bands [][]stage.Column) (keys []string) {
	for _, band := range bands {
		for _, c := range band {
			keys = append(keys, c.Key)
		}
		keys = append(keys, "/")
	}
	return keys
}

func TestDivergedColumnGetsTheRoom(t *testing.T) {
	got := keysOf(chooseBands([]stage.Column{
		{Key: "log", Sign: "= same", Width: 20, IsFirst: true},
		{Key: "reply", Sign: "✕ diverged", Width: 10, IsFirst: true},
	}, 25))
	if !slices.Equal(got, []string{"reply", "/"}) {
		t.Errorf("got %v, want only the reply", got)
	}
}

func TestFailureAndCauseGetTheirBands(t *testing.T) {
	flagged := func(flag scene.Flag) []scene.Place { return []scene.Place{{Items: []scene.Item{{Flag: flag}}}} }
	got := keysOf(chooseBands([]stage.Column{
		{Key: "log", Width: 5, IsFirst: true},
		{Key: "cache", Width: 20, Places: flagged(scene.Cause)},
		{Key: "reply", Width: 20, Places: flagged(scene.Harm)},
	}, 25))
	if want := []string{"cache", "/", "reply", "/"}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

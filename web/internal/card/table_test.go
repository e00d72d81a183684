package card

import (
	"testing"

	"interleave/engine/stage"
)

func TestDivergedColumnGetsTheRoom(t *testing.T) {
	chosen, _ := chooseColumns([]stage.Column{
		{Key: "log", Sign: "= same", Width: 20, IsFirst: true},
		{Key: "reply", Sign: "✕ diverged", Width: 10, IsFirst: true},
	}, 25)
	if len(chosen) != 1 || chosen[0].Key != "reply" {
		t.Errorf("got %v, want only the reply", chosen)
	}
}

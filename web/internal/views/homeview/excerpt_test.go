package homeview

import (
	"fmt"
	"testing"

	"interleave/engine/scene"
)

func TestExcerptLeavesTheSceneAlone(t *testing.T) {
	for _, sc := range reports() {
		_, own := newLanes(runOf(t, sc.ID))
		whole := own.stillDiagram(own.end).Scene
		before := fmt.Sprint(whole)
		chooseExcerpt(whole, "").cut(whole)
		if fmt.Sprint(whole) != before {
			t.Errorf("the cut has changed the scene of %s", sc.ID)
		}
	}
}

func TestExcerptKeepsAMarkThatShowsTheFailure(t *testing.T) {
	log := scene.Place{Title: "Log", Items: []scene.Item{{Text: "1"}}, Marks: []scene.Mark{{Label: "applied 1", Through: 1, Flag: scene.Harm}}}
	whole := scene.Scene{Nodes: []scene.Node{{Key: "n1", Places: []scene.Place{log}}}}
	if !chooseExcerpt(whole, "").cut(whole).HasFlag(scene.Harm) {
		t.Error("the excerpt lacks the failure")
	}
}

package homeview

import (
	"fmt"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/scene"
	"interleave/engine/stage"
	"interleave/scenarios"
	"interleave/web/internal/places"
)

func TestExcerptsOfTheTickets(t *testing.T) {
	reports := scenarios.All()
	site := places.New("", reports, func(f *engine.Failure) { t.Error(f) })
	for id, want := range map[string]string{
		"hdds-17458": "om2 om1: DeleteBucket returns, Table cache",
		"hdds-17579": "om2 om1 client: Read, Raft log",
		"hdds-16832": "a b: Checkpoint install, Raft log",
		"hdds-16804": "d1: Containers, Dropped as a duplicate",
		"hdds-16810": "d3 d2: Container BCSID, Chunks on disk",
	} {
		sc := engine.Find(reports, id)
		at, _ := places.PictureRun(site, sc)
		trace := analysis.Replay(at).Trace
		e := failureExcerpt(sc, trace, at.Step, maxCardPlaces)
		if got := strings.Join(e.nodes, " ") + ": " + strings.Join(e.places, ", "); got != want {
			t.Errorf("the card of %s shows %q, want %q", id, got, want)
		}
		whole := stage.New(sc, trace, at.Step, at.Step).Scene
		before := fmt.Sprint(whole)
		if shortenLogs(e.cut(whole)); fmt.Sprint(whole) != before {
			t.Errorf("the cut has changed the scene of %s", id)
		}
	}
}

func TestExcerptKeepsAMarkThatShowsTheFailure(t *testing.T) {
	log := scene.Place{Title: "Log", Items: []scene.Item{{Text: "1"}}, Marks: []scene.Mark{{Label: "applied 1", Through: 1, Flag: scene.Harm}}}
	whole := scene.Scene{Nodes: []scene.Node{{Key: "n1", Places: []scene.Place{log}}}}
	if !chooseExcerpt(whole, "", maxCardPlaces).cut(whole).HasFlag(scene.Harm) {
		t.Error("the excerpt lacks the failure")
	}
}

package homeview

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/scene"
	"interleave/engine/stage"
	"interleave/scenarios"
	"interleave/web/internal/httpx"
	"interleave/web/internal/places"
)

func TestCardsOfTheTickets(t *testing.T) {
	reports := scenarios.All()
	h := &Handler{Env: &httpx.Env{}}
	h.Places = places.New("", reports, func(f *engine.Failure) { t.Error(f) })
	for id, want := range map[string]string{
		"hdds-17458": "table-cache deletebucket-returns",
		"hdds-17579": "read has-writes leader-status",
		"hdds-16832": "snapshot-provider checkpoint-install",
		"hdds-16804": "dropped-as-a-duplicate containers",
		"hdds-16810": "chunks-on-disk container-bcsid",
	} {
		var markup strings.Builder
		if err := h.drawCard(engine.Find(reports, id)).Render(t.Context(), &markup); err != nil {
			t.Fatal(err)
		}
		var drawn []string
		for _, match := range regexp.MustCompile(`data-place="(.*?)"`).FindAllStringSubmatch(markup.String(), -1) {
			drawn = append(drawn, match[1])
		}
		if got := strings.Join(slices.Compact(drawn), " "); got != want {
			t.Errorf("the card of %s shows %q, want %q", id, got, want)
		}
	}
}

func TestExcerptLeavesTheSceneAlone(t *testing.T) {
	reports := scenarios.All()
	site := places.New("", reports, func(f *engine.Failure) { t.Error(f) })
	for _, sc := range reports {
		at, _ := places.PictureRun(site, sc)
		trace := analysis.Replay(at).Trace
		whole := stage.New(sc, trace, at.Step, at.Step).Scene
		before := fmt.Sprint(whole)
		shortenLogs(failureExcerpt(sc, trace, at.Step, maxCardPlaces).cut(whole))
		if fmt.Sprint(whole) != before {
			t.Errorf("the cut has changed the scene of %s", sc.ID)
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

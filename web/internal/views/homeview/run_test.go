package homeview

import (
	"sync"
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/render/commentary"
	"interleave/engine/verdict"
	"interleave/scenarios"
	"interleave/web/internal/urls"
)

var reports = sync.OnceValue(scenarios.All)

func placesOf(t *testing.T, sc *engine.Scenario) *urls.URLs {
	return urls.New("", []*engine.Scenario{sc}, func(f *engine.Panic) { t.Error(f) })
}

// runOf returns the run of a report's card.
func runOf(t *testing.T, id string) *shownRun {
	t.Helper()
	sc := engine.Find(reports(), id)
	at, ok := urls.PictureRun(placesOf(t, sc), sc)
	if !ok {
		t.Fatalf("%s has no run for its card", id)
	}
	return newShownRun(at)
}

func TestSearchChangesNoStatedOutcome(t *testing.T) {
	stated, omitted := compareWithSearch(t, engine.Find(reports(), "hdds-13086"))
	if stated == 0 || omitted == 0 {
		t.Errorf("%d outcomes are stated and %d omitted, want some of each", stated, omitted)
	}
}

// compareWithSearch checks, for each preset of a report, that a search confirms the outcomes that a card would state.
// An author may put any run on a card.
func compareWithSearch(t *testing.T, sc *engine.Scenario) (stated, omitted int) {
	site := placesOf(t, sc)
	for _, preset := range sc.Presets {
		at, _ := site.Preset(sc, preset.Name)
		searched := commentary.New(verdict.Of(analysis.Analyze(analysis.Searching(t.Context()), at))).Outcomes()
		for i, v := range newShownRun(at).versions {
			if v.sentence == "" {
				omitted++
				continue
			}
			stated++
			want := outcome{title: searched[i].Title, tone: searched[i].Tone, sentence: searched[i].Sentence}
			if v.outcome != want {
				t.Errorf("a card for %s would say %v, but its page says %v", at, v.outcome, want)
			}
		}
	}
	return stated, omitted
}

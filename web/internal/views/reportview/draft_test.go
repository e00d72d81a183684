package reportview

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/scenarios/kit"
	"interleave/scenarios/testdata/clustertest"
)

// A preset needs no Title. Its point then names the property that its run violates.
func TestPresetWithoutTitleHasWords(t *testing.T) {
	declared := clustertest.Declaration(clustertest.Options{FailsInOneMix: true})
	declared.Presets = []engine.Preset{
		{Name: "report", Events: clustertest.FailingRun, Headline: "durable"},
		{Name: "found", Events: clustertest.FailingRun, Headline: "durable", Ours: true},
		{Name: "limit", Events: clustertest.FailingRun, Headline: "durable", Setup: clustertest.FailingMix},
	}
	runs := map[string]bool{}
	for _, p := range searchedView(t, kit.Ready(declared)).Answer.points() {
		if !p.hasRun() || p.isAboutFix() {
			continue
		}
		runs[p.Run.Preset] = true
		if want := "“A closed log has every acknowledged entry” is violated"; !strings.Contains(p.Says, want) {
			t.Errorf("the point of the preset %q says %q, want %q in it", p.Run.Preset, p.Says, want)
		}
	}
	if len(runs) != len(declared.Presets) {
		t.Errorf("the points have the runs %v, want one for each preset", runs)
	}
}

func TestCommentDoesNotSpeakOfTheModelAuthorsModel(t *testing.T) {
	comment := searchedView(t, clustertest.Scenario(clustertest.Options{})).Share.Jira
	if want := "h3. LOGS-1, in a model: "; !strings.HasPrefix(comment, want) {
		t.Errorf("the comment is\n%s\nwant it to begin with %q", comment, want)
	}
}

// Without Bounds, nothing stands in for the size of a setup.
func TestCheckWithoutBounds(t *testing.T) {
	v := searchedView(t, clustertest.Scenario(clustertest.Options{}))
	details := plainWords(markupOf(t, v.searchDetails()))
	if want := "The search The search is complete."; !strings.HasPrefix(details, want) {
		t.Errorf("the details are %q, want them to begin with %q", details, want)
	}
	if want := "states were checked)"; !strings.Contains(details, want) {
		t.Errorf("the details are %q, want them to contain %q", details, want)
	}
}

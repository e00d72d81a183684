package diagram_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/enginetest"
	"interleave/engine/render/commentary"
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
)

// A shownCure is what [diagram.Diagram.Cure] returns, without the index of the item.
type shownCure struct {
	Node    string
	Place   string
	Failure string
}

func cureOf(drawn *diagram.Diagram) (c shownCure) {
	c.Node, c.Place, _, c.Failure = drawn.Cure()
	return c
}

func TestCureQuotesTheFailure(t *testing.T) {
	for _, c := range []struct {
		link  string
		since int
		want  shownCure
	}{
		{link: "hdds-17458?p=report", since: 29, want: shownCure{"om2", "deletebucket-returns", "CONTAINS_SNAPSHOT"}},
		{link: "hdds-17579?p=lesson", since: 20, want: shownCure{"client", "read", "KEY_NOT_FOUND"}},
		{link: "hdds-16832?p=report", since: 57, want: shownCure{"a", "checkpoint-install", "NullPointerException"}},
		{link: "hdds-16804?p=lesson", since: 13, want: shownCure{"d1", "containers", "not done"}},
		{link: "hdds-16810?p=report", since: 12, want: shownCure{"d3", "container-bcsid", "4"}},
		{link: "hdds-16810?p=b", since: 15, want: shownCure{"d3", "container-bcsid", "4"}}, // it ends at a bound
	} {
		before, _ := annotated(t, c.link, engine.SetupPatched, c.since-1)
		if got := cureOf(before); got != (shownCure{}) {
			t.Errorf("%s, patched, has the cure %v at step %d, want it from step %d", c.link, got, c.since-1, c.since)
		}
		for _, step := range []int{c.since, end} {
			drawn, _ := annotated(t, c.link, engine.SetupPatched, step)
			if diff := cmp.Diff(c.want, cureOf(drawn)); diff != "" {
				t.Errorf("the cure of %s, patched, at step %d (-want +got):\n%s", c.link, step, diff)
			}
		}
	}
}

// The quote replaces the grey notes on the same variable, and reaches the tip and a screen reader.
func TestCureIsSaidOnce(t *testing.T) {
	const note = "unpatched: 4"
	uncured, _ := annotated(t, "hdds-16810?v=d2.cap.d3.cap&p=report", "", end)
	if markup := render(t, uncured.Render(diagram.Options{})); !strings.Contains(markup, note) {
		t.Fatalf("a run with mixed versions, which has no cure, lacks the note %q", note)
	}
	drawn, _ := annotated(t, "hdds-16810?p=report", engine.SetupPatched, end)
	markup := render(t, drawn.Render(diagram.Options{}))
	if strings.Contains(markup, note) {
		t.Errorf("the diagram has the note %q beside the cure", note)
	}
	for reader, want := range map[string]string{
		"the quote":       `class="quote"`,
		"the tip":         `without the patch: 4"`,
		"a screen reader": `failure prevented, without the patch: 4`,
	} {
		if !strings.Contains(markup, want) {
			t.Errorf("for %s, the diagram lacks %q", reader, want)
		}
	}
	if legend := render(t, drawn.UsedLegend(diagram.Options{})); !strings.Contains(legend, "failure prevented") {
		t.Errorf("the legend does not explain the cure: %s", legend)
	}
}

func TestCureDependsOnThePage(t *testing.T) {
	const link = "hdds-16810?p=report"
	drawn, _ := annotated(t, link, engine.SetupPatched, 12)
	failed, _ := annotated(t, link, "", 12)
	notYetFailed, _ := annotated(t, link, "", 11)
	for _, c := range []struct {
		page     string
		options  diagram.Options
		isGreen  bool
		hasQuote bool
	}{
		{page: "Run", isGreen: true, hasQuote: true},
		{page: "a chapter", options: diagram.Options{Discussed: func(scene.Place) bool { return true }}},
		{page: "Compare, beside the red item", options: diagram.Options{Twin: failed.Scene}, isGreen: true},
		{page: "Compare, beside a plain item", options: diagram.Options{Twin: notYetFailed.Scene}},
	} {
		markup := render(t, drawn.Render(c.options))
		if got := marked(markup, "cured") != nil; got != c.isGreen {
			t.Errorf("on %s, the item is green: %t, want %t", c.page, got, c.isGreen)
		}
		if got := marked(markup, "quote") != nil; got != c.hasQuote {
			t.Errorf("on %s, the item has a quote: %t, want %t", c.page, got, c.hasQuote)
		}
	}
}

func TestCureStandsOnThePreventedFailure(t *testing.T) { testCureStandsOnThePreventedFailure(t, 2) }

// testCureStandsOnThePreventedFailure takes the first presets of each report, and as many seeded random runs.
// It checks each in its own versions and with the patch.
func testCureStandsOnThePreventedFailure(t *testing.T, runs int) {
	cures := 0
	for _, s := range reports() {
		var all []address.Address
		for _, preset := range s.Presets[:min(runs, len(s.Presets))] {
			setup, schedule, _ := s.Preset(preset.Name)
			all = append(all, address.Of(s, setup, schedule))
		}
		random := rand.New(rand.NewPCG(15, 1))
		for range runs {
			all = append(all, enginetest.RandomRun(s, random))
		}
		for _, at := range all {
			patched, _ := compare.WithRole(at.Setup, engine.SetupPatched)
			for _, setup := range slices.Compact([]engine.Setup{at.Setup, patched}) {
				if checkCure(t, at.WithSetup(setup)) {
					cures++
				}
			}
		}
	}
	if want := len(reports()) - 1; cures < want {
		t.Errorf("%d runs have a cure, want at least %d", cures, want)
	}
	t.Logf("%d runs have a cure", cures)
}

// checkCure reports whether a run ends with a green item. If so, the run's box must have ✓, and the unpatched replay
// must first fail with that item in solid red.
func checkCure(t *testing.T, at address.Address) bool {
	t.Helper()
	result := analysis.Analyze(analysis.ReplayOnly(), at)
	outcome := commentary.NewSaved(result).Outcome()
	drawn := drawStep(result, result.Extended.Trace.Len())
	green := marked(render(t, drawn.Render(diagram.Options{})), "cured")
	if green == nil {
		return false
	}
	if outcome.Sign != analysis.Good {
		t.Errorf("%s has a green item, but its box says %q, want ✓", at, outcome)
	}
	unpatched := result.WithRole(engine.SetupUnpatched)
	failure := unpatched.Extended.Landmarks.Failure
	if failure < 0 {
		t.Errorf("%s has a green item, but does not fail without the patch", at)
		return true
	}
	failed := render(t, drawStep(unpatched, failure).Render(diagram.Options{}))
	if red := slices.Compact(marked(failed, "harm badged")); !slices.Equal(green, red) {
		t.Errorf("%s is green at %q, want it at %q, which is red without the patch", at, green, red)
	}
	return true
}

func drawStep(result *analysis.Result, step int) *diagram.Diagram {
	drawn := diagram.New(result.Address.Scenario, result.Extended.Trace, step, max(0, step-1))
	diagram.NewAnnotator(result).Annotate(drawn, step)
	return drawn
}

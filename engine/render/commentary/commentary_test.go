package commentary_test

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"testing"
	"unicode/utf8"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/enginetest"
	"interleave/engine/render/commentary"
	"interleave/engine/render/timeline"
	"interleave/engine/report/assess"
	"interleave/engine/scene"
	"interleave/engine/verdict"
	"interleave/scenarios"
)

var reports = sync.OnceValue(func() []*engine.Scenario { return enginetest.ReuseMachines(scenarios.All()) })

func parse(t *testing.T, link string) address.Address {
	t.Helper()
	id, query, _ := strings.Cut(link, "?")
	at, err := address.Parse(reports(), "/s/"+id, query)
	if err != nil {
		t.Fatal(err)
	}
	return at
}

func tell(backend analysis.Backend, at address.Address) commentary.Commentary {
	result := analysis.Analyze(backend, at)
	n := commentary.New(verdict.OfEnding(result)).WithTimeline(timeline.OfExtendedRun(result.Extended))
	n.IsOwn = at.Preset == ""
	return n
}

func TestExplanationBelongsToItsFailure(t *testing.T) {
	const ours = "this failure is not in the ticket"
	// After these events only the patched run stalls, but in Ratis, where other runs stall without the patch too.
	const leaderCrash = "v=crash.on&e=cx2.el3&p=report"
	const patchedLeaderCrash = "v=a.add-always.b.add-always.c.add-always.crash.on&e=cx2.el3&p=report"
	for _, c := range []struct {
		link, scope, names string
		hasDiff            bool
		limit              string
	}{
		{link: "hdds-17458?k=15&p=report", hasDiff: true},
		{
			link:  "hdds-16832?p=limit-waiting",
			scope: "other-problem",
			names: "Not this bug",
			limit: ours,
		},
		{link: "hdds-16810?p=limit", scope: "only-patched", hasDiff: true, limit: "known limitation"},
		{link: "hdds-16804?p=limit", scope: "both-versions", limit: "known limitation"},
		{link: "hdds-13086?p=report", scope: "only-patched", hasDiff: true, limit: ours},
		{link: "hdds-13086?p=patched", scope: "only-patched", hasDiff: true, limit: ours},
		{link: "hdds-17579?p=stuck", scope: "only-patched", hasDiff: true},
		{
			link:    "hdds-16832?" + leaderCrash,
			scope:   "fails-anyway",
			names:   "The patched run’s failure is not this bug",
			hasDiff: true,
			limit:   ours,
		},
		{link: "hdds-16832?" + patchedLeaderCrash, scope: "other-problem", names: "Not this bug", limit: ours},
		{link: "hdds-16810?p=mixed", scope: "lacks-patch", names: "d2", hasDiff: true},
		{link: "hdds-17458?v=om1.wait&k=15&p=report", scope: "lacks-patch", names: "om2", hasDiff: true},
	} {
		got := tell(nil, parse(t, c.link)).Facts()
		if got.Why == "" {
			t.Errorf("%s: Why is empty, want an explanation", c.link)
		}
		if got.Scope != c.scope {
			t.Errorf("%s: Scope = %q, want %q", c.link, got.Scope, c.scope)
		}
		if !strings.HasPrefix(got.ScopeText, c.names) {
			t.Errorf("%s: ScopeText = %q, want it to begin with %q", c.link, got.ScopeText, c.names)
		}
		if got.HasDiff != c.hasDiff {
			t.Errorf("%s: HasDiff = %v, want %v", c.link, got.HasDiff, c.hasDiff)
		}
		if got.Limit != c.limit {
			t.Errorf("%s: Limit = %q, want %q", c.link, got.Limit, c.limit)
		}
	}
}

func TestTextSaysOnceThatAFailureIsNotTheTickets(t *testing.T) {
	for link, want := range map[string]bool{"hdds-16832?p=limit-waiting": false, "hdds-16810?p=missing": true} {
		if text := tell(nil, parse(t, link)).Text(); strings.Contains(text, "not in the ticket") != want {
			t.Errorf("%s has the label: %v, want %v:\n%s", link, !want, want, text)
		}
	}
}

func TestOnlyAFailureOrAFixIsExplained(t *testing.T) {
	for link, want := range map[string]bool{
		"hdds-17458?k=14&p=report":                               false,
		"hdds-17458?v=om1.wait.om2.wait&k=15&p=report":           false,
		"hdds-17458?v=om1.wait.om2.wait&a=99&p=report":           true,
		"hdds-17458?v=om1.wait.om2.wait&a=99&p=control-together": false, // the patch has nothing to do
	} {
		if got := tell(nil, parse(t, link)).Facts(); got.IsExplained != want {
			t.Errorf("%s: explained %v, want %v", link, got.IsExplained, want)
		}
	}
}

func TestHeadline(t *testing.T) {
	for link, tone := range map[string]assess.Tone{ // of an outcome; "" for an event
		"hdds-16810?k=3&p=report":                      "",
		"hdds-16810?k=12&p=report":                     assess.Bad,
		"hdds-16810?k=13&p=report":                     "",
		"hdds-16810?p=report":                          assess.Bad,
		"hdds-17579?p=report":                          "", // it has recovered
		"hdds-17458?a=99&p=control-together":           assess.Good,
		"hdds-17458?v=om1.wait.om2.wait&a=99&p=report": assess.Good,
	} {
		n := tell(nil, parse(t, link))
		h := n.Headline(scene.Scene{})
		f := n.Result.Extended
		event := cmp.Or(f.Trace.KeyEvent(n.Step).Caption, f.Headline(n.Step))
		if want := tone != ""; h.IsOutcome != want {
			t.Errorf("%s: the headline %q has IsOutcome = %v, want %v", link, h.Text, h.IsOutcome, want)
		}
		if h.IsOutcome && h.Tone != tone {
			t.Errorf("%s: the outcome has the tone %q, want %q", link, h.Tone, tone)
		}
		if h.IsOutcome && h.Text == event {
			t.Errorf("%s: the headline repeats the event %q, want the outcome", link, event)
		}
		if !h.IsOutcome && h.Text != event {
			t.Errorf("%s: the headline is %q, want the event %q", link, h.Text, event)
		}
		if n.Step == f.Landmarks.Failure && h.Line != n.Result.Summarize(n.Step).Impact {
			t.Errorf("%s: %q is not the impact", link, h.Line)
		}
	}
}

func TestRows(t *testing.T) {
	for link, want := range map[string][]int{
		"hdds-17458?k=3&p=report":  {3, 7, 10, 11, 14, 15, 22, 26},
		"hdds-17458?e=a1.a1.a1.a2": {3, 4}, // a reader's run ends at its last event, though that is routine
		"hdds-17458":               nil,
	} {
		if got := tell(analysis.ReplayOnly(), parse(t, link)).Facts().Steps; !slices.Equal(got, want) {
			t.Errorf("%s has rows at %v, want %v", link, got, want)
		}
	}
	long := tell(analysis.ReplayOnly(), parse(t, "hdds-17458?v=pause.on&k=200&p=report&e=p2"+strings.Repeat(".p1.u1", 200))).Facts().Steps
	if len(long) > 52 || !slices.Contains(long, 15) || !slices.Contains(long, 200) {
		t.Errorf("a long run at step 200 has rows at %v, want its failure and those nearby", long)
	}
}

// TestStoriesOfAllPresets checks that no failure lacks its words, and that those fit their places.
func TestStoriesOfAllPresets(t *testing.T) {
	const maxLabel, maxRow = 25, 90
	for _, s := range reports() {
		if s.Premise == "" {
			t.Errorf("%s has no premise", s.ID)
		}
		for _, preset := range s.Presets {
			link := s.ID + "?a=999&p=" + preset.Name
			n := tell(analysis.ReplayOnly(), parse(t, link))
			facts := n.Facts()
			if fails := n.Result.Extended.Landmarks.Failure >= 0; fails != (facts.Why != "") || fails != slices.Contains(facts.Looks, "failure") {
				t.Errorf("%s: fails %v, but has the why %q and the rows %q", link, fails, facts.Why, facts.Looks)
			}
			for _, o := range n.Outcomes() {
				if o.Label == "" || utf8.RuneCountInString(o.Label) > maxLabel {
					t.Errorf("%s: the outcome %q does not fit its box", link, o.Label)
				}
			}
			for _, text := range facts.Texts {
				if utf8.RuneCountInString(text) > maxRow {
					t.Errorf("%s: the row %q takes more than two lines", link, text)
				}
			}
		}
	}
}

func TestStoryHasNoFiller(t *testing.T) {
	for _, mechanic := range []string{"", "The author's cause."} {
		s := engine.Find(scenarios.All(), "hdds-17458")
		s.Ending = nil
		s.Mechanic = mechanic
		at, err := address.Parse([]*engine.Scenario{s}, "/s/"+s.ID, "k=15&p=report")
		if err != nil {
			t.Fatal(err)
		}
		n := tell(analysis.ReplayOnly(), at)
		facts := n.Facts()
		note := "the patch. An OM"
		if facts.Why != mechanic || !strings.HasPrefix(facts.Patch, note) || n.Headline(scene.Scene{}).Line != s.Impact {
			t.Errorf("got %+v, want only the scenario's mechanic, impact and note", facts)
		}
	}
}

func TestOnlyAModelThatChecksItsDataRecovers(t *testing.T) {
	const link = "hdds-17579?p=report"
	unchecked := engine.Find(scenarios.All(), "hdds-17579")
	unchecked.Ending = nil
	at, err := address.Parse([]*engine.Scenario{unchecked}, "/s/"+unchecked.ID, "p=report")
	if err != nil {
		t.Fatal(err)
	}
	for want, at := range map[bool]address.Address{true: parse(t, link), false: at} {
		facts := tell(analysis.ReplayOnly(), at).Facts()
		if row := slices.Index(facts.Looks, "recovered"); row < 0 || strings.Contains(facts.Texts[row], "recovered") != want {
			t.Errorf("the rows are %q, want a recovery: %v", facts.Texts, want)
		}
	}
}

func TestPictureWarnsOfAnotherOrder(t *testing.T) {
	for link, want := range map[string]bool{"hdds-17458?v=om2.wait&p=report": true, "hdds-17458?p=patched": false} {
		warnings := tell(nil, parse(t, link)).OtherRuns()
		if got := strings.Contains(warnings[0].Title, "another one fails"); got != want {
			t.Errorf("%s has the warnings %q; want the first to say that another one fails: %v", link, warnings, want)
		}
	}
}

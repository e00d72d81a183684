package onefile

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/enginetest"
	"interleave/engine/explore"
	"interleave/scenarios/kit"
)

func TestLint(t *testing.T) { enginetest.Lint(t, Scenario()) }

func TestScenes(t *testing.T) { enginetest.Scenes(t, Scenario(), nil) }

func TestOnlyUnpatchedFails(t *testing.T) {
	s := Scenario()
	if warnings := slices.Concat(s.Warnings, s.StalePresets(), s.Oversights()); len(warnings) > 0 {
		t.Errorf("a new draft has the warnings %q, want none", warnings)
	}
	for name, want := range map[string]bool{"shipped": true, "patched": false} {
		setup, _ := s.Named(name)
		if r := explore.Search(t.Context(), setup.Machine(), explore.Options{}); r.Failed() != want || r.Ended != explore.Exhausted {
			t.Errorf("%s fails: %v, and its search is %s; want %v and %s", name, r.Failed(), r.Ended, want, explore.Exhausted)
		}
	}
}

func TestReplicasDivergeOnlyUnpatched(t *testing.T) {
	s := Scenario()
	_, events, _ := s.Preset("report")
	for name, want := range map[string]string{"shipped": "✕ diverged", "patched": "n2 lags"} {
		setup, _ := s.Named(name)
		f := analysis.Extend(nil, setup, events)
		got := f.Replicas().At(f.StepsBeforeTail).Among("cached-balance", []string{"n1", "n2"}).Sign()
		if got != want || (f.Convergence() >= 0) != (name == "patched") {
			t.Errorf("%s: the sign is %q, want %q; it converges at step %d", name, got, want, f.Convergence())
		}
	}
}

func TestReportRunIsFound(t *testing.T) {
	const shortest = "p1.p1.p2.p2.a1.a1.a2.f2.x2.r2"
	for name, c := range map[string]struct {
		declared         engine.Preset
		isFinished       bool
		headline, events string
		warning          string
	}{
		"nothing declared": {headline: "agreement", events: shortest},
		"own events":       {declared: engine.Preset{Events: "p1"}, events: "p1"},
		"finished report":  {isFinished: true},
		"no bug":           {declared: engine.Preset{Setup: "patched"}, warning: "no property fails"},
		"misspelt":         {declared: engine.Preset{Headline: "agree"}, warning: `no property "agree" fails`},
	} {
		draft := *Scenario()
		c.declared.Name = "report"
		draft.Presets = []engine.Preset{c.declared}
		draft.Draft = !c.isFinished
		s := kit.Ready(draft)
		got, ok := s.ReportPreset()
		if got.Headline != c.headline {
			t.Errorf("%s: the preset has the headline %q, want %q", name, got.Headline, c.headline)
		}
		if got.Events != c.events {
			t.Errorf("%s: the preset has the events %q, want %q", name, got.Events, c.events)
		}
		if want := c.warning == ""; ok != want {
			t.Errorf("%s: ReportPreset finds a preset: %t, want %t", name, ok, want)
		}
		if !strings.Contains(strings.Join(s.Warnings, ""), c.warning) {
			t.Errorf("%s: the warnings are %q, want one with %q", name, s.Warnings, c.warning)
		}
	}
}

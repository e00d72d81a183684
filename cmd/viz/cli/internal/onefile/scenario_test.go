package onefile

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/explore"
	"interleave/scenarios/kit"
)

func TestLint(t *testing.T) { enginetest.Lint(t, Scenario()) }

func TestScenes(t *testing.T) { enginetest.Scenes(t, Scenario(), nil) }

func TestOnlyUnpatchedFails(t *testing.T) {
	s := Scenario()
	if warnings := slices.Concat(s.Warnings, s.StalePresets(), s.Oversights()); len(warnings) > 0 {
		t.Errorf("a new draft has the warnings %q", warnings)
	}
	for name, want := range map[string]bool{"shipped": true, "patched": false} {
		setup, _ := s.Named(name)
		if r := explore.Search(t.Context(), setup.Machine(), explore.Options{}); r.Failed() != want || r.Ended != explore.Exhausted {
			t.Errorf("%s fails: %v, and its search is %s", name, r.Failed(), r.Ended)
		}
	}
}

func TestReportRunIsFound(t *testing.T) {
	const shortest = "w1.w1.o2-1-2.d2-1.d2-1"
	for name, c := range map[string]struct {
		declared         engine.Preset
		isFinished       bool
		headline, events string
		warning          string
	}{
		"nothing declared": {headline: "agreement", events: shortest},
		"liveness":         {declared: engine.Preset{Headline: "replicated"}, headline: "replicated", events: "*"},
		"own events":       {declared: engine.Preset{Events: "w1"}, events: "w1"},
		"finished report":  {isFinished: true},
		"no bug":           {declared: engine.Preset{Setup: "patched"}, warning: "no property fails"},
		"misspelt":         {declared: engine.Preset{Headline: "agree"}, warning: `no property "agree" fails`},
	} {
		draft := *Scenario()
		c.declared.Name = "report"
		draft.Presets, draft.Draft = []engine.Preset{c.declared}, !c.isFinished
		s := kit.Ready(draft)
		got, ok := s.ReportPreset()
		if c.events == "*" && len(s.StalePresets()) == 0 { // any run that violates the property
			c.events = got.Events
		}
		if got.Headline != c.headline || got.Events != c.events || ok != (c.warning == "") || !strings.Contains(strings.Join(s.Warnings, ""), c.warning) {
			t.Errorf("%s: the preset is %+v, with the warnings %q", name, got, s.Warnings)
		}
	}
}

package enginetest_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/scenarios/hdds13086"
)

// A minimal draft passes the lint. It needs no preset, essence, stories, claims or upstream status.
func TestDraftPassesLint(t *testing.T) { enginetest.Lint(t, enginetest.Failing(enginetest.NoFault)) }

// TestLintAtTheEnd checks that the report's preset may violate a property by ending too early.
func TestLintAtTheEnd(t *testing.T) {
	s := *hdds13086.Scenario()
	s.Presets = []engine.Preset{{Name: "report", Headline: "asked-in-the-end", Setup: "patched", Events: "rq1.dp1.mv4.rq1.dp1.p1.f3"}}
	s.AnswerText = "" // it cites the other presets
	ready, err := s.Ready()
	if err != nil {
		t.Fatal(err)
	}
	enginetest.Lint(t, ready)
}

//go:build long

package scenarios_test

import (
	"math/rand/v2"
	"testing"
	"unicode/utf8"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/enginetest"
)

// synopsesOf returns the words for each property that a run or its tail violates, at the first step that does.
func synopsesOf(at address.Address) (engine.Trace, map[string]engine.Synopsis) {
	f := analysis.Extend(nil, at.Setup, at.Schedule)
	ending := at.Scenario.Ending(at.Setup)
	all := map[string]engine.Synopsis{}
	for n, step := range f.Trace.Steps {
		for _, v := range step.Properties {
			if _, isKnown := all[v.Property]; !isKnown && (v.IsRequiredViolation() || n == f.Trace.Len() && v.Never != "") {
				all[v.Property] = ending.Synopsis(engine.Moment{Trace: f.Trace, Step: n, Harm: n, Rule: v.Property, Acts: f.Landmarks.Acts})
			}
		}
	}
	return f.Trace, all
}

func presetAddress(t *testing.T, s *engine.Scenario, name string) address.Address {
	t.Helper()
	setup, schedule, err := s.Preset(name)
	if err != nil {
		t.Fatal(err)
	}
	return address.Of(s, setup, schedule)
}

// TestEachViolationHasShortWords covers all violated properties, since a story may name any of them.
func TestEachViolationHasShortWords(t *testing.T) {
	const randomRuns, maxOutcome, maxRow = 60, 25, 90
	for _, s := range listed() {
		if s.Draft {
			continue
		}
		var runs []address.Address
		for _, p := range s.Presets {
			runs = append(runs, presetAddress(t, s, p.Name))
		}
		random := rand.New(rand.NewPCG(9, 9))
		for range randomRuns {
			runs = append(runs, enginetest.RandomRun(s, random))
		}
		for _, at := range runs {
			trace, synopses := synopsesOf(at)
			for property, words := range synopses {
				if words.Outcome == "" || utf8.RuneCountInString(words.Outcome) > maxOutcome || utf8.RuneCountInString(words.Failure) > maxRow {
					t.Errorf("%s: %s has the outcome %q and the row %q, want 1 to %d and at most %d characters",
						at, property, words.Outcome, words.Failure, maxOutcome, maxRow)
				}
			}
			for n := range trace.Steps {
				if caption := trace.KeyEvent(n).Caption; utf8.RuneCountInString(caption) > maxRow {
					t.Errorf("%s: the row %q takes more than two lines", at, caption)
				}
			}
		}
	}
}

// TestOpenContainerIsItsOwnFailure uses a run in which only the patch keeps the container open, while
// a BCSID stays low in both versions.
func TestOpenContainerIsItsOwnFailure(t *testing.T) {
	patched := presetAddress(t, engine.Find(listed(), "hdds-16810"), "limit")
	_, synopses := synopsesOf(patched)
	open := synopses["closable"]
	low := synopses["bcsid-converges"]
	if open.Failure == "" {
		t.Error("the synopsis of closable names no failure, want one")
	}
	if low.Failure == "" {
		t.Error("the synopsis of bcsid-converges names no failure, want one")
	}
	if open.Failure == low.Failure {
		t.Errorf("closable and bcsid-converges both have the failure %q, want different words", open.Failure)
	}
	unpatched, _ := compare.WithRole(patched.Setup, engine.SetupUnpatched)
	_, synopses = synopsesOf(patched.WithSetup(unpatched))
	if outcome := synopses["bcsid-converges"].Outcome; outcome == open.Outcome {
		t.Errorf("both versions have the outcome %q, want it only where the container stays open", outcome)
	}
}

package hdds16810_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/scenarios/hdds16810"
)

// TestAdoptingIsSafeIfTheTreeIsWrittenFirst backs what answer.txt says about HDDS-16011.
func TestAdoptingIsSafeIfTheTreeIsWrittenFirst(t *testing.T) {
	for words, want := range map[string]engine.Outcome{
		"adopt-any-b":                                  engine.Violated,
		"adopt-any-b d*-raise=tree-first":              engine.Holds,
		"adopt-any-b d*-raise=tree-first grain=fine-2": engine.Holds,
		"adopt-any-stuck d*-raise=tree-first":          engine.Holds,
	} {
		setup, err := hdds16810.Scenario().Setup(words)
		if err != nil {
			t.Fatal(err)
		}
		result := explore.Search(t.Context(), setup.Machine(), explore.Options{})
		if got, _ := result.Answer("bcsid-held"); !result.Complete || got.Verdict != want {
			t.Errorf("%s: the verdict is %v, want %v", words, got.Verdict, want)
		}
		t.Log(words, result.States)
	}
}

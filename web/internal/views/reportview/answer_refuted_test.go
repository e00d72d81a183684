package reportview

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/report/fix"
	"interleave/scenarios/hdds13086"
)

func TestRefutedPatchIsNotFixed(t *testing.T) {
	for _, hasAnswerFile := range []bool{false, true} {
		s := hdds13086.Scenario()
		unpatched := s.Default().Machine()
		s.Build = func(engine.Setup) engine.Machine { return unpatched }
		if !hasAnswerFile {
			s.Answer = ""
		}
		h := unsearchedHandler(t, s)
		searchAll(t, h, s)
		a := h.Answers.of(s, h.Snapshot(s))
		isRefutation := func(p answerPoint) bool {
			return p.line() == topicLeaves && p.Method == bySearch && p.Run.Setup == PatchedSetup(s) && p.Run.Preset == ""
		}
		if a.Verdict.Tone != fix.Bad || !slices.ContainsFunc(a.points(), isRefutation) {
			t.Errorf("with answer.txt: %v; below %+v stands no counterexample", hasAnswerFile, a.Verdict)
		}
		if slices.Contains(topicsOf(a), topicFixes) {
			t.Errorf("with answer.txt: %v; something stands under Fixed", hasAnswerFile)
		}
	}
}

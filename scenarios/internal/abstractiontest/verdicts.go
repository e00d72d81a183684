package abstractiontest

import (
	"fmt"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/explore"
)

// Setup returns the setup that words describe.
func Setup(t *testing.T, s *engine.Scenario, words string) engine.Setup {
	t.Helper()
	setup, err := s.Setup(words)
	if err != nil {
		t.Fatal(err)
	}
	return setup
}

// Verdicts searches the abstraction of each given setup. Every invariant and liveness property must
// hold, with the counts of verdicts-abstract.txt, which -update writes.
func Verdicts(t *testing.T, s *engine.Scenario, abstract func(engine.Setup) engine.Machine, setups ...string) {
	t.Helper()
	const golden = "verdicts-abstract.txt"
	got := "# What a complete search proves on an abstraction of each setup: see README.md. Written by a test:\n" +
		"# go test -tags long,proofs -run 'TestLargeAbstraction$' -update\n"
	for _, words := range setups {
		setup := Setup(t, s, words)
		result := explore.Search(t.Context(), abstract(setup), explore.Options{MaxStates: 12_000_000, MaxMemory: 3 << 30})
		block, err := formatProof(setup, result)
		if err != nil {
			t.Fatalf("%s: %v", words, err)
		}
		got += block
	}
	const advice = "if that is meant, delete this report's line in scenarios/fingerprints.txt, and run go test ./scenarios -run Fingerprints -update"
	enginetest.EmbeddedGolden(t, golden, s.AbstractVerdicts, got, advice)
}

// formatProof formats the search result of a setup's abstraction as the block that abstraction.FindProof reads. It fails
// unless every invariant and liveness property holds, because some of these properties express the assumptions of
// the abstraction.
func formatProof(setup engine.Setup, r explore.Result) (string, error) {
	if !r.Complete {
		return "", fmt.Errorf("the search is incomplete: %s", r.Summary())
	}
	text := fmt.Sprintf("\nsetup %s\n%d states, %d transitions, depth %d\n", setup.Label(), r.States, r.Transitions, r.Depth)
	for _, a := range r.Answers {
		if a.Kind == engine.KindReachable {
			continue
		}
		if a.Verdict != engine.Holds {
			return "", fmt.Errorf("%s is %s in the abstraction: %s", a.Name, a.Verdict, a.Reason)
		}
		text += a.Name + " holds\n"
	}
	return text, nil
}

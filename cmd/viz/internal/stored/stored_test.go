package stored_test

import (
	"strings"
	"sync/atomic"
	"testing"

	"interleave/cmd/viz/internal/stored"
	"interleave/engine"
	"interleave/engine/explore/results"
	"interleave/scenarios/hdds13086"
	"interleave/scenarios/testdata/clustertest"
)

func TestDropUntrusted(t *testing.T) {
	current := hdds13086.Scenario()
	unknown := hdds13086.Scenario()
	current.VerdictsAreCurrent = true
	unknown.AbstractVerdicts = "x"
	stored.DropUntrusted([]*engine.Scenario{current, unknown})
	if current.Verdicts == "" || unknown.Verdicts+unknown.AbstractVerdicts != "" {
		t.Errorf("the current report keeps %d bytes and the other one %d, want some and 0",
			len(current.Verdicts), len(unknown.Verdicts+unknown.AbstractVerdicts))
	}
}

func TestSearchFindsWhatIsStored(t *testing.T) {
	s := hdds13086.Scenario()
	want := s.Verdicts
	if r, warnings, err := stored.Search(t.Context(), s, results.MaxStates); r.Declared != want || warnings != nil || err != nil {
		t.Errorf("Search gives the warnings %q and the error %v, want neither. Its results are\n%s\nwant\n%s",
			warnings, err, r.Declared, want)
	}
}

func TestSearchReplacesAnOldProof(t *testing.T) {
	s := hdds13086.Scenario()
	guard := engine.Mutation{Kind: engine.Unguarded, Action: "pick", What: "the next task waits until c1 is reconciled"}
	build := s.Build
	s.Build = func(u engine.Setup) engine.Machine { return engine.Mutate(build(u), guard, new(atomic.Bool)) }
	turns, _ := s.Named("turns")
	if results.Read(s)[turns].Failed() {
		t.Fatal("the stored result is no proof")
	}
	if _, _, err := stored.Search(t.Context(), s, results.MaxStates); err != nil || !results.Read(s)[turns].Failed() {
		t.Errorf("the old proof is kept: %v", err)
	}
}

func TestTooLargeSetupIsLeftOutWithAWarning(t *testing.T) {
	const states = 130 // the unpatched version has 156, and the others 119
	s := hdds13086.Scenario()
	_, warnings, err := stored.Search(t.Context(), s, states)
	if err != nil {
		t.Fatalf("Search with at most %d states: %v", states, err)
	}
	known := results.Read(s)
	patched, _ := s.Patched()
	if _, isKnown := known[s.Default()]; isKnown {
		t.Errorf("the unpatched setup has a result, want none within %d states", states)
	}
	if !known[patched].Complete {
		t.Errorf("the patched setup has no complete result, want one within %d states", states)
	}
	if len(warnings) != 1 || !strings.Contains(warnings[0], "shipped") {
		t.Errorf("the warnings are %q, want one about the setup shipped", warnings)
	}
}

func TestTooLargeRowIsLeftOutWithAWarning(t *testing.T) {
	const states = 9 // a row may have twice as many: enough with the patch on c2 (18), but not without it (20)
	s := clustertest.Scenario(clustertest.Options{})
	_, warnings, err := stored.Search(t.Context(), s, states)
	if err != nil {
		t.Fatalf("Search with at most %d states: %v", states, err)
	}
	for versions, isTooLarge := range map[string]bool{"c1=patched": true, "c2=patched": false} {
		setup, _ := s.Setup(versions)
		if _, isKnown := results.FindInTable(setup); isKnown == isTooLarge {
			t.Errorf("%s has a result: %v, want %v", versions, isKnown, !isTooLarge)
		}
		if hasWarning := strings.Contains(strings.Join(warnings, "\n"), `"`+versions+`"`); hasWarning != isTooLarge {
			t.Errorf("%s has a warning: %v, want %v; the warnings are %q", versions, hasWarning, isTooLarge, warnings)
		}
	}
}

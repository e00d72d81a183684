package hdds16832

import (
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/scenarios/internal/abstractiontest"
	"interleave/scenarios/kit"
)

// searchOverlap searches a setup with overlap=on for one invariant. edit may change the actions first.
func searchOverlap(t *testing.T, words string, edit func([]action), invariant func(*model, *state) engine.Reason) explore.PropertyResult {
	t.Helper()
	m := newModel(abstractiontest.Setup(t, Scenario(), words+" overlap=on"))
	actions := m.withWording(m.actions())
	edit(actions)
	check := func(s *state) engine.Reason { return invariant(m, s) }
	machine := engine.Compile(engine.Model[state]{
		Init:       m.initialState(),
		Actions:    actions,
		Names:      reasonNames(),
		Panels:     m.panels(),
		Filter:     engine.Filter[state]{Facts: m.filterFacts, Needs: factsNeededByEvent},
		Properties: []engine.Property[state]{engine.Always("tested", "The invariant of the test", check)},
	})
	a, _ := explore.Search(t.Context(), machine, explore.Options{}).Answer("tested")
	return a
}

// Check has one row for the exception that survives the patch, so no other mechanism may throw it.
func TestOnlyOldConfigurationThrowsWithPatch(t *testing.T) {
	knowsSourceUnlessDropped := func(m *model, s *state) engine.Reason {
		for x := range int8(oms) {
			o := &s.oms[x]
			isQueued := o.install.BlocksRun().Well()
			if isQueued && !o.members.Provider.Has(o.install.From) && !o.hasDroppedSource() {
				return engine.Because("{0:om} lacks the leader for another reason", int(x))
			}
		}
		return engine.Reason{}
	}
	for words, want := range map[string]engine.Outcome{"shipped": engine.Violated, "patched": engine.Holds} {
		if a := searchOverlap(t, words, func([]action) {}, knowsSourceUnlessDropped); a.Verdict != want {
			t.Errorf("%s: the invariant is %s after %s, want %s", words, a.Verdict, Scenario().Codes(a.Schedule), want)
		}
	}
}

// The condition of that row names only the log purge. The exception needs no election during the bootstrap.
func TestExceptionNeedsOverlappingSnapshot(t *testing.T) {
	for waiting, want := range map[string]engine.Outcome{"elect": engine.Violated, "snapshot": engine.Holds} {
		makeWait := func(actions []action) {
			a := &actions[slices.IndexFunc(actions, func(a action) bool { return a.Name == waiting })]
			blocks := a.Unless
			a.Unless = func(s *state, at engine.At) engine.Reason {
				if why := s.blocksWhileChanging(); !why.Well() {
					return why
				}
				return blocks(s, at)
			}
		}
		if a := searchOverlap(t, "patched", makeWait, (*model).installErrorsAreHandled); a.Verdict != want {
			t.Errorf("if %s waits for a bootstrap, no-unhandled-error is %s, want %s", waiting, a.Verdict, want)
		}
	}
}

// Unpatched, the setting allows both causes of the exception. A run names the one that it has.
func TestEndingTellsCausesApart(t *testing.T) {
	s := Scenario()
	for _, c := range []struct{ preset, setup, wantLimit string }{
		{preset: "report", setup: "cut=on overlap=on", wantLimit: ""},
		{preset: "limit-bootstrap", setup: "overlap=on", wantLimit: "limit-bootstrap"},
		{preset: "limit-bootstrap", setup: "patched overlap=on", wantLimit: "limit-bootstrap"},
	} {
		setup := abstractiontest.Setup(t, s, c.setup)
		_, events, _ := s.Preset(c.preset)
		trace := engine.Replay(setup.Machine(), events)
		m := newModel(setup)
		failure := kit.FirstStep(trace, func(s *state) bool { return !m.installErrorsAreHandled(s).Well() })
		if failure < 0 {
			t.Fatalf("%s with %s throws no exception", c.preset, c.setup)
		}
		at := engine.Moment{Trace: trace, Step: failure, Harm: failure, Rule: "no-unhandled-error", Acts: -1}
		if got := s.Ending(setup).Limit(at); got != c.wantLimit {
			t.Errorf("%s with %s shows the known limitation %q, want %q", c.preset, c.setup, got, c.wantLimit)
		}
		hasTicketCause := c.wantLimit == ""
		if got := (narrator{m}).whyStuck(at) == lacksFirstPeer; got != hasTicketCause {
			t.Errorf("%s with %s names the ticket's cause: %v, want %v", c.preset, c.setup, got, hasTicketCause)
		}
		if got := findRace(at).Step > 0; got != hasTicketCause {
			t.Errorf("%s with %s offers the ticket's race: %v, want %v", c.preset, c.setup, got, hasTicketCause)
		}
	}
}

// The abstraction proves no-unhandled-error, which the setting violates.
func TestNoProofCoversOverlap(t *testing.T) {
	s := Scenario()
	for _, words := range []string{"patched cut=on", "a=add-always cut=on"} {
		if _, ok := results.FindProof(abstractiontest.Setup(t, s, words)); !ok {
			t.Errorf("%s has no proof, want one", words)
		}
		if _, ok := results.FindProof(abstractiontest.Setup(t, s, words+" overlap=on")); ok {
			t.Errorf("%s overlap=on has a proof, want none", words)
		}
	}
}

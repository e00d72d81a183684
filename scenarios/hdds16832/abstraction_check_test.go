//go:build long

package hdds16832

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/scenarios/internal/abstractiontest"
)

// The report's setup in three versions.
const (
	nonePatched = "cut=on"
	om1Patched  = "a=add-always cut=on"
	allPatched  = "patched cut=on"
)

// boundedModel returns the model of a setup with another bound on its logs.
func boundedModel(t *testing.T, words string, entries int8) *model {
	m := newModel(abstractiontest.Setup(t, Scenario(), words))
	m.maxEntries = entries
	return m
}

func (m *model) newCrossCheck(abstract engine.Machine) abstractiontest.CrossCheck[state] {
	type move = abstractiontest.Move[state]
	image := func(s state) state { m.forget(&s); return s }
	stepper := abstractiontest.NewStepper[state](abstract)
	return abstractiontest.CrossCheck[state]{
		Model:    engine.Compile(engine.Model[state]{Init: m.initialState(), Actions: m.actions(), Properties: m.properties()}),
		Abstract: abstract,
		Images:   func(s state) []state { return []state{image(s)} },
		// Neither case recurs in an endless run that violates catch-up.
		MayTakeTwo: func(s state, e move) bool {
			return e.Action == "elect" || e.Action == "install" && m.laggingOMCatchesUp(&s).Well()
		},
		// While catch-up is unmet, the model must owe the same event. Taking it there must also pay the
		// debt of the abstraction: it is the same step, or it disables the abstract event.
		Justifies: func(s state, moves []move, fair move) bool {
			isSameEvent := func(e move) bool { return e.Code == fair.Code }
			return m.laggingOMCatchesUp(&s).Well() || slices.ContainsFunc(moves, func(e move) bool {
				return e.Fair && strings.HasPrefix(fair.Code, e.Code) &&
					(image(e.To) == fair.To || !slices.ContainsFunc(stepper.Moves(image(e.To)), isSameEvent))
			})
		},
	}
}

// TestLargeAbstractionFollows checks all states with short logs, and random runs at the full size.
func TestLargeAbstractionFollows(t *testing.T) {
	for _, words := range []string{allPatched, om1Patched, nonePatched} {
		for entries, runs := range map[int8]int{4: 0, 11: 2_000} {
			m := boundedModel(t, words, entries)
			if err := m.newCrossCheck(engine.Compile(m.abstractModel())).Run(runs); err != nil {
				t.Errorf("%s with %d entries: %v", words, entries, err)
			}
		}
	}
}

func TestLargeAbstractionHasTheBug(t *testing.T) {
	r := explore.Search(t.Context(), engine.Compile(boundedModel(t, nonePatched, 5).abstractModel()), explore.Options{})
	for _, name := range []string{"provider-mirrors-peers", "no-unhandled-error", "catch-up"} {
		if a, _ := r.Answer(name); a.Verdict != engine.Violated {
			t.Errorf("unpatched, %s is %s, want %s", name, a.Verdict, engine.Violated)
		}
	}
}

// No proof with overlap=on can be stored, because the assumptions of the argument fail there.
func TestAbstractionRefusesOverlap(t *testing.T) {
	for words, want := range map[string]engine.Outcome{allPatched: engine.Holds, allPatched + " overlap=on": engine.Violated} {
		r := explore.Search(t.Context(), engine.Compile(boundedModel(t, words, 4).abstractModel()), explore.Options{})
		if a, _ := r.Answer("abstraction-applies"); a.Verdict != want {
			t.Errorf("%s: abstraction-applies is %s, want %s", words, a.Verdict, want)
		}
	}
}

func TestUnsoundAbstractionIsNoticed(t *testing.T) {
	type abstract = engine.Model[state]
	find := func(a *abstract, name string) *action {
		return &a.Actions[slices.IndexFunc(a.Actions, func(x action) bool { return x.Name == name })]
	}
	for name, c := range map[string]struct {
		spoil func(*abstract)
		want  error
	}{
		"no election in a partition": {
			spoil: func(a *abstract) { find(a, "elect").Each = withGuess(argsForEachOM(), 0) },
			want:  abstractiontest.ErrCannotFollow,
		},
		"no late snapshot": {
			spoil: func(a *abstract) { find(a, "snapshot").Each = withGuess(argsForEachOM(), 6) },
			want:  abstractiontest.ErrCannotFollow,
		},
		"fair writes": {
			spoil: func(a *abstract) { find(a, "write").Fair = true },
			want:  abstractiontest.ErrExtraFairness,
		},
		"fair replication": {
			spoil: func(a *abstract) { find(a, "replicate").Fair = true },
			want:  abstractiontest.ErrExtraFairness,
		},
		"a blind invariant": {
			spoil: func(a *abstract) {
				a.Properties[0].Fails = func(*state) engine.Reason { return engine.Reason{} }
			},
			want: abstractiontest.ErrHidesViolation,
		},
	} {
		m := boundedModel(t, nonePatched, 11)
		spoiled := m.abstractModel()
		c.spoil(&spoiled)
		if err := m.newCrossCheck(engine.Compile(spoiled)).Run(2_000); !errors.Is(err, c.want) {
			t.Errorf("with %s the cross-check returns %v, want %v", name, err, c.want)
		}
	}
}

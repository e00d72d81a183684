package enginetest

import (
	"context"
	"fmt"
	"hash/maphash"
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/statespace"
)

// Mutation is a model in which one thing is removed or changed. If no search finds a difference, nothing that
// the scenario says depends on that thing.
type Mutation[S comparable] struct {
	Name   string
	Action string // the changed action; setups without its events are skipped; "": no setup is skipped
	Model  func(engine.Setup) engine.Model[S]
}

// Mutable holds a scenario's model, and the setups in which its mutations are searched.
type Mutable[S comparable] struct {
	Setups    []engine.Setup
	Model     func(engine.Setup) engine.Model[S]
	MaxStates int // the limit of each search; a larger space is compared only up to it

	before map[engine.Setup]searchSummary // the results of the model without a mutation
	seed   maphash.Seed
}

// Survivors returns the names of the mutations that no search detects, in order. It searches each mutation in
// one setup after another, until the result differs from the original model's. A difference is another
// verdict, length of a schedule, count or value of a state, or a panic. With -v it logs how each mutation was
// detected.
func (m *Mutable[S]) Survivors(t *testing.T, mutations []Mutation[S]) []string {
	t.Helper()
	m.before = map[engine.Setup]searchSummary{}
	m.seed = maphash.MakeSeed()
	var survivors []string
	for _, mutation := range mutations {
		if !slices.ContainsFunc(m.Setups, func(u engine.Setup) bool { return m.isDetectedIn(t, mutation, u) }) {
			survivors = append(survivors, mutation.Name)
		}
	}
	return survivors
}

// isDetectedIn reports whether a mutation changes the result of a search in a setup.
func (m *Mutable[S]) isDetectedIn(t *testing.T, mutation Mutation[S], u engine.Setup) bool {
	t.Helper()
	model := mutation.Model(u)
	if mutation.Action != "" && !hasEventOf(model, mutation.Action) {
		return false
	}
	if _, known := m.before[u]; !known {
		m.before[u] = m.summarizeSearch(m.Model(u))
	}
	before := m.before[u]
	now := m.summarizeSearch(model)
	if now != before {
		t.Logf("%s: in setup %s %s, otherwise %s", mutation.Name, u.Label(), now, before)
		return true
	}
	return false
}

// hasEventOf reports whether an event of an action exists.
func hasEventOf[S comparable](model engine.Model[S], action string) bool {
	return slices.ContainsFunc(engine.Compile(model).Events(), func(e engine.EventInfo) bool { return e.Action == action && e.Absent == "" })
}

// searchSummary holds what a search shows of a model, in a form that can be compared.
type searchSummary struct {
	found    string
	values   uint64 // a sum over the states and where their events lead, in any order
	violated bool   // something panics
}

func (s searchSummary) String() string {
	if s.violated {
		return "something panics"
	}
	return fmt.Sprintf("%s (values %x)", s.found, s.values>>48)
}

func (m *Mutable[S]) summarizeSearch(model engine.Model[S]) (seen searchSummary) {
	machine := engine.Compile(withRecoveredPanics(model, &seen.violated))
	seen.found = Found(explore.Search(context.Background(), machine, explore.Options{MaxStates: m.MaxStates, Threads: 1}))
	states, space := m.reachableStates(machine)
	for n, from := range states[:space.Expanded()] {
		for _, to := range space.Targets(n) {
			seen.values += maphash.Comparable(m.seed, [2]S{from, states[to]})
		}
	}
	return seen
}

// withRecoveredPanics returns a model whose functions set *panics instead of panicking. A mutation
// may remove the very guard that prevents a panic.
func withRecoveredPanics[S comparable](model engine.Model[S], panics *bool) engine.Model[S] {
	rescue := func() { *panics = recover() != nil || *panics }
	model.Actions = slices.Clone(model.Actions)
	model.Properties = slices.Clone(model.Properties)
	for i := range model.Actions {
		a := &model.Actions[i]
		unless := a.Unless
		do := a.Do
		a.Unless = func(s *S, at engine.At) (why engine.Reason) {
			why = engine.Because("it panics")
			defer rescue()
			return unless(s, at)
		}
		a.Do = func(s *S, at engine.At, r *engine.Recorder) {
			defer rescue()
			do(s, at, r)
		}
	}
	for i := range model.Properties {
		p := &model.Properties[i]
		fails := p.Fails
		p.Fails = func(s *S) engine.Reason {
			defer rescue()
			return fails(s)
		}
	}
	return model
}

// reachableStates returns the states that a search finds, up to MaxStates.
func (m *Mutable[S]) reachableStates(machine engine.Machine) ([]S, statespace.Space) {
	space := machine.Space(machine.Start(), statespace.Limits{States: m.MaxStates, Edges: true})
	worker := space.Worker()
	fits := true
	for first := 0; fits && first < space.Len(); {
		end := space.Len()
		worker.Expand(first, end)
		_, fits = worker.Commit()
		first = end
	}
	states := make([]S, space.Len())
	for n := range states {
		states[n] = space.State(n).(S)
	}
	return states, space
}

// Clauses returns one mutation for each clause of a guard, in which that clause no longer blocks
// its action. It finds only clauses that block an event in a state of some setup.
func (m *Mutable[S]) Clauses() []Mutation[S] {
	type clause struct{ action, text string }
	var clauses []clause
	seen := map[clause]bool{}
	for _, u := range m.Setups {
		model := m.Model(u)
		states, _ := m.reachableStates(engine.Compile(model))
		for _, s := range states {
			forEachBlockingReason(model, s, func(a engine.Action[S], text string) {
				if c := (clause{a.Name, text}); !seen[c] {
					seen[c] = true
					clauses = append(clauses, c)
				}
			})
		}
	}
	var mutations []Mutation[S]
	for _, c := range clauses {
		mutations = append(mutations, Mutation[S]{c.action + ": " + c.text, c.action, func(u engine.Setup) engine.Model[S] {
			return withoutGuardClause(m.Model(u), c.action, c.text)
		}})
	}
	return mutations
}

// forEachBlockingReason calls each with every reason for which an event of a model cannot happen in
// a state.
func forEachBlockingReason[S comparable](model engine.Model[S], s S, each func(engine.Action[S], string)) {
	for _, a := range model.Actions {
		for _, args := range a.Each {
			at := argumentNumbers(args)
			if a.Absent != nil && a.Absent(at) != "" {
				continue
			}
			if why := a.Unless(&s, at); !why.Well() {
				each(a, why.Text)
			}
		}
	}
}

func argumentNumbers(args []engine.Arg) (at engine.At) {
	for i, a := range args {
		at[i] = a.N
	}
	return at
}

// withoutGuardClause returns a model in which one reason no longer blocks an action.
func withoutGuardClause[S comparable](model engine.Model[S], action, text string) engine.Model[S] {
	for i := range model.Actions {
		a := &model.Actions[i]
		if a.Name != action {
			continue
		}
		unless := a.Unless
		a.Unless = func(s *S, at engine.At) engine.Reason {
			if why := unless(s, at); why.Text != text {
				return why
			}
			return engine.Reason{}
		}
	}
	return model
}

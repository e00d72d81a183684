package engine

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync/atomic"
	"unsafe"
)

// A MutationKind says which fault a mutation puts into an action.
type MutationKind string

// The kinds of mutation.
const (
	Unguarded MutationKind = "guard"  // a guard ignores one of its reasons to block an event
	Dropped   MutationKind = "drop"   // an effect does not change one field of the state
	Doubled   MutationKind = "double" // an effect happens twice
)

// Mutation is one small change of a model. If no claim of the scenario fails with it, no claim
// depends on the changed part.
type Mutation struct {
	Kind   MutationKind
	Action string
	What   string // Unguarded: the reason's text; Dropped: a field, "oms[].install.Status"; Doubled: ""
}

func (m Mutation) String() string {
	if m.What == "" {
		return fmt.Sprintf("%s %s", m.Kind, m.Action)
	}
	return fmt.Sprintf("%s %s: %s", m.Kind, m.Action, m.What)
}

// A mutable is a machine that supports [Mutate]. Every compiled one does.
type mutable interface {
	mutations(states []State) []Mutation
	mutate(Mutation, *atomic.Bool) Machine
}

// Mutations returns the small faults that [Mutate] can put into m, found by trying its events in
// the given states: ignoring one reason of a guard, not changing one field in an effect, or running
// an effect twice.
func Mutations(m Machine, states []State) []Mutation { return m.(mutable).mutations(states) }

// Mutate returns a copy of m with the given deliberate fault. The copy catches panics of the model,
// and sets the flag panics. A guard that panics then blocks its event, an effect changes nothing, a
// property fails, and a view is empty.
func Mutate(m Machine, mutation Mutation, panics *atomic.Bool) Machine {
	return m.(mutable).mutate(mutation, panics)
}

func (c *compiled[S]) mutations(states []State) []Mutation {
	leaves := appendLeafFields(reflect.TypeFor[S](), "", 0, isCollection, nil)
	seen := map[Mutation]bool{}
	for _, state := range states {
		for i, step := range c.steps {
			before := state.(S)
			a := step.action
			if c.events[i].Absent != "" {
				continue
			}
			if why := a.Unless(&before, step.at); !why.Well() {
				seen[Mutation{Unguarded, a.Name, why.Text}] = true
				continue
			}
			after := before
			a.Do(&after, step.at, nil)
			seen[Mutation{Doubled, a.Name, ""}] = true
			for _, l := range leaves {
				if !l.isEqualInStates(stateBytes(&before), stateBytes(&after)) {
					seen[Mutation{Dropped, a.Name, l.path}] = true
				}
			}
		}
	}
	return c.sortMutations(seen)
}

// sortMutations returns the given mutations, in the declaration order of their actions, and then by
// text.
func (c *compiled[S]) sortMutations(seen map[Mutation]bool) []Mutation {
	place := map[string]int{}
	for i, a := range c.model.Actions {
		place[a.Name] = i
	}
	var all []Mutation
	for m := range seen {
		all = append(all, m)
	}
	slices.SortFunc(all, func(x, y Mutation) int {
		if d := place[x.Action] - place[y.Action]; d != 0 {
			return d
		}
		return strings.Compare(x.String(), y.String())
	})
	return all
}

func (c *compiled[S]) mutate(m Mutation, panics *atomic.Bool) Machine {
	model := c.model
	// The filter and the parameters describe the original model, so they are not valid for the mutated one.
	model.Filter = Filter[S]{}
	model.Parameters = nil
	model.Actions = slices.Clone(model.Actions)
	model.Properties = slices.Clone(model.Properties)
	leaves := appendLeafFields(reflect.TypeFor[S](), "", 0, isCollection, nil)
	for i := range model.Actions {
		a := &model.Actions[i]
		if a.Name == m.Action {
			a.applyMutation(m, leaves)
		}
		a.recoverPanics(panics)
	}
	for i := range model.Properties {
		fails := model.Properties[i].Fails
		model.Properties[i].Fails = func(s *S) (why Reason) {
			defer func() {
				if recover() != nil {
					panics.Store(true)
					why = Because("it panics")
				}
			}()
			why = fails(s)
			why.Say(model.Names) // panics on a number that has no name
			return why
		}
	}
	view := model.View
	model.Panels = nil
	model.View = func(s *S, t Tallies) View {
		defer func() {
			if recover() != nil {
				panics.Store(true)
			}
		}()
		return view(s, t)
	}
	return Compile(model)
}

// applyMutation replaces the action's guard or effect with one that has the fault m. The slice
// leaves lists the fields of the state, for a fault that keeps one of them from changing.
func (a *Action[S]) applyMutation(m Mutation, leaves []leafField) {
	unless := a.Unless
	do := a.Do
	switch m.Kind {
	case Unguarded:
		a.Unless = func(s *S, at At) Reason {
			if why := unless(s, at); why.Text != m.What {
				return why
			}
			return Reason{}
		}
	case Doubled:
		a.Do = func(s *S, at At, r *Recorder) {
			do(s, at, r)
			do(s, at, r)
		}
	case Dropped:
		leaves = slices.DeleteFunc(slices.Clone(leaves), func(l leafField) bool { return l.path != m.What })
		a.Do = func(s *S, at At, r *Recorder) {
			before := *s
			do(s, at, r)
			for _, l := range leaves {
				copy(stateBytes(s)[l.from:l.to], stateBytes(&before)[l.from:l.to])
			}
		}
	}
}

// recoverPanics wraps the functions of the action, so that a panic sets the flag panics and leaves
// the state unchanged.
func (a *Action[S]) recoverPanics(panics *atomic.Bool) {
	unless := a.Unless
	do := a.Do
	says := a.Says
	a.Unless = func(s *S, at At) (why Reason) {
		defer func() {
			if recover() != nil {
				panics.Store(true)
				why = Because("it panics")
			}
		}()
		return unless(s, at)
	}
	a.Do = func(s *S, at At, r *Recorder) {
		before := *s
		defer func() {
			if recover() != nil {
				panics.Store(true)
				*s = before
			}
		}()
		do(s, at, r)
	}
	if says == nil {
		return
	}
	a.Says = func(s *S, at At) (w Words) {
		defer func() {
			if recover() != nil {
				panics.Store(true)
				w = Words{Sentence: a.Name, Brief: a.Name}
			}
		}()
		return says(s, at)
	}
}

// A leafField is the path and the memory range of a field of a state that is not split further. All
// elements of an array have the same path.
type leafField struct {
	path     string
	kind     reflect.Kind
	from, to uintptr
}

// isEqualInStates reports whether the field has the same bytes in two states.
func (l leafField) isEqualInStates(x, y []byte) bool {
	return string(x[l.from:l.to]) == string(y[l.from:l.to])
}

// stateBytes returns the memory of a state, without copying it.
func stateBytes[S comparable](s *S) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(s)), unsafe.Sizeof(*s))
}

// isCollection reports whether a struct is a list or a set, which is marked by the tag
// `mutate:"whole"` on its first field. Such a struct is mutated as a whole, since no real mistake
// in a model would change its length but not its items.
func isCollection(t reflect.Type) bool {
	return t.NumField() > 0 && t.Field(0).Tag.Get("mutate") == "whole"
}

// appendLeafFields appends the innermost fields of a value of type t, which has the given path and
// byte offset within a state. It splits all arrays, and all structs except those for which isWhole
// returns true. isWhole may be nil.
func appendLeafFields(t reflect.Type, path string, at uintptr, isWhole func(reflect.Type) bool, leaves []leafField) []leafField {
	switch k := t.Kind(); {
	case k == reflect.Struct && (isWhole == nil || !isWhole(t)):
		for f := range t.Fields() {
			leaves = appendLeafFields(f.Type, strings.TrimPrefix(path+"."+f.Name, "."), at+f.Offset, isWhole, leaves)
		}
	case k == reflect.Array:
		for i := range t.Len() {
			leaves = appendLeafFields(t.Elem(), path+"[]", at+uintptr(i)*t.Elem().Size(), isWhole, leaves)
		}
	default:
		leaves = append(leaves, leafField{path, t.Kind(), at, at + t.Size()})
	}
	return leaves
}

package engine

import (
	"reflect"
	"slices"
)

// Facts is a set of up to 64 conditions on a state. A model gives the bits their meaning.
type Facts uint64

// Filter lets a search skip most calls of guards. It computes a few cheap facts once in each state,
// and the search skips every event that needs a fact that is false. Pages and replays do not use
// the filter, so it never changes the reason shown for a blocked event.
//
// A filter must never reject an event that its guard allows. The lint of a scenario checks that.
type Filter[S comparable] struct {
	// Facts returns the conditions that are true in a state.
	Facts func(s *S) Facts
	// Needs returns the conditions without which an event cannot happen. It may return none.
	Needs func(action string, at At) Facts
}

// candidateEvents returns the positions in s.steps of the events that pass the [Filter] in a state.
// The result may point into buffer, which must have room for all events.
func (s *space[S]) candidateEvents(state *S, buffer []uint16) []uint16 {
	facts := s.machine.model.Filter.Facts
	if facts == nil {
		return s.allSteps
	}
	missing := ^facts(state)
	n := 0
	for i, needs := range s.needs { // branch-free, to avoid mispredictions
		buffer[n] = uint16(i)
		passes := 0
		if needs&missing == 0 {
			passes = 1
		}
		n += passes
	}
	return buffer[:n]
}

// SameSearch reports whether two machines are known to have the same states, transitions and
// verdicts, so that the result of one search serves both. They must have the same start, events
// and properties, and equal values in Model.Parameters.
func SameSearch(a, b Machine) bool {
	c, ok := a.(interface{ sameSearch(Machine) bool })
	return ok && c.sameSearch(b)
}

func (c *compiled[S]) sameSearch(m Machine) bool {
	other, ok := m.(*compiled[S])
	if !ok {
		return false
	}
	x, y := &c.model, &other.model
	sameEvent := func(a, b EventInfo) bool {
		return a.Event == b.Event && a.Fair == b.Fair && (a.Absent == "") == (b.Absent == "")
	}
	sameProperty := func(a, b Property[S]) bool {
		sameWords := a.Name == b.Name && a.Title == b.Title
		sameKind := a.Kind == b.Kind && a.Again == b.Again
		sameScope := a.Unpromised == b.Unpromised && a.Inapplicable == b.Inapplicable
		return sameWords && sameKind && sameScope
	}
	if x.Parameters == nil {
		return false // the model does not say what its functions read
	}
	if x.Init != y.Init || x.Before != y.Before {
		return false
	}
	if !reflect.DeepEqual(x.Parameters, y.Parameters) || !reflect.DeepEqual(x.Names, y.Names) {
		return false
	}
	return slices.EqualFunc(c.events, other.events, sameEvent) && slices.EqualFunc(x.Properties, y.Properties, sameProperty)
}

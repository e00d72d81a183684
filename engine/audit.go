package engine

import (
	"fmt"
	"math/bits"
	"reflect"
	"slices"
)

// Audit expands a sample of a space's states again, and compares the results with those of the
// search. It returns a failure if an event or a rule is no function of the state, for example
// because it counts in a variable outside it. The verdicts of such a search mean nothing.
//
// No worker of the space may be running.
func Audit(space Space) *Failure {
	if s, ok := space.(interface{ audit() *Failure }); ok {
		return s.audit()
	}
	return nil
}

// witness is what a search has seen in one state: where an event led, or what the rules said.
type witness struct {
	state   int
	step    int    // its position in the space's steps, or ofRules
	result  uint64 // the hash of the successor, or the marks of the rules
	isFirst bool   // the worker had not seen this event happen before
}

const ofRules = -1

// retries is how often the first occurrence of an event is repeated. An effect that ranges over a
// small map has its usual result seven times of eight.
const retries = 48

// isSampled reports whether all that a search sees in state n is kept for the audit. The sample has
// the first states, which were expanded before anything outside could change, and then one in 64,
// but at most 256 each time that the space doubles.
func isSampled(n int) bool {
	return n < 16 || n&63 == 0 && n&(1<<max(0, bits.Len(uint(n))-9)-1) == 0
}

func (s *space[S]) witness(w witness) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.witnesses = append(s.witnesses, w)
}

// compare checks all witnesses, and returns the failure in the earliest state.
func (s *space[S]) compare() *Failure {
	slices.SortStableFunc(s.witnesses, func(a, b witness) int { return a.state - b.state })
	a := auditor[S]{space: s, candidates: make([]uint16, len(s.steps))}
	for rest := s.witnesses; len(rest) > 0; {
		n := 1
		for n < len(rest) && rest[n].state == rest[0].state {
			n++
		}
		if f := a.check(rest[:n]); f != nil {
			return f
		}
		rest = rest[n:]
	}
	return nil
}

// auditor has the room that an audit needs.
type auditor[S comparable] struct {
	*space[S]
	state, next S
	candidates  []uint16
}

// check compares the witnesses of one state with what the model does there now.
func (a *auditor[S]) check(seen []witness) *Failure {
	n := seen[0].state
	a.state = *a.found.states.at(n)
	for _, w := range seen {
		if w.step != ofRules {
			if how := a.repeat(w); how != "" {
				return a.impureEvent(n, w.step, how)
			}
			continue
		}
		for _, j := range a.judged {
			if isMarked := j.fails(&a.state).Well() != j.usual; j.mark != 0 && isMarked != (gist(w.result)&j.mark != 0) {
				name := a.machine.model.Properties[j.property].Name
				return a.failure(n, a.machine.propertyOf(j.property), name+outside+"it now has another result in the same state"+keepInState)
			}
		}
		for _, i := range a.space.candidates(&a.state, a.candidates) {
			happened := slices.ContainsFunc(seen, func(w witness) bool { return w.step == int(i) })
			if step := &a.steps[i]; !happened && step.unless(&a.state, step.at).Well() {
				return a.impureEvent(n, int(i), "it could not happen at first, and now it can")
			}
		}
	}
	return nil
}

// repeat lets an event happen again. It says how the result differs, or returns "".
func (a *auditor[S]) repeat(w witness) string {
	step, times := &a.steps[w.step], 1
	if w.isFirst {
		times = retries
	}
	for range times {
		if !step.unless(&a.state, step.at).Well() {
			return "it could happen at first, and now it cannot"
		}
		a.next = a.state
		if step.do(&a.next, step.at, nil); a.hash.sum(&a.next) != w.result {
			return a.unstableField(step)
		}
	}
	return ""
}

// unstableField says which field an effect sets to something else each time.
func (a *auditor[S]) unstableField(step *spaceStep[S]) string {
	for range retries {
		other := a.state
		step.do(&other, step.at, nil)
		switch field, kind := changedField(reflect.ValueOf(a.next), reflect.ValueOf(other), ""); {
		case kind == reflect.Pointer:
			return field + " is a pointer, and gets another address each time"
		case kind != reflect.Invalid:
			return "it gives " + field + " another value each time"
		}
	}
	return "it now leads to another state than at first"
}

// changedField returns the path and the kind of the first field in which two values differ.
func changedField(a, b reflect.Value, path string) (string, reflect.Kind) {
	switch {
	case a.Equal(b):
		return "", reflect.Invalid
	case a.Kind() == reflect.Struct:
		for i := range a.NumField() {
			if field, kind := changedField(a.Field(i), b.Field(i), path+"."+a.Type().Field(i).Name); kind != reflect.Invalid {
				return field, kind
			}
		}
	case a.Kind() == reflect.Array:
		for i := range a.Len() {
			if field, kind := changedField(a.Index(i), b.Index(i), fmt.Sprintf("%s[%d]", path, i)); kind != reflect.Invalid {
				return field, kind
			}
		}
	}
	return "state" + path, a.Kind()
}

const (
	outside     = " reads or changes something outside the state: "
	keepInState = ". Keep all that changes in a run in the state, as plain values"
)

func (s *space[S]) impureEvent(n, step int, how string) *Failure {
	e := s.machine.events[s.steps[step].event]
	return s.failure(n, "the event "+e.Code, e.Action+outside+how+keepInState)
}

// stateWritten is what a worker panics with if the state has changed although no effect got it.
type stateWritten struct{}

// writer returns the failure of the rule, filter or guard that changes state n.
func (s *space[S]) writer(n int) *Failure {
	changes := func(call func(*S)) string {
		state := *s.stateAt(n)
		call(&state)
		field, _ := changedField(reflect.ValueOf(*s.stateAt(n)), reflect.ValueOf(state), "")
		return field
	}
	const remedy = ", but only Do may change the state"
	for _, j := range s.judged {
		if field := changes(func(state *S) { j.fails(state) }); field != "" {
			return &Failure{What: s.machine.propertyOf(j.property), Number: n, Cause: "it changes " + field + remedy}
		}
	}
	for _, step := range s.steps {
		if field := changes(func(state *S) { step.unless(state, step.at) }); field != "" {
			action := s.machine.events[step.event].Action
			return &Failure{What: s.machine.guardOf(step.event), Number: n, Cause: "the guard of " + action + " changes " + field + remedy}
		}
	}
	return &Failure{What: "the filter", Number: n, Cause: "it changes the state" + remedy}
}

// stateAt returns a state while workers may be running.
func (s *space[S]) stateAt(n int) *S {
	f := s.published()
	return f.states.at(n)
}

// failure returns a failure in state n. It names that state only if the events that lead there can
// still be found, which an impure model may prevent.
func (s *space[S]) failure(n int, what, cause string) *Failure {
	f := &Failure{What: what, Number: n, Cause: cause}
	for at, ok := n, true; at > 0; {
		if at, _, ok = s.parent(at); !ok {
			f.Number = -1
			break
		}
	}
	return f
}

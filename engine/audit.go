package engine

import (
	"fmt"
	"math/bits"
	"reflect"
	"slices"
	"sync/atomic"

	"interleave/engine/statespace"
)

// Audit expands a sample of a space's states again, and compares the results with those of the
// search. It returns a failure if an event or a property depends on anything but the state, such as a
// counter in a package variable. The verdicts of such a search cannot be trusted.
//
// No worker of the space may be running.
func Audit(space statespace.Space) *Panic {
	if s, ok := space.(interface{ audit() *Panic }); ok {
		return s.audit()
	}
	return nil
}

// An observation records what a search saw in one state: the result of one event, or the results of
// the properties. The audit checks that the model still gives the same result.
type observation struct {
	state   int
	step    int    // the event's position in space.steps, or propertiesStep
	result  uint64 // the hash of the successor; for propertiesStep, the stateSummary
	isFirst bool   // the worker had not seen this event happen before
}

// propertiesStep is the step of an observation that is about the properties and not about an event.
const propertiesStep = -1

// auditRetries is how often the audit repeats the first occurrence of an event. One try is too few:
// an effect that ranges over a small map has the same result seven times out of eight.
const auditRetries = 48

// isInAuditSample reports whether a search records all its observations of state n for the audit. The sample
// has the first 16 states, which were expanded before anything outside the state could change. After them it
// has every 64th state, but at most 256 states for each doubling of the space.
func isInAuditSample(n int) bool {
	if n < 16 {
		return true
	}
	strideBits := max(6, bits.Len(uint(n))-9) // every 64th state, then every 128th from 32,768 on, and so on
	return n&(1<<strideBits-1) == 0
}

func (s *space[S]) recordForAudit(o observation) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.observations = append(s.observations, o)
}

// recheckAuditSample repeats the events and property checks that the search recorded for the audit. It
// returns a failure for the earliest state in which a result is now different, or nil.
func (s *space[S]) recheckAuditSample() *Panic {
	slices.SortStableFunc(s.observations, func(a, b observation) int { return a.state - b.state })
	a := auditor[S]{space: s, candidates: make([]uint16, len(s.steps))}
	for rest := s.observations; len(rest) > 0; {
		n := 1
		for n < len(rest) && rest[n].state == rest[0].state {
			n++
		}
		if f := a.checkState(rest[:n]); f != nil {
			return f
		}
		rest = rest[n:]
	}
	return nil
}

// An auditor holds the scratch space of an audit.
type auditor[S comparable] struct {
	space       *space[S] // not embedded, or each model would compile a wrapper for every method
	state, next S
	candidates  []uint16
}

// checkState repeats the given observations, which must all be of one state. It returns a failure
// if an event or a property now has another result there, and otherwise nil.
func (a *auditor[S]) checkState(seen []observation) *Panic {
	n := seen[0].state
	a.state = *a.space.found.At(n)
	for _, o := range seen {
		if o.step != propertiesStep {
			if how := a.repeatEvent(o); how != "" {
				return a.space.impureEventPanic(n, o.step, how)
			}
			continue
		}
		for _, check := range a.space.checks {
			holds := check.fails(&a.state).Well()
			isMarked := holds != check.usuallyHolds
			wasMarked := stateSummary(o.result)&check.mark != 0
			if check.mark != 0 && isMarked != wasMarked {
				name := a.space.machine.model.Properties[check.property].Name
				cause := name + impureText + "it now has another result in the same state" + impureAdvice
				return a.space.newPanic(n, a.space.machine.propertyName(check.property), cause)
			}
		}
		for _, i := range a.space.candidateEvents(&a.state, a.candidates) {
			happened := slices.ContainsFunc(seen, func(o observation) bool { return o.step == int(i) })
			if step := &a.space.steps[i]; !happened && step.unless(&a.state, step.at).Well() {
				return a.space.impureEventPanic(n, int(i), "it could not happen at first, and now it can")
			}
		}
	}
	return nil
}

// repeatEvent runs the event that o recorded again, in a.state. It returns "" if the result is the
// same, or else a clause such as "it could happen at first, and now it cannot".
func (a *auditor[S]) repeatEvent(o observation) string {
	step := &a.space.steps[o.step]
	times := 1
	if o.isFirst {
		times = auditRetries
	}
	for range times {
		if !step.unless(&a.state, step.at).Well() {
			return "it could happen at first, and now it cannot"
		}
		a.next = a.state
		step.do(&a.next, step.at, nil)
		if a.space.hash.Hash(&a.next) != o.result {
			return a.describeUnstableField(step)
		}
	}
	return ""
}

// describeUnstableField reruns an effect that has given an unexpected result. It returns a clause
// that names the field whose value varies, or a general clause if it finds none.
func (a *auditor[S]) describeUnstableField(step *spaceStep[S]) string {
	for range auditRetries {
		other := a.state
		step.do(&other, step.at, nil)
		switch field, kind := firstChangedField(reflect.ValueOf(a.next), reflect.ValueOf(other), ""); {
		case kind == reflect.Pointer:
			return field + " is a pointer, and gets another address each time"
		case kind != reflect.Invalid:
			return "it gives " + field + " another value each time"
		}
	}
	return "it now leads to another state than at first"
}

// firstChangedField returns the first field in which a and b differ, such as
// "state.oms[1].Applied", and its kind. It returns "" and reflect.Invalid if they are equal. The
// given path leads from the state to a and b, and is "" for whole states.
func firstChangedField(a, b reflect.Value, path string) (string, reflect.Kind) {
	switch {
	case a.Equal(b):
		return "", reflect.Invalid
	case a.Kind() == reflect.Struct:
		for i := range a.NumField() {
			if field, kind := firstChangedField(a.Field(i), b.Field(i), path+"."+a.Type().Field(i).Name); kind != reflect.Invalid {
				return field, kind
			}
		}
	case a.Kind() == reflect.Array:
		for i := range a.Len() {
			if field, kind := firstChangedField(a.Index(i), b.Index(i), fmt.Sprintf("%s[%d]", path, i)); kind != reflect.Invalid {
				return field, kind
			}
		}
	}
	return "state" + path, a.Kind()
}

const (
	impureText   = " reads or changes something outside the state: "
	impureAdvice = ". Keep all that changes in a run in the state, as plain values"
)

func (s *space[S]) impureEventPanic(n, step int, how string) *Panic {
	e := s.machine.events[s.steps[step].event]
	return s.newPanic(n, "the event "+e.Code, e.Action+impureText+how+impureAdvice)
}

// stateWritten is the panic value of a worker that finds a state changed by something other than an
// effect.
type stateWritten struct{}

// stateWritePanic finds the property, guard or filter that modifies state n, which only effects may
// do, and returns a failure that names it.
func (s *space[S]) stateWritePanic(n int) *Panic {
	changes := func(call func(*S)) string {
		state := *s.stateAt(n)
		call(&state)
		field, _ := firstChangedField(reflect.ValueOf(*s.stateAt(n)), reflect.ValueOf(state), "")
		return field
	}
	const remedy = ", but only Do may change the state"
	for _, check := range s.checks {
		if field := changes(func(state *S) { check.fails(state) }); field != "" {
			return &Panic{What: s.machine.propertyName(check.property), Number: n, Cause: "it changes " + field + remedy}
		}
	}
	for _, step := range s.steps {
		if field := changes(func(state *S) { step.unless(state, step.at) }); field != "" {
			action := s.machine.events[step.event].Action
			return &Panic{What: s.machine.guardName(step.event), Number: n, Cause: "the guard of " + action + " changes " + field + remedy}
		}
	}
	return &Panic{What: "the filter", Number: n, Cause: "it changes the state" + remedy}
}

// stateAt returns state n. It is safe to call while workers are running.
func (s *space[S]) stateAt(n int) *S {
	set := s.snapshot()
	return set.At(n)
}

// newPanic returns a failure in state n. The string "what" names the model's part at fault, such
// as "the event a2", and cause says what it did wrong. The failure's Number is -1 instead of n if
// no events lead to that state any more, which can happen with an impure model.
func (s *space[S]) newPanic(n int, what, cause string) *Panic {
	f := &Panic{What: what, Number: n, Cause: cause}
	for at := n; at > 0; {
		parent, _, ok := s.findParent(at)
		if !ok {
			f.Number = -1
			break
		}
		at = parent
	}
	return f
}

// An auditCache remembers the first failed audit of a scenario, for all its machines. A package
// variable keeps its changed value after a search, so a later audit might wrongly pass.
type auditCache = atomic.Pointer[Panic]

// attachAuditCache makes m share the scenario's record of a failed [Audit] with its other machines,
// and returns m. It does nothing for an opened file, or before [Scenario.Ready].
func (s *Scenario) attachAuditCache(m Machine) Machine {
	if c, ok := m.(interface{ setAuditCache(*auditCache) }); ok && s.ready != nil && !s.FromFile() {
		c.setAuditCache(&s.ready.auditCache)
	}
	return m
}

func (c *compiled[S]) setAuditCache(cache *auditCache) { c.auditCache.Store(cache) }

// audit implements [Audit]. If an earlier audit of the scenario has failed, it returns that failure.
// Otherwise it checks this space, and returns a new failure or nil.
func (s *space[S]) audit() *Panic {
	cache := s.machine.auditCache.Load()
	if cache == nil {
		return s.recheckAuditSample()
	}
	if earlier := cache.Load(); earlier != nil {
		return new(*earlier)
	}
	f := s.recheckAuditSample()
	if f != nil {
		lasting := *f
		if f.Number >= 0 && *s.found.At(0) == s.machine.model.Init {
			lasting.Codes = s.eventCodesTo(f.Number)
			lasting.Known = true
		}
		cache.Store(&Panic{What: lasting.describeFunctionAndEvents(), Number: -1, Cause: f.Cause})
	}
	return f
}

// eventCodesTo returns the codes of the events on a shortest path to state n.
func (s *space[S]) eventCodesTo(n int) (codes []string) {
	for event := 0; n > 0; {
		n, event, _ = s.findParent(n)
		codes = append(codes, s.machine.events[event].Code)
	}
	slices.Reverse(codes)
	return codes
}

// auditDraft audits a short search of a draft scenario. It must run before any replay, which could
// already change a package variable of the model. It reports nothing itself: later searches find a
// failed audit in the auditCache, and a model that panics here will panic there too.
func auditDraft(m Machine) {
	const maxStates = 2000
	c, ok := m.(interface{ searchFirstStates(int) statespace.Space })
	if ok {
		_ = CatchPanic(func() {
			space := c.searchFirstStates(maxStates)
			_ = Audit(space)
			space.Free()
		})
	}
}

// searchFirstStates returns a space with the first n states of a breadth-first search, or fewer.
func (c *compiled[S]) searchFirstStates(n int) statespace.Space {
	space := c.Space(c.Start(), statespace.Limits{States: n})
	w := space.Worker()
	for fits := true; fits && space.Expanded() < space.Len(); {
		w.Expand(space.Expanded(), min(space.Len(), space.Expanded()+batchSize))
		_, fits = w.Commit()
	}
	return space
}

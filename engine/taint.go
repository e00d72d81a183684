package engine

import (
	"slices"
	"sync/atomic"
)

// taint is the failure of an audit, shared by all machines of a scenario. A variable of a package
// outlives the search that has changed it, and later searches would find the model consistent.
type taint = atomic.Pointer[Failure]

// adopt makes a machine share the taint of a scenario.
func (s *Scenario) adopt(m Machine) Machine {
	if c, ok := m.(interface{ share(*taint) }); ok && s.ready != nil && s.Origin == OriginModel {
		c.share(&s.ready.taint)
	}
	return m
}

func (c *compiled[S]) share(t *taint) { c.taint.Store(t) }

// audit returns the failure of an earlier audit of the scenario, or else that of this space.
func (s *space[S]) audit() *Failure {
	t := s.machine.taint.Load()
	if t == nil {
		return s.compare()
	}
	if earlier := t.Load(); earlier != nil {
		return new(*earlier)
	}
	f := s.compare()
	if f != nil {
		lasting := *f
		if f.Number >= 0 && *s.found.states.at(0) == s.machine.model.Init {
			lasting.Codes, lasting.Known = s.codesTo(f.Number), true
		}
		t.Store(&Failure{What: lasting.whatAndWhen(), Number: -1, Cause: f.Cause})
	}
	return f
}

// codesTo returns the codes of the events that lead to state n.
func (s *space[S]) codesTo(n int) (codes []string) {
	for event := 0; n > 0; {
		n, event, _ = s.parent(n)
		codes = append(codes, s.machine.events[event].Code)
	}
	slices.Reverse(codes)
	return codes
}

// auditDraft audits a short search of a draft, before a replay can change what it keeps outside its
// state. Later searches report the result, and any other failure.
func auditDraft(m Machine) {
	const maxStates = 2000
	c, ok := m.(interface{ firstStates(int) Space })
	if ok {
		_ = Contain(func() {
			space := c.firstStates(maxStates)
			_ = Audit(space)
			space.Free()
		})
	}
}

// firstStates returns a space with up to n states, which are found breadth first.
func (c *compiled[S]) firstStates(n int) Space {
	space := c.Space(c.Start(), Limits{States: n})
	for w, fits := space.Worker(), true; fits && space.Expanded() < space.Len(); {
		w.Expand(space.Expanded(), min(space.Len(), space.Expanded()+batchSize))
		_, fits = w.Commit()
	}
	return space
}

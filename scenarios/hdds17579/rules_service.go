package hdds17579

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
)

// service is the background service of a setup.
type service struct {
	on     bool
	checks bool   // it is one of the two that make their own test where the code has that
	class  string // as Ozone calls it
	line   string // what a run logs first
}

func serviceOf(key string) service {
	return map[string]service{
		"off":       {},
		"deleting":  {on: true, checks: true, class: "KeyDeletingService", line: "Running KeyDeletingService for active object store, …"},
		"snapshots": {on: true, checks: true, class: "KeyDeletingService", line: "Running KeyDeletingService for snapshot : …, …"},
		"other":     {on: true, class: "OpenKeyCleanupService", line: "Running OpenKeyCleanupService"},
	}[key]
}

func (m *model) blocksServiceStart(s *state, at engine.At) engine.Reason {
	x := at[0]
	if why := s.blocksWork(x); !why.Well() {
		return why
	}
	switch status := m.status(s, x); {
	case s.service.om > 0:
		return engine.Because("the service has started already, on {0:om}", int(s.service.om)-1)
	case status != om.LeaderReady:
		return engine.Because("{0:om} is {1:status}", int(x), int(status))
	case !m.serves(s, x):
		return engine.Because("the service waits until {0:om} has applied the writes of earlier terms", int(x))
	}
	return engine.Reason{}
}

// serviceStart: a run reads what it works on from the OM's own state.
func (m *model) serviceStart(s *state, at engine.At, rec *engine.Recorder) {
	x := at[0]
	s.service = run{om: x + 1, term: s.ring[x].Term, view: s.oms[x].Executed}
	s.service.early = !m.caughtUp(s, x)
	if rec != nil {
		rec.Log(omNames[x], engine.Debug, m.service.class, "%s", m.service.line)
	}
}

func (m *model) blocksServiceSubmit(s *state, at engine.At) engine.Reason {
	x := at[0]
	if why := s.blocksWork(x); !why.Well() {
		return why
	}
	switch status := m.status(s, x); {
	case s.service.om != x+1 || s.service.done:
		return engine.Because("no service runs on {0:om}", int(x))
	case status != om.LeaderReady:
		return engine.Because("{0:om} is {1:status}", int(x), int(status))
	}
	return engine.Reason{}
}

// serviceSubmit: a run sends its request to Ratis. It uses what it read when it started.
func (m *model) serviceSubmit(s *state, at engine.At, rec *engine.Recorder) {
	x := at[0]
	n, r := &s.ring[x], &s.service
	r.done = true
	if r.term < n.Term && r.view < n.Transaction(n.StartIndex()) {
		r.stale = true
	}
	rec.Message(m.service.class, omNames[x], "submitRequest")
}

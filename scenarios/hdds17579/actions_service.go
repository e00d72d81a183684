package hdds17579

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
)

// serviceActions returns the two steps of a run of a background service.
func (m *model) serviceActions() []action {
	return forEachOM(
		action{Name: "service-start", Key: "ss", Group: engine.GroupClient, Absent: m.absentUnlessServiceRuns,
			Ozone: "BackgroundService.PeriodicalTask.run", Unless: m.blocksStartService, Do: m.startService},
		action{Name: "service-submit", Key: "sb", Group: engine.GroupClient, Absent: m.absentUnlessServiceRuns,
			Ozone: "KeyDeletingService.submitPurgeKeysRequest", Unless: m.blocksSubmitServiceRequest, Do: m.submitServiceRequest},
	)
}

// blocksStartService requires mayStartService. The model has only one run.
func (m *model) blocksStartService(s *state, at engine.At) engine.Reason {
	x := at[0]
	if why := s.blocksIfDown(x); !why.Well() {
		return why
	}
	switch status := m.leaderStatus(s, x); {
	case s.service.om != noOM:
		return engine.Because("the service has started already, on {0:om}", int(s.service.om.number()))
	case status != om.LeaderReady:
		return engine.Because("{0:om} is {1:status}", int(x), int(status))
	case !m.mayStartService(s, x):
		return engine.Because("the service waits until {0:om} has applied the writes of earlier terms", int(x))
	}
	return engine.Reason{}
}

// startService is BackgroundService.PeriodicalTask.run. The run reads what it will work on from the
// OM's own state.
func (m *model) startService(s *state, at engine.At, rec *engine.Recorder) {
	x := at[0]
	s.service = serviceRun{om: newOptionalOM(x), term: s.ring[x].Term, sawThrough: s.oms[x].Executed}
	s.noteServiceStart(x)
	m.recordStatusCall(s, x, rec)
	m.recordServiceStart(x, rec)
}

// mayStartService is OzoneManager.isLeaderReady. In the version service-check, the deleting services
// also wait for the writes of earlier terms.
func (m *model) mayStartService(s *state, x int8) bool {
	if m.versions[x].ServiceWaits && m.service.isDeleting() && !s.hasAppliedEarlierTerms(x) {
		return false
	}
	return m.leaderStatus(s, x) == om.LeaderReady
}

// blocksSubmitServiceRequest requires a run on a leader that reports ready. It need not be the term
// in which the run has started.
func (m *model) blocksSubmitServiceRequest(s *state, at engine.At) engine.Reason {
	x := at[0]
	if why := s.blocksIfDown(x); !why.Well() {
		return why
	}
	switch status := m.leaderStatus(s, x); {
	case s.service.om != newOptionalOM(x) || s.service.done:
		return engine.Because("no service runs on {0:om}", int(x))
	case status != om.LeaderReady:
		return engine.Because("{0:om} is {1:status}", int(x), int(status))
	}
	return engine.Reason{}
}

// submitServiceRequest is KeyDeletingService.submitPurgeKeysRequest. The request rests on what the run
// read at its start. The model ends the run here, and does not append the request.
func (m *model) submitServiceRequest(s *state, at engine.At, rec *engine.Recorder) {
	s.service.done = true
	s.noteServiceRequest(at[0])
	m.recordServiceRequest(at[0], rec)
}

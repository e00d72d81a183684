package hdds17579

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
	"interleave/scenarios/kit"
)

// reachedBounds names the bounds of the setup that block an event in this state. A model with larger bounds would
// allow that event.
func (m *model) reachedBounds(at engine.State) string {
	s := at.(state)
	larger := *m
	larger.maxTerms = m.maxTerms + 1
	larger.firstTermWrites = m.firstTermWrites + 1
	larger.laterWrites = m.laterWrites + 1
	lifts := func(guard func(*model, *state, engine.At) engine.Reason, voter int8) bool {
		for x := range int8(min(m.members.Len(), 2)) { // om3 never leads
			if at := (engine.At{x, voter}); voter != x+1 && !guard(m, &s, at).Well() && guard(&larger, &s, at).Well() {
				return true
			}
		}
		return false
	}
	lacksTerm := false
	for voter := range int8(oms + 1) {
		lacksTerm = lacksTerm || lifts((*model).blocksElect, voter)
	}
	unserved := s
	unserved.service = serviceRun{}
	return kit.Budgets(
		kit.Only(lacksTerm, "elections"),
		kit.Only(lifts((*model).blocksSubmitWrite, 0), "writes"),
		kit.Only(max(s.ring[om1].Last, s.ring[om2].Last) >= raft.MaxLog, "log entries"),
		kit.Only(m.setup.Is("crash", "on") && int8(s.crashes) >= m.maxTerms-1 && s.running()&m.members != 0, "crashes"),
		kit.Only(s.service.om != noOM && kit.AllowsAny(m.blocksStartService, &unserved, oms), "service runs"))
}

// whyHalted says why the ring cannot commit until a fault is undone or an election is held. Neither
// happens by itself.
func (m *model) whyHalted(at engine.State) string {
	s := at.(state)
	switch l := s.leader(); {
	case s.running()&m.members == 0:
		return "no OM is running"
	case l < 0:
		return "no OM leads the current term"
	case !s.ring[l].Quorum(s.reachableFrom(l)):
		return "the leader " + omNames[l] + " has no majority for a new entry"
	case s.oms[l].flushPaused && m.waitsOnlyForFlush(&s, l):
		return "the leader " + omNames[l] + " is not ready, and its flushing is paused"
	}
	return ""
}

// waitsOnlyForFlush reports whether the leader l is not ready, and has applied the writes of earlier terms but not flushed them.
func (m *model) waitsOnlyForFlush(s *state, l int8) bool {
	if m.leaderStatus(s, l) != om.LeaderNotReady {
		return false
	}
	return s.oms[l].CaughtUp(&s.ring[l]) && s.oms[l].Flushed < lastEarlierWrite(&s.ring[l])
}

package hdds16832

import (
	"interleave/engine"
	"interleave/engine/ozone/raft"
	"interleave/scenarios/kit"
)

// reachedBounds names the bounds of the setup that block an event in this state. A model with larger bounds would
// allow that event.
func (m *model) reachedBounds(at engine.State) string {
	s := at.(state)
	larger := *m
	larger.maxEntries = m.maxEntries + 1
	larger.maxTerms = m.maxTerms + 1
	larger.allowsPartitions = true
	lifts := func(guard func(*model, *state, engine.At) engine.Reason) bool {
		for x := range int8(oms) {
			if !guard(m, &s, engine.At{x}).Well() && guard(&larger, &s, engine.At{x}).Well() {
				return true
			}
		}
		return false
	}
	// An election needs a term and an entry.
	lacksElection := lifts((*model).blocksElect)
	lacksEntry := lifts((*model).blocksBootstrap) || m.allowsDecommission && lifts((*model).blocksDecommission)
	return kit.Budgets(
		kit.Only(lacksElection, "elections"),
		kit.Only(lacksEntry || m.lacksWrite(&s), "log entries"),
		kit.Only(m.setup.Is("crash", "on") && lifts((*model).blocksCrash), "crashes"))
}

// lacksWrite reports whether only the model's bounds on the log keep a leader from taking another write.
func (m *model) lacksWrite(s *state) bool {
	for x := range int8(oms) {
		if s.blocksAnyWrite(x).Well() && !m.blocksSubmitWrite(s, engine.At{x}).Well() {
			return true
		}
	}
	return false
}

// takersOfEntries returns the OMs that can accept entries from the leader l: it reaches them, and they are not
// stuck in an install.
func (m *model) takersOfEntries(s *state, l int8) raft.Peers {
	takers := s.reachableFrom(l)
	for x := range int8(oms) {
		if m.waitsInVain(s, l, x) {
			takers &^= 1 << x
		}
	}
	return takers
}

// whyHalted says why the ring cannot commit until a fault is undone or an election is held. Neither
// happens by itself.
func (m *model) whyHalted(at engine.State) string {
	s := at.(state)
	switch l := s.leader(); {
	case s.running() == 0:
		return kit.Only(s.firstDown() >= 0, "no OM is running")
	case l < 0:
		return kit.Only(s.ring[s.ring.Newest()].Last > 0, "no OM leads the current term")
	case !s.ring[l].Quorum(s.reachableFrom(l)):
		return "the leader " + omTitles[l] + " has no majority for a new entry"
	case !s.ring[l].Quorum(m.takersOfEntries(&s, l)):
		return "the leader " + omTitles[l] + " has no majority while an OM rejects entries during its install"
	}
	return ""
}

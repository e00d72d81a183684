package hdds17579

import (
	"interleave/engine"
	"interleave/engine/ozone/raft"
	"interleave/scenarios/kit"
)

// spent names each bound of the setup that keeps an event from happening, which a larger model allows.
func (m *model) spent(at engine.State) string {
	s, larger := at.(state), *m
	larger.terms, larger.early, larger.late = m.terms+1, m.early+1, m.late+1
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
	unserved.service = run{}
	return kit.Budgets(
		kit.Only(lacksTerm, "elections"),
		kit.Only(lifts((*model).blocksWrite, 0), "writes"),
		kit.Only(max(s.ring[om1].Last, s.ring[om2].Last) >= raft.MaxLog, "log entries"),
		kit.Only(m.setup.Is("crash", "on") && int8(s.crashes) >= m.terms-1 && s.up()&m.members != 0, "crashes"),
		kit.Only(s.service.om > 0 && kit.AllowsAny(m.blocksServiceStart, &unserved, oms), "service runs"))
}

// halted says why the ring cannot commit until a fault is undone or an election is held. Neither
// happens by itself.
func (m *model) halted(at engine.State) string {
	s := at.(state)
	switch l := s.leader(); {
	case s.up()&m.members == 0:
		return "no OM is running"
	case l < 0:
		return "no OM leads the current term"
	case !s.ring[l].Quorum(s.reach(l)):
		return "the leader " + omNames[l] + " reaches no majority"
	}
	return ""
}

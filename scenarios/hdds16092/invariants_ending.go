package hdds16092

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

func (n narrator) isRestored(at engine.Moment) bool {
	s := stateAt(at, at.Step)
	return n.everyOMFlushesLog(s).Well() && n.flushedDataAgrees(s).Well() && n.liveBlocksAreKept(s).Well()
}

// reachedBounds names the bound on shutdowns if an OM could stop now, except that it has already stopped once. With
// crash=on it names the bound on crashes too.
func (m *model) reachedBounds(at engine.State) string {
	s := at.(state)
	mayCrash := m.setup.Is("crash", "on")
	for x := range int8(omCount) {
		if !s.oms[x].hasStopped {
			continue
		}
		s.oms[x].hasStopped = false
		if m.blocksBeginShutdown(&s, engine.At{x}).Well() || mayCrash && blocksCrash(&s, engine.At{x}).Well() {
			return kit.Budgets("shutdowns", kit.Only(mayCrash, "crashes"))
		}
	}
	return ""
}

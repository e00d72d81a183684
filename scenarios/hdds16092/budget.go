package hdds16092

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// spent names the stops if an OM could shut down or crash, had it not done so once already.
func (m *model) spent(at engine.State) string {
	s, mayCrash := at.(state), m.setup.Is("crash", "on")
	for x := range int8(oms) {
		if !s.oms[x].gone {
			continue
		}
		s.oms[x].gone = false
		if m.blocksStop(&s, engine.At{x}).Well() || mayCrash && m.blocksCrash(&s, engine.At{x}).Well() {
			return kit.Budgets("shutdowns", kit.Only(mayCrash, "crashes"))
		}
	}
	return ""
}

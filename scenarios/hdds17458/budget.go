package hdds17458

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

// halted says why no OM can go on, or why the purge cannot enter the log. No restart and no
// election happens by itself.
func (n narrator) halted(at engine.State) string {
	s := at.(state)
	if n.firstOMWhere(&s, func(o *om.OM) bool { return o.Process == om.Up }) == "" {
		return "no OM is running"
	}
	return kit.Only(int(s.last) < len(n.log) && s.oms[s.leader].Process == om.Down, "the leader "+omArgs[s.leader].Name+" is down")
}

// waitsForLeadersFlush reports whether DeleteBucket is stuck before it enters the log, where no
// version has a say.
func (n narrator) waitsForLeadersFlush(at engine.Moment) bool {
	return at.Rule == "progress" && int(stateAt(at, at.Harm).last) < len(n.log)
}

package etcd13766

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// spent names the crashes if the setup has some, and a member could have one more.
func (m *model) spent(at engine.State) string {
	s := at.(state)
	isUsedUp := m.crashes > 0 && int(s.crashes) == m.crashes
	s.crashes = 0
	return kit.Only(isUsedUp && kit.AllowsAny(m.cannotCrash, &s, m.members), "crashes")
}

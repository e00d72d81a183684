package etcd13766

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

func (n narrator) isRestored(at engine.Moment) bool {
	s := stateAt(at, at.Step)
	return n.everyKeyIsOnDisk(s).Well() && n.noWriteIsRepeated(s).Well() && n.diskIndexMatchesData(s).Well()
}

// reachedBounds returns "crashes" if the setup allows crashes, the run has used them all, and a member could
// otherwise crash again.
func (m *model) reachedBounds(at engine.State) string {
	s := at.(state)
	isUsedUp := m.maxCrashes > 0 && int(s.crashCount) == m.maxCrashes
	s.crashCount = 0
	return kit.Only(isUsedUp && kit.AllowsAny(m.blocksCrash, &s, m.memberCount), "crashes")
}

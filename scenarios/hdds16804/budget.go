package hdds16804

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// spent names the commands if SCM could send another one, and the terms if it is in the last one.
func (m *model) spent(at engine.State) string {
	s := at.(state)
	return kit.Budgets(kit.Only(s.left == 0 && m.wouldSend(s), "commands"), kit.Only(int(s.term) == m.terms, "terms"))
}

// wouldSend reports whether a leader of SCM could send a command if it had one left.
func (m *model) wouldSend(s state) bool {
	s.left = 1
	for container := int8(1); int(container) <= m.containers; container++ {
		for _, kind := range m.kinds {
			for node := range int8(m.nodes) {
				at := engine.At{node, container, int8(kind)}
				if m.absent(3, nil)(at) == "" && m.blocksSend(&s, at).Well() {
					return true
				}
			}
		}
	}
	return s.term > 1 && m.setup.Is("stale-leader", "on")
}

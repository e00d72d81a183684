package hdds16810

import (
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// spent names the commands if a datanode could start to reconcile again, and the failed calls if
// one more could fail.
func (m *model) spent(at engine.State) string {
	s := ownState(at)
	lacksCommand := func(d node) bool {
		return d.commands == 0 && d.replica.State != datanode.NoReplica && d.task.Phase == datanode.ReconcileIdle
	}
	return kit.Budgets(
		kit.Only(m.grain != grainRound && slices.ContainsFunc(s.nodes[:m.n], lacksCommand), "commands"),
		kit.Only(m.init.failures > 0 && s.failures == 0 && m.couldFail(*s), "failed calls"))
}

// couldFail reports whether a call could fail if the run had a failure left.
func (m *model) couldFail(s state) bool {
	s.failures = 1
	for i := range int8(m.n) {
		for peer := range int8(m.n) {
			for _, call := range calls {
				if i != peer && m.blocksFailRPC(&s, engine.At{i, peer, call.N}).Well() {
					return true
				}
			}
		}
	}
	return false
}

package kafkakip101

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

func describeHalt(at engine.State) string {
	s := at.(state)
	for i := range s.Size() {
		if !s.IsDown(i) {
			return ""
		}
	}
	return "no broker is running"
}

// reachedBounds returns a function that names the bounds that a state has reached. These are the bounds on faults,
// and the bound on records if the leader is running and could otherwise take another record.
func (m *model) reachedBounds(setup engine.Setup) func(engine.State) string {
	return func(at engine.State) string {
		s := at.(state)
		lacksRecord := s.Shared.produced == m.maxRecords && !s.IsDown(s.Shared.leader)
		return kit.Budgets(append(s.Spent(setup), kit.Only(lacksRecord, "records"))...)
	}
}

package kafkakip101

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// spent names the faults that are used up, and the records if a leader could take another one.
func (m *model) spent(u engine.Setup) func(engine.State) string {
	return func(at engine.State) string {
		s := at.(state)
		lacksRecord := s.Shared.written == m.records && !s.IsDown(s.Shared.leader)
		return kit.Budgets(append(s.Spent(u), kit.Only(lacksRecord, "records"))...)
	}
}

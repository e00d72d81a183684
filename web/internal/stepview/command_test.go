package stepview

import (
	"math/rand/v2"
	"testing"

	"interleave/engine"
	"interleave/engine/stage"
	"interleave/scenarios"
)

// TestButtonsOfReports takes random runs in the setup of each preset. Every command must fit the room
// of its slot, and every action that is no fault must find a slot that was kept for it.
func TestButtonsOfReports(t *testing.T) {
	const runs, steps = 6, 60
	for _, s := range scenarios.All() {
		random, faults := rand.New(rand.NewPCG(6, 3)), map[string]bool{}
		states, grown := 0, 0
		for _, preset := range s.Presets {
			setup, _, err := s.Preset(preset.Name)
			if err != nil {
				t.Fatal(err)
			}
			m := setup.Machine()
			plans := plansByComponent(s, m)
			for range runs {
				state := m.Start()
				for range steps {
					enabled, next := enabledEvents(m, state)
					if len(next) == 0 {
						break
					}
					states++
					for component, events := range enabled {
						grown += noteButtonFaults(faults, plans[component], events)
					}
					state = next[random.IntN(len(next))]
				}
			}
		}
		// A leader of HDDS-16832 can send, commit, apply and take a snapshot at once, and its row has
		// room for three. That is too rare to keep a second row blank for it.
		if grown > 0 && (s.ID != "hdds-16832" || grown*30 > states) {
			t.Errorf("%s: rows grow by %d slots in %d states", s.ID, grown, states)
		}
		for fault := range faults {
			t.Errorf("%s: %s", s.ID, fault)
		}
	}
}

func plansByComponent(s *engine.Scenario, m engine.Machine) map[string]slotPlan {
	plans := map[string]slotPlan{}
	for _, events := range groupBy(m.Events(), func(e engine.EventInfo) string { return e.Component }) {
		component := events[0].Component
		plans[component] = planSlots(s.EventKinds, extractEvents(&events, func(e engine.EventInfo) bool { return e.Absent == "" }))
	}
	return plans
}

// enabledEvents returns the events that can happen in a state by their components, and the states
// that they lead to.
func enabledEvents(m engine.Machine, state engine.State) (enabled map[string][]Event, next []engine.State) {
	enabled = map[string][]Event{}
	for i, e := range m.Events() {
		if e.Absent != "" {
			continue
		}
		if after, _, reason := m.Step(state, i); reason == "" {
			enabled[e.Component] = append(enabled[e.Component], Event{Choice: engine.Choice{Event: e, Words: m.Words(state, i)}})
			next = append(next, after)
		}
	}
	return enabled, next
}

func noteButtonFaults(faults map[string]bool, plan slotPlan, enabled []Event) (addedSlots int) {
	const narrowest, slack = 5.2, 0.3 // the room for text in any slot, and beyond Widest, as in events.css
	n := nodeEvents{enabled: enabled}
	n.fillSlots(plan)
	commands := map[string]bool{}
	for i, slot := range n.slots {
		if slot.event == nil {
			continue
		}
		if i < plan.size() && stage.TextWidth(slot.command) > max(stage.TextWidth(slot.widest)+slack, narrowest) {
			faults[slot.command+" is wider than "+slot.widest] = true
		}
		if commands[slot.command] {
			faults["two buttons read "+slot.command] = true
		}
		commands[slot.command] = true
	}
	return len(n.slots) - plan.size()
}

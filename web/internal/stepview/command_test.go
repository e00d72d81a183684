package stepview

import (
	"math/rand/v2"
	"slices"
	"testing"

	"interleave/engine"
	"interleave/scenarios"
)

// TestButtonsOfReports takes random runs in the setup of each preset. A node keeps its few slots, the next
// event always gets one, and no two buttons read alike.
func TestButtonsOfReports(t *testing.T) {
	const runs, steps = 6, 60
	for _, s := range scenarios.All() {
		random, faults := rand.New(rand.NewPCG(6, 3)), map[string]bool{}
		for _, preset := range s.Presets {
			setup, _, err := s.Preset(preset.Name)
			if err != nil {
				t.Fatal(err)
			}
			m := setup.Machine()
			plans := plansByComponent(s, m)
			for range runs {
				state, placed := m.Start(), map[string]placement{}
				for range steps {
					enabled, next := enabledEvents(m, state)
					if len(next) == 0 {
						break
					}
					for component, events := range enabled {
						placed[component] = placeEnabled(plans[component], placed[component], events)
						noteButtonFaults(faults, plans[component], placed[component], events)
					}
					state = next[random.IntN(len(next))]
				}
			}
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
		plans[component] = planSlots(s.EventKinds, extractEvents(&events, func(e engine.EventInfo) bool { return e.Absent == "" })).indexed().limited(true)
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

func placeEnabled(plan slotPlan, before placement, enabled []Event) placement {
	never := func(engine.EventInfo) bool { return false }
	now := situation{revives: never, isDue: never}
	for _, e := range enabled {
		now.possible = append(now.possible, e.Event)
	}
	return plan.nextPlacement(before, now)
}

func noteButtonFaults(faults map[string]bool, plan slotPlan, placed placement, enabled []Event) {
	n := nodeEvents{enabled: slices.Clone(enabled), plan: plan}
	next := &n.enabled[len(enabled)-1] // the last one is the least likely to have a slot of its own
	next.Ahead = true
	n.fillSlots(placed, nil)
	if len(n.slots) != plan.size() || len(n.slots) > fewSlots {
		faults["a row of buttons grows"] = true
	}
	if !slices.ContainsFunc(n.slots, func(s eventSlot) bool { return s.event != nil && s.event.Ahead }) {
		faults["the next event has no button: "+next.Event.Code] = true
	}
	commands := map[string]bool{}
	for _, slot := range n.slots {
		if slot.event == nil {
			continue
		}
		if commands[slot.command] {
			faults["two buttons read "+slot.command] = true
		}
		commands[slot.command] = true
	}
}

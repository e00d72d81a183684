package stepview

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
)

const (
	// maxSlots limits the regular slots of a node. The last one takes all remaining kinds of event.
	maxSlots = 7
	// fewSlots is the number of slots that fit one row of almost every node.
	fewSlots = 4
)

// slotPlan assigns the events of one node to slots. It is the same in all states of a setup.
type slotPlan struct {
	slots     []plannedSlot
	hasFaults bool // the node has faults that get no slot
}

// plannedSlot lists the events that share one slot.
type plannedSlot struct {
	events     []engine.EventInfo // in order of preference
	idleText   string
	oneAtATime bool
}

// planSlots assigns the events of one node to slots, the fixed positions of its buttons. Events of
// one of kinds, or else of one action, share a slot; faults of no kind get none. Shared slots are
// split up if that needs no more slots, or at most fewSlots. nodeTitle is cut from their texts.
func planSlots(kinds []engine.EventKind, events []engine.EventInfo, nodeTitle string) slotPlan {
	var plan slotPlan
	rest := slices.Clone(events)
	for _, kind := range kinds {
		slot := plannedSlot{idleText: kind.Idle, oneAtATime: kind.OneAtATime}
		for _, action := range kind.Actions {
			slot.events = append(slot.events, extractEvents(&rest, func(e engine.EventInfo) bool { return e.Action == action })...)
		}
		if len(slot.events) > 0 {
			slot.idleText = cmp.Or(slot.idleText, hyphensToSpaces(slot.events[0].Action))
			plan.slots = append(plan.slots, slot)
		}
	}
	plan.hasFaults = len(extractEvents(&rest, func(e engine.EventInfo) bool { return e.Sign == engine.Fault })) > 0
	for _, same := range groupBy(rest, func(e engine.EventInfo) string { return e.Action }) {
		plan.slots = append(plan.slots, plannedSlot{events: same, idleText: hyphensToSpaces(same[0].Action)})
	}
	if len(plan.slots) > maxSlots {
		last := plannedSlot{idleText: "nothing else"}
		for _, slot := range plan.slots[maxSlots-1:] {
			last.events = append(last.events, slot.events...)
		}
		plan.slots = append(plan.slots[:maxSlots-1], last)
	}
	if apart := plan.withSlotPerEvent(nodeTitle); apart.size() <= max(fewSlots, plan.size()) {
		return apart
	}
	return plan
}

// withSlotPerEvent returns a copy of p in which events that can be enabled together get separate
// button positions. Each of those, while empty, shows its event's label without nodeTitle.
func (p slotPlan) withSlotPerEvent(nodeTitle string) slotPlan {
	apart := slotPlan{hasFaults: p.hasFaults}
	for _, slot := range p.slots {
		if !slot.mayOverflow() {
			apart.slots = append(apart.slots, slot)
			continue
		}
		for i, e := range slot.events {
			apart.slots = append(apart.slots, plannedSlot{events: slot.events[i : i+1], idleText: withoutSubject(e.Label, nodeTitle)})
		}
	}
	return apart
}

func (s plannedSlot) mayOverflow() bool { return len(s.events) > 1 && !s.oneAtATime }

// mayOverflow reports whether, in some state, an enabled event may get no button position in p.
func (p slotPlan) mayOverflow() bool {
	return p.hasFaults || slices.ContainsFunc(p.slots, plannedSlot.mayOverflow)
}

// size returns the number of button positions in p, plus a spare one if p may overflow.
func (p slotPlan) size() int {
	if p.mayOverflow() {
		return len(p.slots) + 1
	}
	return len(p.slots)
}

// extractEvents removes the events that match from a list, and returns them.
func extractEvents(all *[]engine.EventInfo, matches func(engine.EventInfo) bool) (taken []engine.EventInfo) {
	*all = slices.DeleteFunc(*all, func(e engine.EventInfo) bool {
		if !matches(e) {
			return false
		}
		taken = append(taken, e)
		return true
	})
	return taken
}

func hyphensToSpaces(action string) string { return strings.ReplaceAll(action, "-", " ") }

// withoutSubject removes a leading nodeTitle, or "a " and nodeTitle, from sentence: "om1 flushes"
// becomes "flushes". Any other sentence is returned unchanged.
func withoutSubject(sentence, nodeTitle string) string {
	if rest, ok := strings.CutPrefix(strings.TrimPrefix(sentence, "a "), nodeTitle+" "); ok {
		return rest
	}
	return sentence
}

package stepview

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/stage"
)

const (
	// maxSlots limits the slots of a node in a challenge or an opened file. The last one takes all
	// remaining kinds of event.
	maxSlots = 12
	// fewSlots limits the slots of any other node. The rest of its events are in its menu.
	fewSlots = 3
	// buttonRoom is the width that the box of a replica has for the text of one of three buttons.
	buttonRoom stage.Em = 6.5
)

// slotPlan assigns the events of one node to slots. It is the same in all states of a setup.
type slotPlan struct {
	slots  []plannedSlot
	faults []engine.EventInfo // those that get no slot
	limit  int                // the most slots that there are; 0: more are added as needed

	showsAll         bool // each possible event gets a button, since no label tells which one matters
	reservesElection bool // an election that needs another setting may borrow a slot

	events []engine.EventInfo // all of the node, in order of preference
	kinds  map[string]int     // by the code of an event: see kindOf
}

// noKind is the kind of an event for which no slot was planned.
const noKind = -1

// plannedSlot lists the events that share one slot.
type plannedSlot struct {
	events     []engine.EventInfo // in order of preference
	widest     string             // the longest command that it expects
	idle       string             // the text of its button while none of them can happen
	oneAtATime bool
}

// planSlots assigns the events of one node to slots, the fixed positions of its buttons. Events of the same kind
// share a slot. Events of no kind share a slot by action, except faults, which get none. Each choice of an action
// then gets its own slot, if that needs no more slots than before, or at most fewSlots.
func planSlots(kinds []engine.EventKind, events []engine.EventInfo) slotPlan {
	var plan slotPlan
	rest := slices.Clone(events)
	for _, kind := range kinds {
		var own []engine.EventInfo
		for _, action := range kind.Actions {
			own = append(own, extractEvents(&rest, func(e engine.EventInfo) bool { return e.Action == action })...)
		}
		if len(own) > 0 {
			plan.slots = append(plan.slots, newPlannedSlot(kind, own))
		}
	}
	plan.faults = extractEvents(&rest, func(e engine.EventInfo) bool { return e.Sign == engine.Fault })
	for _, same := range groupBy(rest, func(e engine.EventInfo) string { return e.Action }) {
		plan.slots = append(plan.slots, newPlannedSlot(engine.EventKind{}, same))
	}
	if len(plan.slots) > maxSlots {
		var others []engine.EventInfo
		for _, slot := range plan.slots[maxSlots-1:] {
			others = append(others, slot.events...)
		}
		plan.slots = append(plan.slots[:maxSlots-1], newPlannedSlot(engine.EventKind{}, others))
	}
	if apart := plan.withSlotPerChoice(); apart.size() <= max(fewSlots, plan.size()) {
		return apart
	}
	return plan
}

// indexed returns a copy of p that knows all its events, and their kinds. Call it before limited.
func (p slotPlan) indexed() slotPlan {
	p.events, p.kinds = nil, map[string]int{}
	for i, slot := range p.slots {
		for _, e := range slot.events {
			p.events, p.kinds[e.Code] = append(p.events, e), i
		}
	}
	p.events = append(p.events, p.faults...)
	return p
}

// kindOf returns the number of the slot that was planned for an event, even if p has lost that slot to its limit.
func (p slotPlan) kindOf(code string) int {
	if kind, ok := p.kinds[code]; ok {
		return kind
	}
	return noKind
}

// isPlanned reports whether p has a slot with this number, and it belongs to a kind of event.
func (p slotPlan) isPlanned(slot int) bool { return 0 <= slot && slot < len(p.slots) }

// withDistinctIdleTexts returns a copy of p in which no two idle buttons have the same text. Those that would have
// get the command of their event, or else its arguments, as in "Send (om2)".
func (p slotPlan) withDistinctIdleTexts(titleOf func(component string) string) slotPlan {
	p.slots = slices.Clone(p.slots)
	for _, longerText := range []func(plannedSlot) string{
		func(s plannedSlot) string { return capitalizeAndTruncate(cmp.Or(s.mainEvent().Brief, s.idle)) },
		func(s plannedSlot) string {
			arguments := strings.Fields(eventArguments(s.mainEvent()))
			for i, name := range arguments {
				arguments[i] = cmp.Or(titleOf(name), name)
			}
			return s.idle + " (" + cmp.Or(strings.Join(arguments, " "), s.mainEvent().Code) + ")"
		},
		func(s plannedSlot) string {
			return stateIndependentCommand(s.mainEvent()) + " (" + s.mainEvent().Code + ")"
		},
	} {
		uses := map[string]int{}
		for _, slot := range p.slots {
			uses[slot.idle]++
		}
		for i, slot := range p.slots {
			if uses[slot.idle] > 1 {
				p.slots[i].idle = longerText(slot)
				p.slots[i].widest = widerText(slot.widest, p.slots[i].idle)
			}
		}
	}
	return p
}

// limited returns a copy of p with at most fewSlots slots. In the box of a replica, the limit is one less if a
// button's text is too wide. A kind of event that loses its slot has to borrow a blank slot.
func (p slotPlan) limited(isInBox bool) slotPlan {
	p.limit = fewSlots
	isWide := func(slot plannedSlot) bool { return stage.TextWidth(slot.widest) > buttonRoom }
	if isInBox && slices.ContainsFunc(p.slots[:min(len(p.slots), fewSlots)], isWide) {
		p.limit--
	}
	p.slots = p.slots[:min(len(p.slots), p.limit)]
	return p
}

// newPlannedSlot returns the slot that the events share. Its width comes from kind.Widest or, if that is empty, from
// the widest button text of the events.
func newPlannedSlot(kind engine.EventKind, events []engine.EventInfo) plannedSlot {
	slot := plannedSlot{events: events, widest: capitalizeAndTruncate(kind.Widest), oneAtATime: kind.OneAtATime}
	if kind.Widest == "" {
		for _, e := range events {
			slot.widest = widerText(slot.widest, stateIndependentCommand(e))
		}
	}
	if len(events) > 0 {
		slot.idle = capitalizeAndTruncate(cmp.Or(kind.Idle, actionNameInWords(events[0])))
	}
	return slot
}

// withSlotPerChoice returns a copy of p in which each choice of an action has its own slot, such as
// "Write to om1" and "Write to om2". A slot that several actions share stays one.
func (p slotPlan) withSlotPerChoice() slotPlan {
	apart := slotPlan{faults: p.faults}
	for _, slot := range p.slots {
		if !slot.mayOverflow() || slot.events[0].Action != slot.events[len(slot.events)-1].Action {
			apart.slots = append(apart.slots, slot)
			continue
		}
		for i, e := range slot.events {
			own := plannedSlot{events: slot.events[i : i+1], widest: slot.widest, idle: stateIndependentCommand(e)}
			if stage.TextWidth(own.idle) > stage.TextWidth(own.widest) {
				own.idle = slot.idle
			}
			apart.slots = append(apart.slots, own)
		}
	}
	return apart
}

// mainEvent returns the event after which the idle button is named, or else the first.
func (s plannedSlot) mainEvent() engine.EventInfo {
	return s.events[max(0, slices.IndexFunc(s.events, func(e engine.EventInfo) bool { return strings.EqualFold(e.Action, s.idle) }))]
}

// isForFaults reports whether a fault can stay in the slot without keeping another kind of event out of it.
func (s plannedSlot) isForFaults() bool {
	return s.oneAtATime || !slices.ContainsFunc(s.events, func(e engine.EventInfo) bool { return e.Sign != engine.Fault })
}

func (s plannedSlot) mayOverflow() bool { return len(s.events) > 1 && !s.oneAtATime }

// mayOverflow reports whether, in some state, an enabled event may get no slot of its own in p.
func (p slotPlan) mayOverflow() bool {
	return len(p.faults) > 0 || slices.ContainsFunc(p.slots, plannedSlot.mayOverflow)
}

// hasSpare reports whether p ends in a slot for events that find their own occupied.
func (p slotPlan) hasSpare() bool {
	return p.mayOverflow() && (p.limit == 0 || len(p.slots) < p.limit)
}

// size returns the number of slots in p, including the spare one.
func (p slotPlan) size() int {
	if p.hasSpare() {
		return len(p.slots) + 1
	}
	return len(p.slots)
}

// widestSpareCommand returns the longest command that the spare slot expects.
func (p slotPlan) widestSpareCommand() (widest string) {
	widest = newPlannedSlot(engine.EventKind{}, p.faults).widest
	for _, slot := range p.slots {
		if slot.mayOverflow() {
			widest = widerText(widest, slot.widest)
		}
	}
	return widest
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

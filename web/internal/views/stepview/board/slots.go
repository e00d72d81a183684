package board

import (
	"cmp"
	"slices"
	"strconv"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/render/textwidth"
	"interleave/web/internal/controls"
	"interleave/web/internal/steprun"
)

const (
	slotsPerLine = 3                // in the box of a replica
	runSlots     = 2 * slotsPerLine // the most that a node has on the page "Run"
	maxSlots     = 12               // the most in a challenge, an opened file, or a model without kinds
)

// A slotPlan lists the slots of one node. A slot is a fixed position for a button, and an event has at most one.
// The plan depends only on the setup, so buttons do not move from step to step: a double click, or a click during
// a slow response, still hits the kind of event that the reader aimed at. The node's menu lists all events,
// including those without a slot.
type slotPlan []plannedSlot

// plannedSlot lists the events that share one slot. It shows the first that can happen, or more if its kind splits.
type plannedSlot struct {
	events  []engine.EventInfo
	kind    engine.EventKind // of the first event
	widest  string           // the longest command that it expects
	idle    string           // its text while none of the events can happen
	isMixed bool             // it also holds events of other kinds, because the node has run out of slots
}

// groupByKind returns a slot for each kind of event, and then for each other action that is no fault.
func groupByKind(kinds []engine.EventKind, events []engine.EventInfo) (groups slotPlan) {
	rest := slices.Clone(events)
	for _, kind := range kinds {
		var own []engine.EventInfo
		for _, action := range kind.Actions {
			own = append(own, extractEvents(&rest, func(e engine.EventInfo) bool { return e.Action == action })...)
		}
		if len(own) > 0 {
			groups = append(groups, newPlannedSlot(kind, own))
		}
	}
	for _, same := range groupBy(slices.DeleteFunc(rest, steprun.IsFault), func(e engine.EventInfo) string { return e.Action }) {
		groups = append(groups, newPlannedSlot(engine.EventKind{}, same))
	}
	return groups
}

// planSlots fits groups of events into at most limit slots. While there is room, the choices within a group get a
// slot each. The groups beyond the limit share the last slot.
func planSlots(groups slotPlan, limit int) (plan slotPlan) {
	if limit == runSlots && groups.beginsWide() {
		limit-- // the upper line has only two slots
	}
	spare := limit - len(slices.DeleteFunc(slices.Clone(groups), plannedSlot.hasFault))
	for _, group := range groups {
		apart := group.perChoice(1 + spare)
		plan = append(plan, apart...)
		spare -= len(apart) - 1
	}
	if limit <= runSlots && len(plan) > min(limit, slotsPerLine) { // faults are always possible, so they would crowd a grid
		plan = plan.withoutFaults()
	}
	for len(plan) > limit {
		plan[limit-1].takeIn(plan[limit])
		plan[limit-1].isMixed = true
		plan = slices.Delete(plan, limit, limit+1)
	}
	return plan
}

// takeIn adds the events of another slot to s.
func (s *plannedSlot) takeIn(other plannedSlot) {
	s.events = slices.Concat(s.events, other.events)
	s.widest = widerText(s.widest, other.widest)
}

// beginsWide reports whether the first slot may split, for which it needs half a line.
func (p slotPlan) beginsWide() bool { return len(p) > 0 && p[0].kind.Splits }

func (p slotPlan) isWiderThan(width textwidth.Em) bool {
	return slices.ContainsFunc(p, func(slot plannedSlot) bool { return textwidth.Of(slot.widest) > width })
}

// withoutFaults returns p without its faults, which are then only in the menu. Events that shared a slot with a
// fault, such as Restart with Crash, move to the last slots.
func (p slotPlan) withoutFaults() (rest slotPlan) {
	for _, slot := range moveToEnd(p, plannedSlot.hasFault) {
		if slot.hasFault() {
			slot.events = slices.DeleteFunc(slices.Clone(slot.events), steprun.IsFault)
			if len(slot.events) == 0 {
				continue
			}
			slot.idle = slot.idleTextFor(slot.events[0])
		}
		rest = append(rest, slot)
	}
	return rest
}

// apartFromAddedFaults divides p into the slots that only end a fault (remedies), such as Restart, and all others
// (work). It drops the faults that the default setup lacks, whose events are in usual. They stay in the menu, so
// that injecting such a fault does not add a line of buttons.
func (p slotPlan) apartFromAddedFaults(usual []engine.EventInfo) (work, remedies slotPlan) {
	isUsualFault := func(e engine.EventInfo) bool {
		return steprun.IsFault(e) && slices.ContainsFunc(usual, func(u engine.EventInfo) bool { return u.Action == e.Action && u.Absent == "" })
	}
	isWork := func(e engine.EventInfo) bool { return !analysis.IsRemedy(e) }
	for _, group := range p {
		if group.hasFault() && !slices.ContainsFunc(group.events, isUsualFault) {
			remedies = append(remedies, slotPlan{group}.withoutFaults()...)
		} else if slices.ContainsFunc(group.events, isWork) {
			work = append(work, group)
		} else {
			group.idle = group.idleTextFor(group.events[0])
			remedies = append(remedies, group)
		}
	}
	return work, remedies
}

// joined returns one slot with the events of all slots.
func (p slotPlan) joined() (all plannedSlot) {
	for _, slot := range p {
		all.takeIn(slot)
	}
	return all
}

func (s plannedSlot) hasFault() bool { return slices.ContainsFunc(s.events, steprun.IsFault) }

// perChoice splits s into a slot for each event of its first action, such as "Read from om1" and "Read from om2".
// An event of another action joins the slot with the same arguments, or else the first. It returns s unsplit if
// that would take more than maxSlots slots or more than one line.
func (s plannedSlot) perChoice(maxSlots int) (apart []plannedSlot) {
	rest := slices.Clone(s.events)
	choices := extractEvents(&rest, func(e engine.EventInfo) bool { return e.Action == s.events[0].Action })
	fits := 1 < len(choices) && len(choices) <= min(maxSlots, slotsPerLine)
	if !fits || s.kind.OneAtATime || s.kind.Splits || s.hasFault() {
		return []plannedSlot{s}
	}
	for i, e := range choices {
		own := plannedSlot{events: []engine.EventInfo{e}, kind: s.kind, idle: s.idleTextFor(e)}
		own.widest = own.idle
		if i == 0 || len(rest) == 0 { // the other actions join the first choice
			own.widest = widerText(s.widest, own.idle)
		}
		apart = append(apart, own)
	}
	for _, e := range rest {
		i := max(0, slices.IndexFunc(choices, func(c engine.EventInfo) bool { return controls.EventArguments(c) == controls.EventArguments(e) }))
		apart[i].events = append(apart[i].events, e)
	}
	return apart
}

// slotOf returns the index of the slot that holds an event, or -1. For an event that this setup lacks, it returns
// the first slot with the same action, or else the slot of its kind.
func (p slotPlan) slotOf(event engine.EventInfo) int {
	if own := slices.IndexFunc(p, func(s plannedSlot) bool { return s.position(event) >= 0 }); own >= 0 {
		return own
	}
	hasSameAction := func(e engine.EventInfo) bool { return e.Action == event.Action }
	if same := slices.IndexFunc(p, func(s plannedSlot) bool { return slices.ContainsFunc(s.events, hasSameAction) }); same >= 0 {
		return same
	}
	return slices.IndexFunc(p, func(s plannedSlot) bool { return slices.Contains(s.kind.Actions, event.Action) })
}

// newPlannedSlot returns the slot that the events share. Its width comes from kind.Widest or, if that is empty, from
// the widest button text of the events.
func newPlannedSlot(kind engine.EventKind, events []engine.EventInfo) plannedSlot {
	slot := plannedSlot{events: events, kind: kind, widest: controls.CapitalizeAndTruncate(kind.Widest)}
	if kind.Widest == "" {
		for _, e := range events {
			slot.widest = widerText(slot.widest, controls.StateIndependentCommand(e))
		}
	}
	if len(events) > 0 {
		slot.idle = controls.CapitalizeAndTruncate(cmp.Or(kind.Idle, controls.ActionNameInWords(events[0])))
	}
	if kind.Splits && !slices.ContainsFunc(events, slot.isNamedAfter) { // the kind's label names an action that this node lacks
		slot.idle = slot.idleTextFor(events[0])
	}
	return slot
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

// widerText returns the text that needs more room.
func widerText(a, b string) string {
	if textwidth.Of(b) > textwidth.Of(a) {
		return b
	}
	return a
}

// groupByButton is [groupByKind] for a task, which assigns each of its events to a button. The buttons are sorted
// by their kinds, as on the page "Run". Buttons of one kind share a slot if that kind can be split.
func groupByButton(task engine.ParsedChallenge, kinds []engine.EventKind, events []engine.EventInfo) (groups slotPlan) {
	slices.SortStableFunc(events, func(a, b engine.EventInfo) int { return task.Button(a.Code) - task.Button(b.Code) })
	buttons := groupBy(events, func(e engine.EventInfo) string { return strconv.Itoa(task.Button(e.Code)) })
	kindNumber := func(own []engine.EventInfo) int {
		for i, kind := range kinds {
			if slices.Contains(kind.Actions, own[0].Action) {
				return i
			}
		}
		return len(kinds)
	}
	slices.SortStableFunc(buttons, func(a, b []engine.EventInfo) int { return kindNumber(a) - kindNumber(b) })
	for i, own := range buttons {
		var kind engine.EventKind
		if number := kindNumber(own); number < len(kinds) {
			kind = kinds[number]
		}
		kind.OneAtATime = true
		slot := newPlannedSlot(kind, own)
		if kind.Splits && i > 0 && kindNumber(buttons[i-1]) == kindNumber(own) {
			groups[len(groups)-1].takeIn(slot)
			continue
		}
		if kind.IdleByAction[own[0].Action] != "" {
			slot.idle = slot.idleTextFor(own[0])
		}
		groups = append(groups, slot)
	}
	return groups
}

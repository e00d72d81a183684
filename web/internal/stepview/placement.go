package stepview

import (
	"slices"

	"interleave/engine"
)

// A placement says which event each slot of a node holds, by the event's code.
//
// A click that waits in the browser presses whatever its slot holds on the next page. So a placement follows from the
// steps of the run alone, never from a search, and changes as little as it can from one step to the next:
//
//   - An event keeps its slot while it stays possible.
//   - A slot that becomes idle goes to the next event of the same kind, as from "Start flush" to "Flush 1".
//   - Any other event takes the slot of its kind or, if that is occupied or missing, borrows an idle one.
//   - If no slot is idle, only a restart displaces an event. The others wait in the node's menu.
//
// The next event of a prepared run may cover a slot too, but only on its own page: see [nodeEvents.showNextOfRun].
type placement []string

const (
	idleSlot = ""
	// forElection reserves a slot for an election that needs another setting, and is thus not possible in this run.
	forElection = "(election)"
)

// A situation is what the slots of one node depend on at one step. Its functions are slow, and seldom needed.
type situation struct {
	possible []engine.EventInfo // in the order of [slotPlan.events]
	// revives reports whether an event restarts or reconnects the node.
	revives func(engine.EventInfo) bool
	// isDue reports whether an event is an election that the system waits for.
	isDue func(engine.EventInfo) bool
	// isHalted reports whether the system cannot go on by itself.
	isHalted func() bool
}

// placer works out the placement of one step from that of the step before.
type placer struct {
	situation
	plan          slotPlan
	before, slots placement
	waiting       []engine.EventInfo // possible, but without a slot so far
}

// nextPlacement returns the placement that follows before, which is nil at the start of a run.
func (p slotPlan) nextPlacement(before placement, now situation) placement {
	pl := placer{situation: now, plan: p, before: before, slots: make(placement, max(p.size(), len(before))), waiting: slices.Clone(now.possible)}
	pl.keepSlots()
	pl.placeSuccessors()
	pl.fillOwnSlots()
	pl.placeRevival()
	pl.placeElection()
	pl.lendSlots()
	for len(pl.slots) > p.size() && pl.slots[len(pl.slots)-1] == idleSlot {
		pl.slots = pl.slots[:len(pl.slots)-1]
	}
	if slices.Equal(pl.slots, before) {
		return before // long runs share most of their placements
	}
	return pl.slots
}

func (pl *placer) place(slot int, code string) {
	if slot == len(pl.slots) {
		pl.slots = append(pl.slots, idleSlot)
	}
	pl.slots[slot] = code
	pl.waiting = slices.DeleteFunc(pl.waiting, hasCode(code))
}

// placeFirst gives a slot to the first waiting event that fits it, if the slot is idle.
func (pl *placer) placeFirst(slot int, fits func(engine.EventInfo) bool) {
	if pl.slots[slot] != idleSlot {
		return
	}
	if i := slices.IndexFunc(pl.waiting, fits); i >= 0 {
		pl.place(slot, pl.waiting[i].Code)
	}
}

func (pl *placer) keepSlots() {
	for slot, code := range pl.before {
		if slices.ContainsFunc(pl.possible, hasCode(code)) || code == forElection && pl.lacksElection() {
			pl.place(slot, code)
		}
	}
}

func (pl *placer) placeSuccessors() {
	for slot, code := range pl.before {
		if kind := pl.plan.kindOf(code); kind != noKind {
			pl.placeFirst(slot, func(e engine.EventInfo) bool { return pl.plan.kindOf(e.Code) == kind && pl.mayHold(slot, e) })
		}
	}
}

func (pl *placer) fillOwnSlots() {
	for slot := range pl.plan.slots {
		pl.placeFirst(slot, func(e engine.EventInfo) bool { return pl.plan.kindOf(e.Code) == slot && pl.mayHold(slot, e) })
	}
}

// placeRevival gives a slot to a restart or a reconnect, without which the node would have nothing to offer.
func (pl *placer) placeRevival() {
	i := slices.IndexFunc(pl.waiting, func(e engine.EventInfo) bool { return e.Sign != engine.Fault && pl.revives(e) })
	if i < 0 {
		return
	}
	e := pl.waiting[i]
	slot, ok := pl.findIdleSlot(e)
	if !ok {
		slot = pl.plan.slotToDisplace(pl.slots, e)
	}
	pl.place(slot, e.Code)
}

// placeElection lends a slot to the election that the system waits for. If the setup allows none, it reserves a slot.
func (pl *placer) placeElection() {
	isPlaced := func(e engine.EventInfo) bool { return isElection(e) && slices.Contains(pl.slots, e.Code) }
	if slices.ContainsFunc(pl.possible, isPlaced) || slices.Contains(pl.slots, forElection) {
		return
	}
	election := engine.EventInfo{Code: forElection}
	if i := slices.IndexFunc(pl.waiting, func(e engine.EventInfo) bool { return isElection(e) && pl.isDue(e) }); i >= 0 {
		election = pl.waiting[i]
	} else if !pl.lacksElection() {
		return
	}
	if slot, ok := pl.findIdleSlot(election); ok {
		pl.place(slot, election.Code)
	}
}

// lacksElection reports whether the system has halted, and the node could stand for election only in another setup.
func (pl *placer) lacksElection() bool {
	return pl.plan.reservesElection && !slices.ContainsFunc(pl.possible, isElection) && pl.isHalted()
}

// lendSlots gives the idle slots first to actions that have no button yet, and then to further events.
func (pl *placer) lendSlots() {
	for _, e := range moveToEnd(pl.waiting, isOptional) {
		if e.Sign != engine.Fault && !pl.showsAction(e.Action) {
			pl.lendSlot(e)
		}
	}
	for _, e := range slices.Clone(pl.waiting) {
		if pl.plan.showsAll || pl.isSecondChoice(e) {
			pl.lendSlot(e)
		}
	}
}

func (pl *placer) lendSlot(e engine.EventInfo) {
	slot, ok := pl.findIdleSlot(e)
	switch {
	case ok && pl.mayHold(slot, e):
		pl.place(slot, e.Code)
	case pl.plan.limit == 0:
		pl.place(len(pl.slots), e.Code)
	}
}

// findIdleSlot returns the best slot that e can have without displacing an event.
func (pl *placer) findIdleSlot(e engine.EventInfo) (slot int, ok bool) {
	if own := pl.plan.kindOf(e.Code); pl.plan.isPlanned(own) && pl.slots[own] == idleSlot {
		return own, true
	}
	// A slot that has only just become idle comes last, since one click too many may still be aimed at it.
	for i, code := range slices.Backward(pl.slots) {
		wasIdle := i >= len(pl.before) || pl.before[i] == idleSlot
		switch {
		case code != idleSlot:
		case wasIdle:
			return i, true
		case !ok:
			slot, ok = i, true
		}
	}
	if !ok && pl.plan.limit == 0 {
		return len(pl.slots), true
	}
	return slot, ok
}

// mayHold reports whether e may take an idle slot. Faults and other optional events often stay possible for a whole
// run. They would never return a slot, so they get few of those that other events need.
func (pl *placer) mayHold(slot int, e engine.EventInfo) bool {
	switch {
	case !pl.plan.isPlanned(slot):
		return true
	case pl.plan.kindOf(e.Code) == slot:
		return e.Sign != engine.Fault || pl.plan.showsAll || pl.plan.slots[slot].isForFaults()
	case e.Sign == engine.Fault:
		return false
	}
	return !isOptional(e) || !pl.hasOptionalBorrower()
}

func (pl *placer) hasOptionalBorrower() bool {
	return slices.ContainsFunc(pl.possible, func(e engine.EventInfo) bool {
		slot := slices.Index(pl.slots, e.Code)
		return isOptional(e) && pl.plan.isPlanned(slot) && slot != pl.plan.kindOf(e.Code)
	})
}

func (pl *placer) showsAction(action string) bool {
	return slices.ContainsFunc(pl.possible, func(e engine.EventInfo) bool { return e.Action == action && slices.Contains(pl.slots, e.Code) })
}

// isSecondChoice reports whether e is one of exactly two ways to take its action now, such as "Send to om3".
func (pl *placer) isSecondChoice(e engine.EventInfo) bool {
	ways := 0
	for _, other := range pl.possible {
		if other.Action == e.Action {
			ways++
		}
	}
	return ways == 2 && e.Sign != engine.Fault && !isElection(e)
}

// slotToDisplace returns the slot whose event is missed least if e takes its place.
func (p slotPlan) slotToDisplace(slots placement, e engine.EventInfo) int {
	worth := func(code string) int {
		i := slices.IndexFunc(p.events, hasCode(code))
		switch {
		case i < 0 || p.events[i].Action == e.Action:
			return 0
		case p.kindOf(code) == p.kindOf(e.Code):
			return 3 // the two may race, and must not be mistaken for each other
		case isOptional(p.events[i]):
			return 1
		}
		return 2
	}
	least := 0
	for slot, code := range slots {
		if worth(code) <= worth(slots[least]) {
			least = slot
		}
	}
	return least
}

// isOptional reports whether e happens only if the reader chooses it.
func isOptional(e engine.EventInfo) bool { return !e.Fair }

func isElection(e engine.EventInfo) bool { return e.Sign == engine.Election }

func hasCode(code string) func(engine.EventInfo) bool {
	return func(e engine.EventInfo) bool { return e.Code == code }
}

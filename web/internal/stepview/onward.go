package stepview

import (
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/stage"
	"interleave/engine/whatif"
)

// canContinue reports whether fair events can be added to the run.
func (u *Run) canContinue() (can bool) {
	if u.a.Scenario.Origin == engine.OriginModel && u.trace.Len() < address.MaxEvents && stage.HasWork(u.trace, u.trace.Len()) {
		can = true
		u.try(func() { can = !whatif.Repeats(u.trace) })
	}
	return can
}

// runToEnd returns the last step of an address after fair events were added to it. If the system
// never comes to rest, the run ends with one round of what repeats, or at the bound.
func runToEnd(a address.Address) address.Address {
	schedule := whatif.Continue(engine.Replay(a.Shown().Machine(), a.Schedule)).ToRest()
	schedule = schedule[:min(len(schedule), address.MaxEvents)]
	return a.Onto(schedule, len(schedule))
}

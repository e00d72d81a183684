package board

import (
	"slices"

	"interleave/engine"
	"interleave/web/internal/faults"
	"interleave/web/internal/steprun"
)

// menuOffer follows the refusal on a pale button whose event the node's menu offers.
const menuOffer = ". The menu ⋮ can send another."

// electionOffer does the same for an election. The election that the menu offers is another event, for a later term.
const electionOffer = ". The menu ⋮ can allow another election."

// showBoundedEvents gives each blank slot to an event that only a bound forbids. If a slot has several, it takes the
// one that the run took last, because a reader who goes beyond a bound usually wants to do something again.
func (n *nodeEvents) showBoundedEvents(r *steprun.Run, all []faults.Injection) {
	for _, f := range all {
		if nodeForEvent(r, f.Event) == n.key {
			n.bounded = append(n.bounded, f)
		}
	}
	latestFirst := func(a, b faults.Injection) int { return lastStepOf(r, b.Event) - lastStepOf(r, a.Event) }
	for i, planned := range n.plan {
		if !n.slots[i].isBlank() {
			continue
		}
		own := slices.DeleteFunc(slices.Clone(n.bounded), func(f faults.Injection) bool {
			return f.Reason != "" || f.Bound.MenuOnly || planned.position(f.Event) < 0
		})
		if maxParts := n.mostParts(i); len(own) > maxParts {
			slices.SortStableFunc(own, latestFirst)
			own = own[:maxParts]
		}
		for _, f := range own {
			n.addPart(i, new(injectedEvent(r, r.Inject(f))))
		}
	}
}

// lastStepOf returns the last step, up to the one shown, whose event is e. It returns 0 if there is none.
func lastStepOf(r *steprun.Run, e engine.EventInfo) int {
	step := r.Addr().Step
	for step > 0 && r.Addr().Schedule[step-1] != e.Event {
		step--
	}
	return step
}

// explainBound adds to the reason why an event cannot happen, if that is a bound: how to go beyond it, or why not.
func (n *nodeEvents) explainBound(r *steprun.Run, e engine.EventInfo, reason string) string {
	for _, f := range n.bounded {
		if f.Event.Code != e.Code {
			continue
		}
		if f.Reason == "" {
			return reason + menuOffer
		}
		return f.Reason
	}
	isUsedUp := steprun.IsElection(e) && lastStepOf(r, e) > 0
	if isUsedUp && r.OffersAnotherElection(e) {
		return reason + electionOffer
	}
	return reason
}

// countBoundedInMenu returns the number of events beyond a bound for which the node has no room on its buttons.
// The pale button of an event that is only for the menu says so itself.
func (n *nodeEvents) countBoundedInMenu() (count int) {
	for _, f := range n.bounded {
		e := Event{CandidateEvent: f.CandidateEvent}
		deservesButton := f.Reason == "" && !f.Bound.MenuOnly && !e.isFault()
		if deservesButton && !n.hasButton(e) {
			count++
		}
	}
	return count
}

package analysis

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
	"interleave/engine/internal/carry"
)

// LeftFollowUp returns the follow-up that the reader has left, with the settings of r. ok is false if there is none.
func (r *Result) LeftFollowUp() (setup engine.Setup, ok bool) {
	if r.Address.FollowUp.Choices == nil {
		return r.Address.Setup, false
	}
	unpatched, _ := compare.PlainRole(r.Address.Setup, engine.SetupUnpatched)
	setup = compare.WithAllowed(unpatched, r.Address.FollowUp.Choices...)
	hasFollowUp := func(c engine.Component) bool { return compare.HasFollowUp(setup, c.Key) }
	if !slices.ContainsFunc(r.Address.Scenario.Components, hasFollowUp) {
		return r.Address.Setup, false
	}
	return setup, true
}

// followUpLeftFor returns what an address must remember when the reader switches from r to another setup. That is
// nothing unless some node loses its follow-up, or has lost it before.
func (r *Result) followUpLeftFor(to engine.Setup) (left address.FollowUp) {
	own := r.Address.Setup
	kept, _ := r.LeftFollowUp()
	patched, _ := compare.PlainRole(own, engine.SetupPatched)
	isLost := false
	left.IsDeclined = r.Address.FollowUp.IsDeclined
	for _, node := range r.Address.Scenario.Components {
		if compare.HasFollowUp(own, node.Key) {
			kept = compare.WithAllowed(kept, compare.OnNode(kept, node.Key, own)...)
		}
		if compare.HasFollowUp(kept, node.Key) && !compare.HasFollowUp(to, node.Key) {
			isLost = true
			hasPatchAlone := len(compare.OnNode(to, node.Key, patched)) == 0
			left.IsDeclined = left.IsDeclined || hasPatchAlone
		}
	}
	if !isLost {
		return address.FollowUp{}
	}
	unpatched, _ := compare.PlainRole(own, engine.SetupUnpatched)
	left.Choices = kept.Against(unpatched)
	return left
}

// inBox is like [Result.WithSetup], but adapts the run if the setup does its work in another order, or if the reader has left
// a follow-up. A click on the box leads to the same run.
func (r *Result) inBox(setup engine.Setup) *Result {
	_, hasLeft := r.LeftFollowUp()
	needsCarry := hasLeft || !compare.HaveSameOrder(r.Address.Setup, setup)
	if setup == r.Address.Setup || !needsCarry {
		return r.WithSetup(setup)
	}
	at := r.WithoutTail()
	entered := r.Address.Step + r.Address.Tail - at.Step
	at = r.carryOver(at.WithSetup(setup))
	if entered > 0 {
		at = at.InTail(entered)
	}
	return r.getOrCreate(at)
}

// canReorderFor reports whether all that has happened in r's run can also happen with the order switches of a setup.
func (r *Result) canReorderFor(setup engine.Setup) bool {
	via := compare.InOrderOf(r.Address.Setup, setup)
	if via == r.Address.Setup {
		return true
	}
	return derive(r.backend.Extend(r.Address.Setup, r.Address.Schedule), validOrderFor{setup}, func() bool {
		events, _ := reorder(r.backend, r.Address.Schedule, r.Address.Setup, setup)
		return takesAllEventsOf(r.backend.Replay(via, events), r.backend.Replay(r.Address.Setup, r.Address.Schedule))
	})
}

// takesAllEventsOf reports whether each event happens in a run at least as often as in another.
func takesAllEventsOf(run, other engine.Trace) bool {
	missing := map[engine.Event]int{}
	for _, event := range eventsTaken(run) {
		missing[event]--
	}
	for _, event := range eventsTaken(other) {
		missing[event]++
		if missing[event] > 0 {
			return false
		}
	}
	return true
}

// Carry returns the events of a run with all that another setup needs in between, in the order that this setup requires.
func Carry(backend Backend, events engine.Schedule, from, to engine.Setup) engine.Schedule {
	via := compare.InOrderOf(from, to)
	if via != from {
		events, _ = reorder(backend, events, from, to)
	}
	return carry.Events(events, []engine.Machine{backend.Replay(via, nil).Machine}, backend.Replay(to, nil).Machine)
}

// reorder returns the events of a run in the order that another setup requires. renumber maps the run's steps to
// those of the result.
func reorder(backend Backend, events engine.Schedule, from, to engine.Setup) (reordered engine.Schedule, renumber func(step int) int) {
	old := backend.Replay(from, nil).Machine
	via := backend.Replay(compare.InOrderOf(from, to), nil).Machine
	repeated := carry.Repeat(events, old, via)
	steps := carry.Steps(events, repeated)
	steps[len(events)] = len(repeated) // the end stays the end
	leftovers := carry.Leftovers(repeated, old, via, backend.Replay(to, nil).Machine)
	return withoutSteps(repeated, leftovers), func(step int) int {
		removed, _ := slices.BinarySearch(leftovers, steps[step]+1)
		return steps[step] - removed
	}
}

// withoutSteps returns a schedule without some steps, which must be in ascending order.
func withoutSteps(events engine.Schedule, steps []int) engine.Schedule {
	events = slices.Clone(events)
	for _, step := range slices.Backward(steps) {
		events = slices.Delete(events, step-1, step)
	}
	return events
}

// stepsImpossibleInOtherOrder returns those of the skipped steps of a run that no order switch explains.
func stepsImpossibleInOtherOrder(replay Replayer, setup engine.Setup, t engine.Trace, skipped []int) []int {
	plain := compare.Plain(setup)
	var events engine.Schedule
	for step := 1; step <= t.Len(); step++ {
		events = append(events, t.Event(step).Event)
	}
	for _, other := range []engine.Setup{plain, compare.Reordered(setup)} {
		if other == setup {
			continue
		}
		repeated := carry.Repeat(events, t.Machine, replay(other, nil).Machine)
		there := replay(other, repeated)
		// If a reader has swapped two events by hand, the run is stuck. A follow-up that it never had is no excuse.
		if other != plain && there.Steps[there.Len()].State != t.Steps[t.Len()].State {
			continue
		}
		steps := carry.Steps(events, repeated)
		skipped = slices.DeleteFunc(skipped, func(step int) bool { return there.Steps[steps[step]].Happened() })
	}
	return skipped
}

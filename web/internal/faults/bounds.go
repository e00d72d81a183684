package faults

import (
	"slices"

	"interleave/engine"
)

// modelLimit follows the refusal of a bound that no setting lifts.
const modelLimit = ". That is a limit of the model."

// FindBounded returns each event that a bound forbids after run. It is cheap enough for every page: it tries no
// other setup unless there is such an event, and then only the settings of those bounds.
func FindBounded(setup engine.Setup, run engine.Trace, machines Machines) []Injection {
	all := refusedEvents(setup, run, func(engine.EventInfo) bool { return false })
	raiseBounds(setup, run, machines, all)
	return all
}

// raiseBounds raises each bound until it forbids none of the given events, and records the change in them. If a
// bound cannot be raised that far, the event's reason says that this is a limit of the model.
func raiseBounds(setup engine.Setup, run engine.Trace, machines Machines, all []Injection) {
	for _, sw := range setup.Scenario().Settings {
		raiseBound(setup, run, machines, sw, all)
	}
	for i := range all {
		if all[i].isAtBound {
			all[i].Reason += modelLimit
		}
	}
}

// raiseBound tries the higher choices of one setting on the events whose bound names it.
func raiseBound(setup engine.Setup, run engine.Trace, machines Machines, sw engine.Switch, all []Injection) {
	needsSetting := func(f Injection) bool { return f.isAtBound && f.Bound.Setting == sw.Key }
	if !slices.ContainsFunc(all, needsSetting) {
		return
	}
	for t := range trials(setup, run, sw, machines) {
		t.raisesBound = true
		refusals := setup.Scenario().Refusals(t.machine, t.state)
		for i := range all {
			event, _ := t.machine.Find(all[i].Event.Code)
			if _, isRefused := refusals[event]; needsSetting(all[i]) && !isRefused {
				t.try(&all[i])
			}
		}
		if !slices.ContainsFunc(all, needsSetting) {
			return
		}
	}
}

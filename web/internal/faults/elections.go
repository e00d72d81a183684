package faults

import (
	"slices"

	"interleave/engine"
)

// AllowsAnotherElection reports whether [Find] offers an election that takes over from the given one. That is an
// event of the same action and node, which only a higher bound adds to the model, such as the election of a third
// term. It replays the run only with such a bound, so a button can afford it.
func AllowsAnotherElection(setup engine.Setup, run engine.Trace, election engine.EventInfo, machines Machines) bool {
	for event, e := range run.Machine.Events() {
		isSameKind := e.Action == election.Action && e.Component == election.Component
		if e.Absent == "" || !isSameKind {
			continue
		}
		addsEvent := func(m engine.Machine) bool { return m.Events()[event].Absent == "" }
		f := Injection{CandidateEvent: engine.CandidateEvent{Event: e, Reason: e.Absent}}
		for _, sw := range setup.Scenario().Settings {
			if !IsNumeric(sw) || !slices.ContainsFunc(higherMachines(setup, sw, machines), addsEvent) {
				continue
			}
			for t := range trials(setup, run, sw, machines) {
				t.try(&f)
			}
		}
		if f.Reason == "" {
			return true
		}
	}
	return false
}

// higherMachines returns the machine of each higher value of a numeric setting.
func higherMachines(setup engine.Setup, sw engine.Switch, machines Machines) (all []engine.Machine) {
	for _, change := range changesOf(setup, sw) {
		if other, err := setup.With(change); err == nil {
			all = append(all, machines.Of(other))
		}
	}
	return all
}

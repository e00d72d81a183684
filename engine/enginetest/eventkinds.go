package enginetest

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"interleave/engine"
)

// eventKindFaults describes the mistakes in s.EventKinds: an unknown action, an action in two kinds, or a kind
// with OneAtATime of which two events are possible at once on a node. It looks for the last mistake on random
// runs.
func eventKindFaults(s *engine.Scenario) (faults []string) {
	kindOf := map[string]int{}
	for i, kind := range s.EventKinds {
		for _, action := range kind.Actions {
			if _, isTaken := kindOf[action]; isTaken {
				faults = append(faults, fmt.Sprintf("the action %q is in two EventKinds", action))
			} else if !slices.ContainsFunc(s.Events(), func(e engine.EventInfo) bool { return e.Action == action }) {
				faults = append(faults, fmt.Sprintf("EventKinds name the action %q, which the model does not have", action))
			}
			kindOf[action] = i
		}
	}
	if len(kindOf) == 0 {
		return faults
	}
	random := rand.New(rand.NewPCG(1, 4))
	for _, u := range declaredSetups(s) {
		m := u.Machine()
		run := engine.Replay(m, randomSchedule(m, random))
		for n := range run.Steps {
			if a, b, found := findEventsSharingSlot(s, kindOf, run, n); found {
				return append(faults, fmt.Sprintf("%s and %s can both happen in %q, but their kind is OneAtATime", a, b, u.Words()))
			}
		}
	}
	return faults
}

// findEventsSharingSlot returns two events that can both happen after step n, although they share a
// slot that promises one event at a time.
func findEventsSharingSlot(s *engine.Scenario, kindOf map[string]int, run engine.Trace, n int) (a, b engine.Event, found bool) {
	type slot struct {
		component string
		kind      int
	}
	taken := map[slot]engine.Event{}
	for i, e := range run.Machine.Events() {
		kind, ok := kindOf[e.Action]
		if !ok || !s.EventKinds[kind].OneAtATime || e.Absent != "" {
			continue
		}
		if _, _, reason := run.Machine.Step(run.Steps[n].State, i); reason != "" {
			continue
		}
		if first, ok := taken[slot{e.Component, kind}]; ok {
			return first, e.Event, true
		}
		taken[slot{e.Component, kind}] = e.Event
	}
	return a, b, false
}

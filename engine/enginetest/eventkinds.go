package enginetest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"interleave/engine"
)

// eventKindFaults describes the mistakes in s.EventKinds: an unknown action, an action in two kinds, or a kind
// with OneAtATime of which two events are possible at once on a node. It looks for the last mistake on random
// runs.
func eventKindFaults(s *engine.Scenario) (faults []string) {
	isTaken := map[string]bool{}
	for _, kind := range s.EventKinds {
		for _, action := range kind.Actions {
			if isTaken[action] {
				faults = append(faults, fmt.Sprintf("the action %q is in two EventKinds", action))
			} else if !slices.ContainsFunc(s.Events(), func(e engine.EventInfo) bool { return e.Action == action }) {
				faults = append(faults, fmt.Sprintf("EventKinds name the action %q, which the model does not have", action))
			}
			isTaken[action] = true
		}
	}
	for _, c := range findClashes(s) {
		if c.kind.OneAtATime {
			const format = "%s and %s can both happen in %q, but their kind is OneAtATime"
			return append(faults, fmt.Sprintf(format, c.first.Event, c.second.Event, c.setup.Label()))
		}
	}
	return faults
}

// eventKindWarnings names the actions that hide each other, because they share a slot and can race.
func eventKindWarnings(s *engine.Scenario) (warnings []string) {
	for _, c := range findClashes(s) {
		if c.kind.Splits {
			continue // its button shows both
		}
		if c.isChoice() || c.first.Sign == engine.Fault || c.second.Sign == engine.Fault {
			continue // further choices and faults have their own slots, or belong in the menu
		}
		warning := fmt.Sprintf("%q and %q share a button, and can both happen. Give each its own EventKind, or one is only in the node's menu.", c.first.Action, c.second.Action)
		if !slices.Contains(warnings, warning) {
			warnings = append(warnings, warning)
		}
	}
	return warnings
}

// A clash is a pair of events of one kind that can both happen on a node.
type clash struct {
	setup         engine.Setup
	kind          engine.EventKind
	first, second engine.EventInfo
}

// isChoice reports whether the events are choices of one action, or concern different peers, as in send:a:b and notify:a:c.
func (c clash) isChoice() bool {
	first := strings.Split(string(c.first.Event), ":")
	second := strings.Split(string(c.second.Event), ":")
	return first[0] == second[0] || len(first) == len(second) && !slices.Equal(first[1:], second[1:])
}

// findClashes returns the clashes along one random run of each declared setup.
func findClashes(s *engine.Scenario) (all []clash) {
	if len(s.EventKinds) == 0 {
		return nil
	}
	random := rand.New(rand.NewPCG(1, 4))
	for _, setup := range declaredSetups(s) {
		m := setup.Machine()
		for _, step := range engine.Replay(m, randomSchedule(m, random)).Steps {
			all = append(all, clashesIn(setup, m, step.State)...)
		}
	}
	return all
}

func clashesIn(setup engine.Setup, m engine.Machine, state engine.State) (all []clash) {
	quiet := engine.NewQuiet(m)
	for _, kind := range setup.Scenario().EventKinds {
		firstOn := map[string]engine.EventInfo{}
		for i, e := range m.Events() {
			if e.Absent != "" || !slices.Contains(kind.Actions, e.Action) {
				continue
			}
			if _, isPossible := quiet.Next(state, i); !isPossible {
				continue
			}
			if first, ok := firstOn[e.Component]; ok {
				all = append(all, clash{setup, kind, first, e})
			} else {
				firstOn[e.Component] = e
			}
		}
	}
	return all
}

package enginetest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/statespace"
)

// The number and length of the random runs on which a setup's Filter and Parameters are checked.
const (
	shortcutRuns  = 3
	shortcutSteps = 60
)

// lintFilterAndParameters checks a model's Filter and Parameters, in the declared setups and in
// each setup that differs from the default in one choice.
func lintFilterAndParameters(t *testing.T, s *engine.Scenario) {
	t.Helper()
	var changes []string
	for _, sw := range s.Choosable() {
		for _, option := range sw.Choices {
			if _, err := s.Setup(sw.Key + "=" + option.Key); err == nil {
				changes = append(changes, sw.Key+"="+option.Key)
			}
		}
	}
	var machines []engine.Machine
	for i, setup := range Setups(t, s, changes...) {
		m := s.Build(setup)
		twin := m
		if k := slices.IndexFunc(machines, func(other engine.Machine) bool { return engine.SameSearch(other, m) }); k >= 0 {
			twin = machines[k]
		}
		machines = append(machines, m)
		if fault := findFilterOrParameterFault(m, twin, rand.New(rand.NewPCG(1, uint64(i)))); fault != "" {
			t.Errorf("%s, setup %s: %s", s.ID, setup.Label(), fault)
		}
	}
}

// findFilterOrParameterFault takes random runs of a machine. It returns a description of the first
// state in which the filter rejects an event that can happen, or in which twin differs although it
// would share the search. It returns "" if there is none.
func findFilterOrParameterFault(m, twin engine.Machine, random *rand.Rand) string {
	for range shortcutRuns {
		state := m.Start()
		run := []string{}
		for range shortcutSteps {
			events, next := successors(m, state)
			if searched := m.Space(state, statespace.Limits{}).Enabled(0, nil); !slices.Equal(searched, events) {
				i := slices.IndexFunc(events, func(e int) bool { return !slices.Contains(searched, e) })
				return fmt.Sprintf("after %v the filter rejects %s, which its guard allows: let it need fewer facts", run, m.Events()[events[max(i, 0)]].Code)
			}
			if engine.SameSearch(m, twin) {
				twinEvents, twinNext := successors(twin, state)
				sameVerdict := func(a, b engine.PropertyStatus) bool { return a.Reason == b.Reason }
				sameSteps := slices.Equal(events, twinEvents) && slices.Equal(next, twinNext)
				if !sameSteps || !slices.EqualFunc(m.Check(state), twin.Check(state), sameVerdict) {
					return fmt.Sprintf("after %v it differs from a setup with the same Parameters: add what the rules read", run)
				}
			}
			if len(next) == 0 {
				break
			}
			i := random.IntN(len(next))
			state = next[i]
			run = append(run, m.Events()[events[i]].Code)
		}
	}
	return ""
}

// successors returns the events that can happen in a state by their guards, and where they lead.
func successors(m engine.Machine, state engine.State) (events []int, next []engine.State) {
	for i, e := range m.Events() {
		if e.Absent != "" {
			continue
		}
		if after, _, reason := m.Step(state, i); reason == "" {
			events = append(events, i)
			next = append(next, after)
		}
	}
	return events, next
}

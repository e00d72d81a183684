package cluster

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// Spent names the faults that a setup has, and that only their budget keeps from happening in this
// state, such as "crashes". A model that declares [engine.Ending.Spent] for bounds of its own passes
// them to [kit.Budgets] too.
func (s *State[N, M, G]) Spent(u engine.Setup) []string {
	var isPossible [faultKinds]bool
	for to := range s.size {
		isPossible[crashes] = isPossible[crashes] || !s.down[to]
		for from := range s.size {
			n := s.InFlight(from, to)
			isPossible[losses] = isPossible[losses] || n > 0 && !s.down[to]
			isPossible[duplicates] = isPossible[duplicates] || n > 0
			isPossible[reorders] = isPossible[reorders] || n > 1
		}
	}
	var names []string
	for f, budget := range budgetsOf(u) {
		if budget > 0 && s.used[f] == budget && isPossible[f] {
			names = append(names, faults[f].title)
		}
	}
	return names
}

// Refund returns the state with all budgets unused, and names those that the run has drawn on. With it,
// package analysis finds out whether a run is safe only because it has spent its faults.
func (s State[N, M, G]) Refund() (refunded engine.State, budgets string) {
	var names []string
	for f, used := range s.used {
		names = append(names, kit.Only(used > 0, faults[f].title))
	}
	clear(s.used[:])
	return s, kit.Budgets(names...)
}

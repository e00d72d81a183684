package cluster

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// Spent returns the names of the faults, such as "crashes", that could happen in this state if their bounds
// were not used up. It leaves out the faults that the setup does not have. A model that declares
// [engine.Ending.Spent] for its own bounds passes these names to [kit.Budgets] too.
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
	for f, bound := range boundsOf(u) {
		if bound > 0 && s.used[f] == bound && isPossible[f] {
			names = append(names, faults[f].title)
		}
	}
	return names
}

// Refund returns the state with all counts of faults reset to zero, and the names of the faults that the run
// has used. With it, package analysis finds out whether a run is safe only because no more faults are allowed.
func (s State[N, M, G]) Refund() (refunded engine.State, bounds string) {
	var names []string
	for f, used := range s.used {
		names = append(names, kit.Only(used > 0, faults[f].title))
	}
	clear(s.used[:])
	return s, kit.Budgets(names...)
}

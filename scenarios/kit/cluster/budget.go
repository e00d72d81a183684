package cluster

import "interleave/engine"

// Spent names the faults that a setup has, and that only their budget keeps from happening in this
// state, such as "crashes". Pass them to kit.Budgets for [engine.Ending.Spent].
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

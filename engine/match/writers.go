package match

import "interleave/engine"

// Writers returns the keys of the components that have a log: those that write a line in a preset,
// and others of their kind.
func Writers(s *engine.Scenario) (all []string) {
	for _, c := range s.Components {
		if s.HasLog(c.Key) {
			all = append(all, c.Key)
		}
	}
	return all
}

package hdds16832

import "interleave/engine"

type guard = func(*state, engine.At) engine.Reason

// withLogIndexes renumbers the entries in the reasons of an action's guard. Guards count the entries of
// the model, each of which stands for many log indexes at the report's scale.
func (m *model) withLogIndexes(action string, blocks guard) guard {
	return func(s *state, at engine.At) engine.Reason {
		why := blocks(s, at)
		owner := at[0]
		first := func(entry int) int { return m.logIndex(&s.ring[owner], int8(entry)-1) + 1 }
		last := func(entry int) int { return m.logIndex(&s.ring[owner], int8(entry)) }
		switch why.Text {
		case "{1:om} needs entry {2}, but {0:om} has purged entries 1 to {3}":
			if action == "learn" {
				owner = s.leader()
			}
			return why.MapNumber(2, first).MapNumber(3, last)
		case "{0:om} still has entry {2}, which {1:om} needs":
			return why.MapNumber(2, first)
		case "{0:om} has purged the entry before entry {1}":
			return why.MapNumber(1, first)
		case "first {0:om} must apply entry {1}, the new configuration":
			owner = s.leader()
			return why.MapNumber(1, first)
		case "only {1} of {2} OMs have entry {0}, the leader's startup entry", "only {1} of {2} OMs have entry {0}",
			"entry {0} is a write", "entry {0} is a configuration entry":
			return why.MapNumber(0, first)
		}
		return why
	}
}

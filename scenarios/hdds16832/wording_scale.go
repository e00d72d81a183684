package hdds16832

import "interleave/engine"

type guard = func(*state, engine.At) engine.Reason

// withoutEntryNumbers rewords the reasons of a guard for the report's scale. They count the entries of
// the model, each of which stands for many log indexes there.
func withoutEntryNumbers(blocks guard) guard {
	return func(s *state, at engine.At) engine.Reason {
		why := blocks(s, at)
		switch why.Text {
		case "{1:om} needs entry {2}, but {0:om} has purged entries 1 to {3}":
			why.Text = "{0:om} has purged the entry that {1:om} needs"
		case "{0:om} has purged the entry before entry {1}":
			why.Text = "{0:om} has purged the entry before the next one to send"
		case "{0:om} still has entry {2}, which {1:om} needs":
			why.Text = "{0:om} still has the entry that {1:om} needs"
		case "only {1} of {2} OMs have entry {0}, the leader's startup entry":
			why.Text = "only {1} of {2} OMs have the leader's startup entry"
		case "only {1} of {2} OMs have entry {0}":
			why.Text = "only {1} of {2} OMs have the next entry"
		case "entry {0} is a write":
			why.Text = "the next entry is a write"
		case "entry {0} is a configuration entry":
			why.Text = "the next entry is a configuration entry"
		case "first {0:om} must apply entry {1}, the new configuration":
			why.Text = "first {0:om} must apply the new configuration"
		case "the log of this run is full: {0} entries":
			why.Text = "the log of this run is full"
		}
		return why
	}
}

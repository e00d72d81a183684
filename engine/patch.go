package engine

import "fmt"

// Hunk is one function that a version changes, in pseudocode. See [Scenario.Diffs].
type Hunk struct {
	Function string // its name in the system's source
	// Lines are written as "KEY | TEXT". The key is what [Call.Ran] refers to. The text begins with
	// "+ " if the version adds the line, with "- " if it removes it, and otherwise with two spaces.
	Lines []string
}

// Call is one execution of the function of a [Hunk]. It is only shown on pages, and is not part of any
// state, digest or JSON.
type Call struct {
	Component string
	Function  string
	Argument  string // shown after the name of the function; it may be empty
	// Subject is equal for calls of different functions that belong together. By default it is Component.
	Subject string
	// Version is the key of the version that ran. It is set only if an upgrade has replaced the version
	// that the setup chose.
	Version string
	Values  map[string]string // the value to show beside each line that ran, by the line's key
	// Decisive is the key of the line in which the bug or its fix takes effect, or "" for a routine call.
	// The page keeps showing a call that has one.
	Decisive string
	// Postpones marks a decisive call in which a fix only delays the work, for example by refusing a read. The
	// page stops showing this call once the component runs that line again, with the same Argument.
	Postpones bool
}

// Call records that a component calls a function in this step, and returns the record to fill in.
// Test r for nil first, so that a search does not pay for the values.
func (r *Recorder) Call(component, function string) *Call {
	call := &Call{Component: component, Function: function, Subject: component, Values: map[string]string{}}
	if r != nil {
		r.effects.Calls = append(r.effects.Calls, call)
	}
	return call
}

// Ran records that the line with this key ran, and the value to show beside it.
func (c *Call) Ran(key, format string, args ...any) { c.Values[key] = fmt.Sprintf(format, args...) }

// Tested records that the condition of a line was evaluated, and returns its result.
func (c *Call) Tested(key string, result bool) bool {
	if result {
		c.Values[key] = "yes"
	} else {
		c.Values[key] = "no"
	}
	return result
}

// Race names an event whose timing matters to a failure, and the rival event that could have come
// first. "The other order" below is the run in which the rival does come first. A page offers that
// run only if it avoids the failure.
//
// Events are given by their code, their long name, or its first parts: "flush:om2", "flush".
type Race struct {
	Step  int    // the step of the event whose timing matters
	Text  string // optional, since no page shows it: "om2 applies DeleteBucket before it has evicted the purge."
	Label string // the text of the button that plays the other order: "Evict first"
	// Question takes the place of Label in the story: "What if om2 evicts first?"
	Question string
	// Answer returns a clause on what happens in the other order, which ends at Moment.Step. It follows
	// "If om2 evicts first,": "it deletes the bucket". It must be true of that run, so read it from the states.
	// If it is nil or returns "", the page says only that the failure does not happen.
	Answer func(Moment) string

	// First lists the events that may happen before Step in the other order. The replay repeatedly takes
	// the first possible event of the list, until the rival has happened.
	First []string
	// The rival is the first event that matches Rival, and after which Until holds. Either may be unset.
	Rival string
	Until func(State) bool
	// Then lists the events that continue the other order, after the rest of the original run up to its
	// failure has been replayed. They are chosen in the same way as the events of First.
	Then []string
}

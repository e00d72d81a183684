package steprun

import (
	"math"
	"slices"

	"interleave/engine"
	"interleave/web/internal/page"
)

// IsFault reports whether an event injects a fault, such as a crash.
func IsFault(e engine.EventInfo) bool { return e.Sign == engine.Fault }

// IsElection reports whether an event elects a leader.
func IsElection(e engine.EventInfo) bool { return e.Sign == engine.Election }

// A LinkedEvent is an event that can happen next, with the link that takes it.
type LinkedEvent struct {
	engine.CandidateEvent
	Link       page.Link
	IsInjected bool   // the link changes a setting first
	Setting    string // that change, in words
	Lost       bool   // the URL is too long to keep a branch
}

// SortEvents sorts events in place by component, with the environment's events last.
func (r *Run) SortEvents(enabled []engine.CandidateEvent) {
	place := func(e engine.EventInfo) int {
		i := slices.IndexFunc(r.addr.Scenario.Components, func(c engine.Component) bool { return c.Key == e.Component })
		if e.Group == engine.GroupEnvironment {
			return math.MaxInt
		} else if i < 0 {
			return math.MaxInt - 1
		}
		return i
	}
	slices.SortStableFunc(enabled, func(a, b engine.CandidateEvent) int { return place(a.Event) - place(b.Event) })
}

// Package continuation carries a run on where it would end badly or too early. A run that a bound of the model has
// stopped goes on with a higher bound. A run that fails with the patch is replayed with a follow-up.
//
// A continuation is the same events in another setup, followed by that setup's tail. There is one only if its replay
// helps. It needs no search.
package continuation

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/verdict/patch"
)

// A Continuation is a run in another setup, up to where it comes to rest. The zero value is none.
type Continuation struct {
	Setup  engine.Setup
	Events engine.Schedule // with the tail

	// Left is the last step of the original run that both runs share, and From is that step's number in Events.
	Left, From int

	Raised      engine.Budget // the bound that it raises, or zero
	FollowUp    patch.Column  // the follow-up that it adds, or zero
	Replaced    string        // the title of the run's own fix, if the follow-up takes its place
	IsReordered bool          // the follow-up does the same work in another order, so earlier events have changed places
}

// IsSet reports whether there is a continuation.
func (c Continuation) IsSet() bool { return c.Events != nil }

// Address returns the address of the step From. It keeps the name of the original run, and what the reader looks at.
func (c Continuation) Address(original *analysis.Result) address.Address {
	at := original.Address.WithSetup(c.Setup)
	if !c.Events.HasPrefix(at.Schedule) {
		at.Schedule = nil // as a branch, these events could not happen
		at.Branches = nil
	}
	at = at.BranchTo(c.Events, c.From)
	if c.FollowUp.IsFollowUp() {
		at.FollowUp = address.FollowUp{}
	}
	at.Display.Ending = true
	at.Display.Found = original.Address.Display.Found
	at.Display.Continues, _ = original.Preset()
	return at
}

// of returns the continuation that has all steps of an extended run, or none if an address cannot hold them.
func of(f *analysis.ExtendedRun) Continuation {
	if f.Trace.Len() > address.MaxEvents {
		return Continuation{}
	}
	return Continuation{Setup: f.Setup, Events: slices.Clip(f.Schedule)}
}

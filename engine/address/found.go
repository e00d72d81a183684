package address

import "interleave/engine"

// Found returns the address of the last step of a run that a search has found. Its page does not call it the
// reader's own.
func Found(setup engine.Setup, events engine.Schedule) Address {
	run := Of(setup.Scenario(), setup, events)
	run.Display = Display{Ending: true, Found: true}
	return run
}

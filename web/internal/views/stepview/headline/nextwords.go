package headline

import (
	"slices"

	"interleave/engine"
	"interleave/engine/sentences"
	"interleave/web/internal/steprun"
)

// describeNext returns the remark under the headline on what Next does, if the boxes do not say that. It may also say
// that a bound has halted the run for good. Otherwise it returns "".
func describeNext(r *steprun.Run, at steprun.Position) string {
	if r.Result().IsPending() {
		return "" // a search may yet find a counterexample for Next to follow
	}
	switch wayOn := r.Next().WayOn; {
	case r.Next().IsUnannounced:
		return "Next follows an interleaving that fails."
	case wayOn != nil && steprun.IsElection(wayOn.Event):
		return "Next holds an election."
	case wayOn != nil:
		return "Next ends a fault: " + sentences.HumanizeSettings(r.Addr().Scenario, wayOn.Event.Label) + "."
	case r.OffersWayOn() && at.Step >= at.Last:
		return describeFinalHalt(r)
	}
	return ""
}

// describeFinalHalt names the bound that keeps a halted system with elections from going on, or returns "".
func describeFinalHalt(r *steprun.Run) (line string) {
	if !steprun.NewHaltTest(r.Setup()).Holds(r.State()) || !slices.ContainsFunc(r.Machine().Events(), steprun.IsElection) {
		return ""
	}
	_ = engine.CatchPanic(func() { // a panic is reported when the run is analysed
		if spent := r.Addr().Scenario.Ending(r.Setup()).Spent; spent != nil && spent(r.State()) != "" {
			line = "The run ends here, at the model’s bound on " + spent(r.State()) + "."
		}
	})
	return line
}

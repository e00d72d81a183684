package walk

import (
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
)

// An Ending describes how a run ends if the reader does nothing more.
type Ending struct {
	Outcome analysis.Outcome
	Sign    analysis.Sign // of its last step
	Says    string        // in words, without a full stop
	// Conclusion holds the facts that Says states.
	Conclusion analysis.Conclusion
}

// IsHarmless reports whether nobody is harmed, although a defect may lie dormant.
func (e Ending) IsHarmless() bool { return e.Outcome == analysis.Well || e.Outcome == analysis.Dormant }

// playToEnd plays a schedule and the events that must follow it. It returns the last state, or the
// first harmful one from the end of the schedule on, and how the run ends.
func playToEnd(setup engine.Setup, schedule engine.Schedule) (Part, Ending) {
	account := analysis.NewAccount(nil, address.Of(setup.Scenario(), setup, schedule))
	f := account.Forecast
	end := len(f.Schedule)
	if f.Marks.Harm >= 0 {
		end = max(len(schedule), f.Marks.Harm)
	}
	e := account.RunEnding()
	return NewPart(address.Of(setup.Scenario(), setup, f.Schedule[:end]), ""), Ending{f.End, f.Sign(end), e.Text, e.Conclusion}
}

package walk

import (
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
)

// Ending is what the model says of a run that is left alone.
type Ending struct {
	Outcome analysis.Outcome
	Sign    analysis.Sign // of its last step
	Says    string        // in words, without a full stop
}

// IsHarmless reports whether nobody is harmed, although a defect may lie dormant.
func (e Ending) IsHarmless() bool { return e.Outcome == analysis.Well || e.Outcome == analysis.Dormant }

// playOut returns the end of a run with its tail, or the harm if the tail does some.
func playOut(setup engine.Setup, schedule engine.Schedule) (Part, Ending) {
	account := analysis.NewAccount(nil, address.Of(setup.Scenario(), setup, schedule))
	f := account.Forecast
	end := len(f.Schedule)
	if f.Marks.Harm >= 0 {
		end = max(len(schedule), f.Marks.Harm)
	}
	return NewPart(address.Of(setup.Scenario(), setup, f.Schedule[:end]), ""), Ending{f.End, f.Sign(end), account.RunEnding().Text}
}

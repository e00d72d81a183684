package walkthrough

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

// IsHarmless reports whether the run ends without a failure. It may still have a latent defect.
func (e Ending) IsHarmless() bool { return e.Outcome == analysis.OK || e.Outcome == analysis.Latent }

// playToEnd plays a schedule and its tail. It returns the last state and how the run ends. If the run fails, it
// returns the state of the failure instead, but never a state before the end of the schedule.
func playToEnd(setup engine.Setup, schedule engine.Schedule) (NarratedState, Ending) {
	result := analysis.Analyze(nil, address.Of(setup.Scenario(), setup, schedule))
	f := result.Extended
	end := len(f.Schedule)
	if f.Landmarks.Failure >= 0 {
		end = max(len(schedule), f.Landmarks.Failure)
	}
	e := result.RunEnding()
	return NewPart(address.Of(setup.Scenario(), setup, f.Schedule[:end]), ""), Ending{f.End, f.Sign(end), e.Conclusion.String(), e.Conclusion}
}

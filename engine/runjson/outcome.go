package runjson

import "interleave/engine/analysis"

// Outcome says where a step stands, and how its run ends.
type Outcome struct {
	Now analysis.Outcome `json:"now" says:"of the step shown: well, dormant, decided, harm, healed or unfit"`
	End analysis.Outcome `json:"end" says:"of the whole run, if the system is left alone after it: well, dormant, harm, healed, unfit, or open if that depends on the order"`
}

// NewOutcome returns the outcome at a step of a searched forecast, or nil for nil.
func NewOutcome(f *analysis.Forecast, step int) *Outcome {
	if f == nil {
		return nil
	}
	return &Outcome{f.At(step), f.End}
}

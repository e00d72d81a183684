package steprun

import (
	"interleave/engine/address"
	"interleave/engine/analysis"
)

// LastTailStep returns the last step of the tail, limited to the number of events that an address
// can hold.
func LastTailStep(f *analysis.ExtendedRun) int { return min(f.Trace.Len(), address.MaxEvents) }

// AdvanceIntoTail returns a new Run that is n steps into r's tail, or at its end if the tail is
// shorter.
func (r *Run) AdvanceIntoTail(n int) *Run {
	later := r.newRun(r.extended.AddressAt(r.addr, r.addr.Step+n), r.isSecond)
	later.result = r.result
	later.extended = r.extended
	if later.addr.Step < r.addr.Step+n {
		// The tail has ended earlier, so this step changes nothing.
		later.beforeStep = later.addr.Step
		later.before = later.after
	}
	return later
}

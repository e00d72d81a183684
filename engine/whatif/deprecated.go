package whatif

import (
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
)

// MissingPatches returns the components that also need the patch for a schedule to do no harm.
//
// Deprecated: Use [analysis.Account.MissingPatches].
func MissingPatches(run *analysis.Run, schedule engine.Schedule) (components []string) {
	return analysis.NewAccount(analysis.Replaying(), address.Of(run.Setup.Scenario(), run.Setup, schedule)).MissingPatches()
}

package analysis_test

import (
	"context"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
)

// counterpart returns the unpatched setup, or the patched one if setup is the unpatched one.
func counterpart(setup engine.Setup) (engine.Setup, bool) {
	other, ok := compare.WithRole(setup, engine.SetupUnpatched)
	if ok && other == setup {
		other, ok = compare.WithRole(setup, engine.SetupPatched)
	}
	return other, ok && other != setup
}

// withSearches returns ext with the results of its searches, or nil if ext is nil.
func withSearches(ext *analysis.ExtendedRun) *analysis.ExtendedRun {
	if ext == nil {
		return nil
	}
	return analysis.Searching(context.Background()).Decide(ext)
}

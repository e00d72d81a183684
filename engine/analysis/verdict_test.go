package analysis_test

import (
	"interleave/engine/analysis"
	"interleave/engine/verdict"
)

// endingBox returns the verdict on how a run ends in its own versions.
func endingBox(run *analysis.Result) verdict.Box { return verdict.OfEnding(run).Own() }

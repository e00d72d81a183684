package analysis_test

import (
	"strings"
	"testing"

	"interleave/engine/analysis"
)

// A caveat that a page left out would make a run look better than it is.
func TestPagesStateEveryCaveat(t *testing.T) {
	for _, kind := range []analysis.ConclusionKind{analysis.RunPasses, analysis.CannotFail} {
		for caveat := analysis.LatentDefect; caveat <= analysis.HaltsInTheEnd; caveat++ {
			c := analysis.Conclusion{Kind: kind, Caveat: caveat, Detail: "7 crashes", Steps: 7}
			if got := c.String(); !strings.Contains(got, "7") || got == c.Detail {
				t.Errorf("kind %d with caveat %d is worded as %q, want a sentence around the 7", kind, caveat, got)
			}
		}
	}
}

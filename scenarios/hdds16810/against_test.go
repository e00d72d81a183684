package hdds16810_test

import (
	"testing"

	"interleave/engine/enginetest"
	"interleave/scenarios/hdds16810"
)

// TestAgainstReference compares the model with a second implementation of its rules.
func TestAgainstReference(t *testing.T) { testAgainstReference(t, true) }

func testAgainstReference(t *testing.T, isSample bool) {
	enginetest.Against(t, hdds16810.Scenario(), enginetest.Comparison{
		New: newReference, IsSample: isSample, Runs: 7, Steps: 45, LongNames: true,
		Setups: []string{
			all,
			all + "d*=cap upgrade=adopt-any grain=fine-2 d2-serve=tree-first",
			all + "d*=release upgrade=cap grain=chunk layout=suite d1-start=4",
			all + "d*=adopt-healthy grain=round d1-start=2 d2-start=b1-only",
			all + "d*=adopt-any d*-raise=tree-first d1-start=4 d3-start=b1-only",
			all + "d1=release-strict d2=cap-never d3=cap grain=chunk",
			"grain=chunk failures=2 d1-start=4 d3-start=1",
			"d*=release grain=chunk failures=1 d1-start=corrupt-b0c0",
			"grain=round failures=2 d1-start=corrupt-b1c1 d2-start=3 d3-start=1",
			"d*=cap damage=on commands=3 d1-start=4 d2-start=2",
			"scm=on commands=2 d1-start=4 d2-start=4 failures=1",
		},
	})
}

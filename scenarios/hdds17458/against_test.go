package hdds17458_test

import (
	"testing"

	"interleave/engine/enginetest"
	"interleave/scenarios/hdds17458"
)

// TestAgainstReference compares the model with a second implementation of its rules.
func TestAgainstReference(t *testing.T) { testAgainstReference(t, true) }

func testAgainstReference(t *testing.T, isSample bool) {
	enginetest.Against(t, hdds17458.Scenario(), enginetest.Comparison{
		New: newReference, IsSample: isSample, Runs: 12, Steps: 60,
		Setups: []string{
			"pause=on reader=on crash=on leader-change=on install=on",
			"om1=wait pause=on reader=on crash=on leader-change=on install=on guard=on entry5=retry oms=3",
			"om1=cache-over-db om2=skip-marker split=create crash=on install=on log=loop",
			"om1=wait om2=cache-over-db-ids log=new-bucket split=none crash=on entry5=create-bucket",
		},
	})
}

//go:build long

package sidepanel

import (
	"testing"

	"interleave/scenarios"
)

func TestLargeValuesShowEachDifference(t *testing.T) { testValuesOfPairs(t, scenarios.All()[1:]) }

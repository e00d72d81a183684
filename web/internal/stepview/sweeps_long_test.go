//go:build long

package stepview_test

import (
	"testing"

	"interleave/scenarios"
)

// These take the cases that the quick test of the same name leaves out.

func TestLargeSecondRun(t *testing.T) { testSecondRun(t, scenarios.All()[1:]) }

//go:build long && sweeps

package stepview

import (
	"testing"

	"interleave/e2e/sweep"
)

// These take the cases that the long test of the same name leaves out. They belong to the part sweeps of ./check.

func TestRestOfMarksAreTheDifferencesInAllReports(t *testing.T) {
	testMarksAreTheDifferencesInAllReports(t, sweep.Rest)
}

func TestRestOfNextAddsNoSecondFault(t *testing.T) { testNextAddsNoSecondFault(t, sweep.Rest) }

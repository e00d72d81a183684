//go:build long

package diagram_test

import "testing"

// These take the cases that the quick test of the same name leaves out.

func TestLargeSignsFollowTheCells(t *testing.T) { testSignsFollowTheCells(t, 10) }

func TestLargeCureStandsOnThePreventedFailure(t *testing.T) {
	testCureStandsOnThePreventedFailure(t, 40)
}

func TestLargeLaneFollowsTheRun(t *testing.T) { testLaneFollowsTheRun(t, 10) }

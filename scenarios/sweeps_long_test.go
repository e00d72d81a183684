//go:build long

package scenarios_test

import "testing"

// These take the cases that the test of the same name without Large leaves out.

func TestLargeEndingsOfRandomRuns(t *testing.T) { testEndingsOfRandomRuns(t, 12) }

func TestLargeFirstTasks(t *testing.T) { testFirstTasks(t, withFirstTask()[1:]) }

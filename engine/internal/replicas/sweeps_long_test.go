//go:build long

package replicas_test

import "testing"

// These take the cases that the quick test of the same name leaves out.

func TestLargeRandomRuns(t *testing.T) { testRandomRuns(t, 60) }

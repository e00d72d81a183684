//go:build long

package stepview

import "testing"

// These take the cases that the quick test of the same name leaves out.

func TestLargeSecondRun(t *testing.T) { testSecondRun(t, reports()[1:]) }

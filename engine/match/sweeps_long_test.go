//go:build long

package match_test

import "testing"

// These take the cases that the quick test of the same name leaves out.

func TestLargeRealLogs(t *testing.T) { testRealLogs(t, 1, len(realCases)) }

func TestManyMissingLines(t *testing.T) { testMissingLines(t, 5, 25) }

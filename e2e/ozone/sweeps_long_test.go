//go:build long

package main

import "testing"

// These take the cases that the quick test of the same name leaves out.

func TestLargeRecordingsAreComplete(t *testing.T) { testRecordingsAreComplete(t, allReports()[1:]) }

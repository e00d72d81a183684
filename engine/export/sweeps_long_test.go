//go:build long

package export_test

import "testing"

// These take the cases that the quick test of the same name leaves out.

func TestLargeOfflineIsSmall(t *testing.T) { testOfflineIsSmall(t, shared()[1:]) }

func TestOtherRunsStandAlone(t *testing.T) { testRunsStandAlone(t, shared()[1:]) }

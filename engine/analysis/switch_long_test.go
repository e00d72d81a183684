//go:build long

package analysis_test

import "testing"

func TestLargeSwitchCarriesRuns(t *testing.T) { checkSwitches(t, reports(), 2) }

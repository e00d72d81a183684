//go:build long

package stepview

import "testing"

func TestSlotRulesInAllPresets(t *testing.T) { testSlotRules(t, func(string) bool { return true }) }

func TestLargeNextEndsOnlyWhereNothingCanEndTheHalt(t *testing.T) {
	testNextAfterFaults(t, reports(), 8)
}

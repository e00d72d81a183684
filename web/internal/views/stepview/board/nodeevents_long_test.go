//go:build long

package board

import "testing"

func TestSlotRulesInAllPresets(t *testing.T) { testSlotRules(t, func(string) bool { return true }) }

func TestLargeFaultAddsNoLineOfButtons(t *testing.T) { testLinesAfterFaults(t, reports(), 8) }

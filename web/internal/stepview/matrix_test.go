package stepview

import (
	"testing"

	"interleave/engine"
)

// TestSign: a sign marks what is missing, damaged or held up. Colour alone does not.
func TestSign(t *testing.T) {
	for slot, want := range map[engine.Slot]string{engine.SlotHole: "✕", engine.SlotCorrupt: "✕", engine.SlotWaiting: "‖", engine.SlotDone: "", engine.SlotPart: ""} {
		if got := (Slot{Slot: slot}).Sign(); got != want || slotClasses[slot] == "" {
			t.Errorf("slot %v has the sign %q, want %q", slot, got, want)
		}
	}
}

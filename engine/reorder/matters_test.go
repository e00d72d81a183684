package reorder_test

import (
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/reorder"
)

func TestTimingMattersOnlyWithBothResults(t *testing.T) {
	const deleteOnOM2 = 15
	moments := []int{26} // after the flush of om2
	s := engine.Find(reports, "hdds-17458")
	unpatched, schedule, _ := s.Preset(engine.ReportPresetName)
	patched, _ := s.Patched()
	f := analysis.Extend(nil, unpatched, schedule)
	if !reorder.Matters(f, deleteOnOM2, unpatched, moments) {
		t.Error("unpatched, the run passes if om2 deletes the bucket last, so the timing matters")
	}
	if reorder.Matters(f, deleteOnOM2, patched, moments) {
		t.Error("with the patch, the run passes at every moment, so the timing does not matter")
	}
}

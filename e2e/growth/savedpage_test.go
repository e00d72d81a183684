//go:build long

package growth

import "testing"

// A scene of a state graph depends on the earlier steps of its run. Saving must not parse them again for each step.
func TestSavedGraphAllocatesInProportionToSteps(t *testing.T) {
	allocatedBySaving := func(steps int) uint64 {
		d := dimensions{steps: steps, variables: 5, processes: 3, values: 5, messages: 3}
		export := throughTerminal(t, input{file: d.dot(), trace: d.tlc()})
		return allocated(func() {
			if r := export("html"); r.refusal != "" {
				t.Fatalf("saving %d steps is refused: %s", steps, r.refusal)
			}
		})
	}
	allocatedBySaving(1) // the first export also loads the reports
	small := allocatedBySaving(30)
	large := allocatedBySaving(300)
	if ratio := float64(large) / float64(small); ratio > 12 {
		t.Errorf("ten times the steps allocate %.1f times as much, want at most 12 times", ratio)
	}
}

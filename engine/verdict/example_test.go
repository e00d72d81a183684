package verdict_test

import (
	"fmt"
	"log"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/verdict"
	"interleave/scenarios/hdds17458"
)

// This example judges the ticket's run of HDDS-17458 at its failure, and after only two steps.
func Example() {
	scenario := hdds17458.Scenario()
	setup, events, err := scenario.Preset(engine.ReportPresetName)
	if err != nil {
		log.Fatal(err)
	}
	for _, steps := range []int{15, 2} {
		run := analysis.Analyze(nil, address.Of(scenario, setup, events[:steps]))
		fmt.Println("After", steps, "steps, unpatched and patched:")
		for _, box := range verdict.Of(run).Boxes {
			fmt.Printf("%s %s: %s\n", box.Sign, box.Kind, box.Conclusion)
		}
	}
	// Output:
	// After 15 steps, unpatched and patched:
	// ✕ fails: om2 keeps a bucket that om1 has deleted
	// ✓ safe: om2 waits for its flush, then deletes the bucket
	// After 2 steps, unpatched and patched:
	// ▲ may-fail: The OMs can diverge in 13 steps
	// ✓ safe: No interleaving fails from here
}

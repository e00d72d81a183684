package analysis_test

import (
	"fmt"
	"log"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/scenarios/hdds17458"
)

// This example follows the ticket's run of HDDS-17458, up to its failure, from its steps to its verdict.
func Example() {
	scenario := hdds17458.Scenario()
	setup, events, err := scenario.Preset(engine.ReportPresetName)
	if err != nil {
		log.Fatal(err)
	}
	run := analysis.Analyze(nil, address.Of(scenario, setup, events[:15]))

	extended := run.Extended
	fmt.Println("own steps:", extended.Own, "with the tail:", extended.Trace.Len())
	fmt.Println("step 14:", extended.At(14), "step 15:", extended.At(15))

	fmt.Println("The endings, unpatched and patched:")
	for _, box := range run.InEachVersion(true).Versions {
		fmt.Println(box.Sign, box.Conclusion)
	}

	fmt.Println("The outlooks after two steps:")
	beginning := analysis.Analyze(nil, address.Of(scenario, setup, events[:2]))
	for _, box := range beginning.InEachVersion(false).Versions {
		fmt.Println(box.Sign, box.Conclusion)
	}
	// Output:
	// own steps: 15 with the tail: 27
	// step 14: well step 15: harm
	// The endings, unpatched and patched:
	// ✕ om2 keeps a bucket that om1 has deleted
	// ✓ om2 waits for its flush, then deletes the bucket
	// The outlooks after two steps:
	// ▲ The OMs can diverge in 13 steps
	// ✓ No interleaving fails from here
}

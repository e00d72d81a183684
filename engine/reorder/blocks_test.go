package reorder_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"interleave/engine/analysis"
	"interleave/engine/enginetest"
	"interleave/engine/reorder"
)

// TestBlocksKeepTheirPromise takes random runs, in which every third step counts as a key step.
func TestBlocksKeepTheirPromise(t *testing.T) {
	seen := map[reorder.Remedy]int{}
	for _, s := range reports {
		random := rand.New(rand.NewPCG(26, 15))
		for range 3 {
			at := enginetest.RandomRun(s, random)
			f := analysis.Extend(nil, at.Setup, at.Schedule)
			step := random.IntN(len(at.Schedule) + 1)
			if step == 0 || !f.Trace.Steps[step].Happened() {
				continue
			}
			var keySteps []int
			for n := 3; n <= f.Trace.Len(); n += 3 {
				keySteps = append(keySteps, n)
			}
			strip := reorder.Strips(f, step, at.Setup)[0]
			for _, b := range reorder.Blocks(f, step, strip, keySteps) {
				seen[b.Remedy]++
				if fault := checkBlock(f, step, strip, b); fault != "" {
					t.Errorf("at %s, the block %+v is wrong: %s", at.AtStep(step), b, fault)
				}
			}
		}
	}
	if len(seen) != 3 {
		t.Errorf("the runs have only the remedies %v", seen)
	}
}

// checkBlock returns what is wrong with a block, or "".
func checkBlock(f *analysis.ExtendedRun, step int, strip reorder.Strip, b reorder.Block) string {
	for _, m := range strip.Moments {
		if b.First <= m.To && m.To <= b.Last && m.IsPossible() {
			return "it covers a possible moment"
		}
	}
	switch why := reorder.Explain(f, step, b.Other); {
	case why == "" || strings.HasSuffix(why, ": ."):
		return "it has no reason"
	case b.Remedy == reorder.NeedsOther && !strings.Contains(why, "needs step"):
		return "its reason is " + why
	case b.Remedy != reorder.DelayOther:
		return ""
	}
	if moments := reorder.Strips(f, b.Other, f.Setup)[0].Moments; !moments[step-moments[0].To].IsPossible() {
		return "the other event cannot move behind it"
	}
	return ""
}

package analysis_test

import (
	"math/rand/v2"
	"testing"

	"interleave/engine/analysis"
	"interleave/engine/enginetest"
	"interleave/engine/internal/replicas"
)

// EndsDiverged usually draws only two steps. Its answer is that of the comparison of all steps.
func TestEndsDivergedAgreesWithEveryStep(t *testing.T) {
	seen := map[bool]int{}
	for _, s := range reports() {
		random := rand.New(rand.NewPCG(2, 55))
		for range 8 {
			at := enginetest.RandomRun(s, random)
			f := analysis.Extend(nil, at.Setup, at.Schedule)
			got, ok := f.EndsDiverged()
			want := f.Replicas().At(f.Trace.Len()).Relation() == replicas.Diverged
			if got != want || ok != f.Replicas().HasData() {
				t.Errorf("%s: EndsDiverged() = %t, %t, want %t, %t", at, got, ok, want, f.Replicas().HasData())
			}
			seen[got]++
		}
	}
	if len(seen) != 2 {
		t.Errorf("the runs end as %v, want some that diverge and some that do not", seen)
	}
}

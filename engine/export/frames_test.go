package export

import (
	"math/rand/v2"
	"slices"
	"testing"
)

// TestSplices applies the edits as the page's script does.
func TestSplices(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	list := func() []int {
		all := make([]int, random.IntN(80))
		for i := range all {
			all[i] = random.IntN(1 + len(all)*3)
		}
		return all
	}
	for range 500 {
		from, to := list(), list()
		got := slices.Clone(from)
		for _, edit := range computeSplices(from, to) {
			got = slices.Replace(got, edit[0], edit[0]+edit[1], edit[2:]...)
		}
		if !slices.Equal(got, to) {
			t.Fatalf("%v becomes %v, want %v", from, got, to)
		}
	}
}

package address_test

import (
	"slices"
	"testing"

	"interleave/engine/address"
)

// TestMoving: what stays from step to step are parts of addresses, in their
// order, without those that speak of one state or of a chapter.
func TestMoving(t *testing.T) {
	var want []string
	for _, p := range address.Keys() {
		if !slices.Contains([]string{"m", "d", "i", "seen", "tried", "marks", "answer", "guess"}, p.Key) {
			want = append(want, p.Key)
		}
	}
	if got := address.Moving(); !slices.Equal(got, want) {
		t.Errorf("moving parts %v, want %v", got, want)
	}
}

package address_test

import (
	"slices"
	"testing"

	"interleave/engine/address"
)

// Moving lists the keys of an address that carry over from step to step, in the order of Keys. It omits
// those that describe a single state or a chapter.
func TestMoving(t *testing.T) {
	var want []string
	for _, p := range address.Keys() {
		if !slices.Contains([]string{"m", "d", "i", "r", "seen", "tried", "marks", "answer", "guess"}, p.Key) {
			want = append(want, p.Key)
		}
	}
	if got := address.Moving(); !slices.Equal(got, want) {
		t.Errorf("moving parts %v, want %v", got, want)
	}
}

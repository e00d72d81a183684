//go:build long

package store_test

import "testing"

// TestLargeFlip changes each bit of a file with two links.
func TestLargeFlip(t *testing.T) {
	t.Parallel()
	data, after := history(t)
	two := after[3]
	for bit := range 8 * two.size {
		flipped(t, data[:two.size], two.links, bit)
	}
}

//go:build browser

package e2e_test

import (
	"fmt"
	"testing"
)

// TestUpgradeMovesNothing measures the nodes before and after their labels appear.
func TestUpgradeMovesNothing(t *testing.T) {
	t.Parallel()
	const boxes = `[...document.querySelectorAll(".stage :is(.node, .name, .switch, .ver, .column)")].map((e) => JSON.stringify(e.getBoundingClientRect())).join()`
	const labels = `[...document.querySelectorAll(".stage .ver")].map((e) => e.textContent).join()`
	base := common(t)
	tb := newTab(t, scriptOff)
	sizes := [][2]int{{1366, 650}, {820, 1180}, {390, 844}}
	measure := func(step int, wantLabels string) (all []string) {
		tb.open(fmt.Sprintf("%s/s/hdds-16810?k=%d&p=over-claim", base, step))
		want(t, fmt.Sprint("the labels at step ", step), eval[string](tb, labels), wantLabels)
		for _, size := range sizes {
			tb.size(size[0], size[1])
			all = append(all, eval[string](tb, boxes))
		}
		return all
	}
	before := measure(15, ",,,")
	after := measure(18, "upgraded at step 16,upgraded at step 17,upgraded at step 18,")
	for i, size := range sizes {
		want(t, fmt.Sprint("the boxes at ", size), after[i], before[i])
	}
}

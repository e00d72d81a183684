//go:build browser

package e2e_test

import "testing"

// TestArrowBetweenItems measures both ends of the arrow from a block BCSID to the container BCSID
// that was copied from it, downwards and upwards.
func TestArrowBetweenItems(t *testing.T) {
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOff)
	tb.size(1280, 720)
	const miss = `(() => {
		const [start, end, tail, head] = [".thing.cause.badged", ".thing.harm.badged", ".item-link.leaves", ".item-link.arrives"].map((s) => document.querySelector(s).getBoundingClientRect());
		const [from, to] = tail.top < head.top ? [tail.top, head.bottom] : [tail.bottom, head.top];
		return Math.max(...[tail.left - start.right, from - (start.top + start.bottom) / 2, head.right - end.left, to - (end.top + end.bottom) / 2].map(Math.abs));
	})()`
	for query, route := range map[string]string{"k=12&p=report": ".downward", "v=grain.round&e=rn3-1.rn2-3": ".upward"} {
		tb.open(base + "/s/hdds-16810?" + query)
		tb.wait(".item-link" + route)
		if pixels := eval[float64](tb, miss); pixels > 8 {
			t.Errorf("%s: the arrow misses an item by %.0f pixels", query, pixels)
		}
	}
}

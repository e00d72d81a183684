//go:build browser

package e2e_test

import "testing"

// TestArrowBetweenItems measures both ends of the arrow from a block BCSID to the container BCSID
// that was copied from it, towards the right and towards the left.
func TestArrowBetweenItems(t *testing.T) {
	t.Parallel()
	base, tb := common(t), newTab(t, scriptOff)
	tb.size(1280, 720)
	const miss = `(() => {
		const [start, end, tail, head] = [".link-start", ".link-end", ".item-link>:first-child", ".item-link>:last-child"].map((s) => document.querySelector(s).getBoundingClientRect());
		return Math.max(...[tail.left - start.right, tail.bottom - (start.top + start.bottom) / 2, head.right - end.left, head.bottom - (end.top + end.bottom) / 2].map(Math.abs));
	})()`
	for query, route := range map[string]string{"k=12&p=report": ".to-next", "v=grain.round&e=rn3-1.rn2-3": ".to-left"} {
		tb.open(base + "/s/hdds-16810?" + query)
		tb.wait(".stage:has(" + route + ")")
		if pixels := eval[float64](tb, miss); pixels > 8 {
			t.Errorf("%s: the arrow misses an item by %.0f pixels", query, pixels)
		}
	}
}

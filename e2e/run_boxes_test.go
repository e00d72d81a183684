//go:build browser

package e2e_test

import "testing"

// The tabs stand below the boxes, so they would jump if a longer label gave the third box another line.
func TestThirdBoxKeepsItsHeight(t *testing.T) {
	t.Parallel()
	const measure = `box => {
		const label = box.querySelector("small [aria-hidden]");
		return ["fails", "passes; another run fails"].map((words) => {
			label.textContent = words;
			return box.getBoundingClientRect().height;
		}).reduce((short, long) => String(long - short));
	}`
	tb := newTab(t, scriptOn)
	openLive(tb, common(t)+"/s/hdds-17458?v=om1.wait-one.om2.wait-one&p=half-step")
	tb.atEachSize([][2]int{{1280, 720}, {1440, 780}, {820, 1180}, {390, 844}}, func(size [2]int) {
		if growth := tb.read("the growth of the third box", "#ending-third", measure); growth != "0" {
			t.Errorf("at %v, the longest label makes the third box %s px taller than the shortest, want 0", size, growth)
		}
	})
}

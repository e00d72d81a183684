package spacetime

import (
	"fmt"
	"strings"

	"interleave/engine"
)

// Overview returns a whole run as an SVG strip of any width. It has a tick for each event in the
// row of its lane, and marks the steps of the diagram, the step that is shown, and where properties
// are violated.
func Overview(components []engine.Component, t engine.Trace, at, from, to int) string {
	const wide, row = 1000, 5 // units; the width is stretched
	lanes := laneComponents(components, t)
	high := row * (len(lanes) + 1)
	x := func(n int) int { return max(0, n-1) * wide / max(1, t.Len()) } // a step has the room after it
	var b strings.Builder
	fmt.Fprintf(&b, `<rect class="window" x="%d" y="0" width="%d" height="%d"/>`, x(from), x(to+1)-x(from), high)
	for i, lane := range lanes {
		var ticks strings.Builder
		last := -1
		for n := 1; n <= t.Len(); n++ {
			if t.Event(n).Component == lane && x(n)/2 != last {
				last = x(n) / 2 // events that are this close share one tick
				fmt.Fprintf(&ticks, "M%d %dv4", x(n)+1, row*i+2)
			}
		}
		fmt.Fprintf(&b, `<path class="ticks" d="%s"/>`, ticks.String())
	}
	for n := 1; n <= t.Len(); n++ {
		for _, v := range t.Breaks(n) {
			if v.IsRequiredViolation() {
				fmt.Fprintf(&b, `<path class="bad" d="M%d 0v%d"/>`, x(n)+1, high)
				break
			}
		}
	}
	fmt.Fprintf(&b, `<path class="now" d="M%d 0v%d"/>`, x(at)+1, high)
	return fmt.Sprintf(`<svg class="overview" viewBox="0 0 %d %d" preserveAspectRatio="none" aria-hidden="true" focusable="false">%s</svg>`, wide, high, b.String())
}
